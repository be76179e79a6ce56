import { BinaryReader, BufferUnderflow } from '../../../base/protocol/binary';
import { unlessThrown } from '../../../base/unlessFailed';
import type { DumpRules } from './versions';

// A value of metadata begins with three numbers: the frame's version, its type and its own version
// (AbstractApiMessageSerde.read).

function headerOf(value: Uint8Array): readonly (number | undefined)[] {
  const reader = new BinaryReader(value);
  return Array.from({ length: 3 }, () => unlessThrown(BufferUnderflow, () => reader.unsignedVarint() | 0));
}

const unknownFrame = (version: number, supported: number): string =>
  `Could not deserialize metadata record due to unknown frame version ${version}` +
  `(only frame version ${supported} is supported)`;

/** Undefined if the value begins with the frame version 1, and the release reads that. */
export function frameError(
  value: Uint8Array | null,
  { recordClass, readsPreviewFrames }: DumpRules,
): string | undefined {
  if (!value)
    return (
      'Cannot invoke "java.nio.ByteBuffer.remaining()" because the return value of ' +
      `"${recordClass}.value()" is null`
    );
  const [number] = headerOf(value);
  // The exception for missing bytes has no message in that release.
  if (readsPreviewFrames) return number ? unknownFrame(number, 0) : 'null';
  if (number === undefined) return 'Error while reading frame version';
  if (number > 0x7fff) return 'Value for frame version was too large.';
  // Java casts the number to a short.
  const version = (number << 16) >> 16;
  if (version === 1) return undefined;
  return version === 0
    ? 'Could not deserialize metadata record with frame version 0. Note that upgrades from the preview release of ' +
        'KRaft in 2.8 to newer versions are not supported.'
    : unknownFrame(version, 1);
}

/** Why a value is no record of the cluster's metadata. */
export function metadataError(value: Uint8Array | null, rules: DumpRules): string {
  const error = frameError(value, rules);
  if (error !== undefined) return error;
  const [, type, version] = headerOf(value!);
  if (type === undefined) return 'Error while reading type';
  return version === undefined ? 'Error while reading version' : `Failed to deserialize record with type ${type}`;
}
