import { MalformedMessage, MessageReader, MessageWriter } from './bytes';
import type { Field, Versions } from './schema';
import { type Codec, scalarFallback, typeCodec } from './types';

type Structure = Readonly<Record<string, unknown>>;

/** Returns the value of a field that a message omits. */
type Fallback = () => unknown;

interface FieldCodec extends Codec {
  readonly name: string;
  readonly fallback: Fallback;
  readonly tag: number | undefined;
}

/** The codec for the fields of a request or response in one version. */
export function codecOf(fields: readonly Field[], version: number, isFlexible: boolean): Codec {
  return structure(fields, version, isFlexible);
}

function structure(fields: readonly Field[], version: number, isFlexible: boolean): Codec {
  const includesVersion = (versions: Versions | undefined) =>
    versions !== undefined && version >= versions.first && version <= versions.last;
  // Fields that this version lacks get their default, so that the code that reads the message finds every field.
  const absent: (readonly [string, Fallback])[] = [];
  const untagged: FieldCodec[] = [];
  const tagged = new Map<number, FieldCodec>();
  for (const field of fields) {
    const fallback = fallbackOf(field, includesVersion(field.nullable));
    if (!includesVersion(field.versions)) {
      absent.push([field.name, fallback]);
      continue;
    }
    const codec = fieldCodec(field, version, isFlexible, includesVersion(field.nullable));
    const member = { ...codec, name: field.name, fallback, tag: field.tag };
    if (field.tag === undefined || !isFlexible) untagged.push(member);
    else tagged.set(field.tag, member);
  }
  return {
    write: (to, value) => {
      const values = value as Structure;
      for (const { name, write, fallback } of untagged) {
        const each = values[name];
        write(to, each === undefined ? fallback() : each);
      }
      if (isFlexible) writeTagged(to, tagged, values);
    },
    read: (from) => {
      const read: Record<string, unknown> = {};
      for (const [name, fallback] of absent) read[name] = fallback();
      for (const member of untagged) read[member.name] = member.read(from);
      if (isFlexible) readTagged(from, tagged, read);
      return read;
    },
  };
}

/** Writes the tagged fields with their sizes at the end, except those with their default value (KIP-482). */
function writeTagged(to: MessageWriter, tagged: ReadonlyMap<number, FieldCodec>, value: Structure): void {
  const present = [...tagged].filter(
    ([, { name, fallback }]) => value[name] !== undefined && value[name] !== fallback(),
  );
  to.unsignedVarint(present.length);
  for (const [tag, { name, write }] of present) {
    const part = new MessageWriter();
    write(part, value[name]);
    to.unsignedVarint(tag);
    to.unsignedVarint(part.length);
    to.raw(part.done());
  }
}

function readTagged(from: MessageReader, tagged: ReadonlyMap<number, FieldCodec>, read: Record<string, unknown>): void {
  for (const { name, fallback } of tagged.values()) read[name] = fallback();
  for (let remaining = from.unsignedVarint(); remaining > 0; remaining--) {
    const member = tagged.get(from.unsignedVarint());
    const part = new MessageReader(from.take(from.unsignedVarint()));
    // Ignore tags that this version does not define.
    if (member) read[member.name] = member.read(part);
  }
}

function fieldCodec(field: Field, version: number, isFlexible: boolean, isNullable: boolean): Codec {
  if (field.isArray && field.type === 'broker') return brokerList(isFlexible, isNullable);
  const element =
    field.type === undefined
      ? structure(field.fields, version, isFlexible)
      : typeCodec(field.type, isFlexible, isNullable && !field.isArray);
  if (field.isArray) return array(element, isFlexible, isNullable);
  if (field.type !== undefined || !isNullable) return element;
  // A byte before a nullable structure tells whether it is null.
  return {
    write: (to, value) => {
      to.int8(value === null ? -1 : 1);
      if (value !== null) element.write(to, value);
    },
    read: (from) => (from.int8() < 0 ? null : element.read(from)),
  };
}

function array({ write, read }: Codec, isFlexible: boolean, isNullable: boolean): Codec {
  return {
    write: (to, value) => {
      // Lazy lists have no length, so read them before writing it.
      const elements =
        value === null || Array.isArray(value) ? (value as unknown[] | null) : [...(value as Iterable<unknown>)];
      to.size(elements?.length ?? null, isFlexible, 32);
      if (elements) for (const element of elements) write(to, element);
    },
    read: (from) => {
      const count = from.count(isFlexible);
      if (count < 0) return nullArray(isNullable);
      const elements: unknown[] = [];
      for (let index = 0; index < count; index++) elements.push(read(from));
      return elements;
    },
  };
}

/** Returns null for an array that may be null. */
function nullArray(isNullable: boolean): null {
  if (isNullable) return null;
  throw new MalformedMessage('an array is null that may not be');
}

/**
 * The codec for a list of brokers, which is text in memory. It caches the bytes, because many partitions have the same
 * list.
 */
function brokerList(isFlexible: boolean, isNullable: boolean): Codec {
  const maxCached = 10_000;
  const cached = new Map<string | null, Buffer>();
  const encode = (list: string | null): Buffer => {
    const part = new MessageWriter();
    const ids = list === null ? null : list === '' ? [] : list.split(',');
    part.size(ids?.length ?? null, isFlexible, 32);
    for (const id of ids ?? []) part.int32(Number(id));
    return part.done();
  };
  return {
    write: (to, value) => {
      const list = value as string | null;
      let bytes = cached.get(list);
      if (!bytes) {
        if (cached.size >= maxCached) cached.clear();
        cached.set(list, (bytes = encode(list)));
      }
      to.raw(bytes);
    },
    read: (from) => {
      const count = from.count(isFlexible);
      return count < 0 ? nullArray(isNullable) : Array.from({ length: count }, () => from.int32()).join();
    },
  };
}

function fallbackOf({ type, fields, isArray, fallback }: Field, isNullable: boolean): Fallback {
  if (fallback === 'null') return () => null;
  if (isArray) return type === 'broker' ? () => '' : () => [];
  if (type === undefined) {
    const parts = fields.map((field) => [field.name, fallbackOf(field, false)] as const);
    return () => Object.fromEntries(parts.map(([name, make]) => [name, make()]));
  }
  const value = scalarFallback(type, fallback);
  return () => (value === undefined && isNullable ? null : value);
}
