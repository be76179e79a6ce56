import type { MessageReader } from '../../../base/protocol/messageBytes';

export interface ReceivedHeader {
  /** The name of the request type, such as "Fetch". */
  readonly name: string;
  readonly version: number;
  readonly clientId: string;
  readonly correlationId: number;
}

/** Skips the tagged fields at the end of a flexible header (KIP-482). */
export function skipTags(from: MessageReader): void {
  for (let remaining = from.unsignedVarint(); remaining > 0; remaining--) {
    from.unsignedVarint(); // the tag
    from.readBytes(from.unsignedVarint()); // the size, then the value
  }
}
