import type { MessageReader } from './bytes';

/** The header of a received request. */
export interface ReceivedHeader {
  readonly name: string;
  readonly version: number;
  readonly clientId: string;
  readonly correlationId: number;
}

/** Reads a string in the format of versions that are not flexible. The client id always has this format. */
export function textOrNull(from: MessageReader): string | null {
  const length = from.int16();
  return length < 0 ? null : from.rawText(length);
}

/** Skips the tagged fields at the end of a flexible header. */
export function skipTags(from: MessageReader): void {
  for (let remaining = from.unsignedVarint(); remaining > 0; remaining--) {
    from.unsignedVarint();
    from.take(from.unsignedVarint());
  }
}
