import { enumerations } from '../protocol/definition';
import { zeroUuid } from '../protocol/fields';
import { fixedTypes } from '../protocol/fixedTypes';
import { MalformedMessage, type MessageReader, type MessageWriter } from './bytes';

/** Writes and reads one field or a whole message in one version. */
export interface Codec {
  readonly write: (to: MessageWriter, value: unknown) => void;
  readonly read: (from: MessageReader) => unknown;
}

/** The codec of Kafka's types, and of types that have names in memory. */
export function typeCodec(type: string, isFlexible: boolean, isNullable: boolean): Codec {
  const names = numbersByType[type];
  if (names) return enumeration(type, names);
  if (type === 'string') return text(isFlexible, isNullable);
  if (type === 'bytes' || type === 'records') return bytes(isFlexible, isNullable);
  const codec = plainTypes[type];
  if (!codec) throw new Error(`no type ${type}`);
  return codec;
}

const plainTypes: Readonly<Record<string, Codec>> = fixedTypes;

const numbersByType: Readonly<Record<string, Readonly<Record<string, number>>>> = enumerations;

/** A number without a name stays a number. The checks of requests refuse it. */
function enumeration(type: string, numbers: Readonly<Record<string, number>>): Codec {
  const names = new Map(Object.entries(numbers).map(([name, number]) => [number, name]));
  const nameOf = (number: number) => names.get(number) ?? number;
  const numberOf = (value: unknown) => (typeof value === 'number' ? value : numbers[value as string]!);
  return type === 'error'
    ? { write: (to, value) => to.int16(numberOf(value)), read: (from) => nameOf(from.int16()) }
    : { write: (to, value) => to.int8(numberOf(value)), read: (from) => nameOf(from.int8()) };
}

/** Reads and writes a string. If it may not be null, a missing one is written as an empty string. */
function text(isFlexible: boolean, isNullable: boolean): Codec {
  return {
    write: (to, value) => {
      if (value === null && isNullable) {
        to.size(null, isFlexible, 16);
        return;
      }
      const content = (value ?? '') as string;
      to.size(Buffer.byteLength(content), isFlexible, 16);
      to.rawText(content);
    },
    read: (from) => {
      const length = from.size(isFlexible, 16);
      if (length >= 0) return from.rawText(length);
      if (isNullable) return null;
      throw new MalformedMessage('a text is null that may not be');
    },
  };
}

function bytes(isFlexible: boolean, isNullable: boolean): Codec {
  return {
    write: (to, value) => {
      const content = value === null && !isNullable ? new Uint8Array() : (value as Uint8Array | null);
      to.size(content?.length ?? null, isFlexible, 32);
      if (content) to.raw(content);
    },
    read: (from) => {
      const length = from.size(isFlexible, 32);
      if (length >= 0) return from.take(length);
      if (isNullable) return null;
      throw new MalformedMessage('bytes are null that may not be');
    },
  };
}

/** The value of a scalar that a message omits. Undefined if the default number has no name. */
export function scalarFallback(type: string, fallback: string | undefined): unknown {
  const names = numbersByType[type];
  if (names) return Object.keys(names).find((name) => names[name] === Number(fallback ?? 0));
  if (type === 'bool') return fallback === 'true';
  if (type === 'string') return fallback ?? '';
  if (type === 'uuid') return zeroUuid;
  if (type === 'bytes' || type === 'records') return new Uint8Array();
  return Number(fallback ?? 0);
}
