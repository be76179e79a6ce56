import type { MessageReader } from './bytes';

export interface ReceivedHeader {
  readonly name: string;
  readonly version: number;
  readonly clientId: string;
  readonly correlationId: number;
}

/** Skips the tagged fields at the end of a flexible header (KIP-482). */
export function skipTags(from: MessageReader): void {
  for (let remaining = from.unsignedVarint(); remaining > 0; remaining--) {
    from.unsignedVarint();
    from.readBytes(from.unsignedVarint());
  }
}
