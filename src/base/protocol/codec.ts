import { SmallCache } from '../smallCache';
import { brokerIdList } from './fields';
import { MalformedMessage, MessageReader, MessageWriter } from './messageBytes';
import { type Codec, scalarDefault, typeCodec } from './scalarCodecs';
import type { Field, Versions } from './schema';

type Structure = Readonly<Record<string, unknown>>;

/** Returns the value of a field that a message omits. */
type DefaultValue = () => unknown;

interface FieldCodec extends Codec {
  readonly name: string;
  readonly defaultValue: DefaultValue;
}

interface TaggedCodec extends FieldCodec {
  readonly tag: number;
  readonly getsDefault: boolean;
}

/** Whether a tagged field that the bytes lack gets its default value. Otherwise it stays undefined. */
type GetsDefault = (field: Field) => boolean;

/** The codec for the fields of a message or a nested structure in one version. */
export function codecOf(
  fields: readonly Field[],
  version: number,
  isFlexible: boolean,
  getsDefault: GetsDefault = () => true,
): Codec {
  const includesVersion = (versions: Versions | undefined) =>
    versions !== undefined && version >= versions.first && version <= versions.last;
  // Fields that this version lacks get their default, so that the code that reads the message finds every field.
  const absent: (readonly [string, DefaultValue])[] = [];
  const untagged: FieldCodec[] = [];
  const tagged: TaggedCodec[] = [];
  for (const field of fields) {
    const defaultValue = defaultValueOf(field, includesVersion(field.nullable));
    if (!includesVersion(field.versions)) {
      absent.push([field.name, defaultValue]);
      continue;
    }
    const codec = fieldCodec(field, version, isFlexible, includesVersion(field.nullable), getsDefault);
    const namedCodec = { ...codec, name: field.name, defaultValue };
    if (field.tag === undefined || !isFlexible) {
      untagged.push(namedCodec);
      continue;
    }
    tagged.push({ ...namedCodec, tag: field.tag, getsDefault: getsDefault(field) });
  }
  // Kafka requires the tags in ascending order.
  tagged.sort((a, b) => a.tag - b.tag);
  return {
    write: (to, value) => {
      const values = value as Structure;
      for (const { name, write, defaultValue } of untagged) {
        const each = values[name];
        write(to, each === undefined ? defaultValue() : each);
      }
      if (isFlexible) writeTagged(to, tagged, values);
    },
    read: (from) => {
      const values: Record<string, unknown> = {};
      for (const [name, defaultValue] of absent) values[name] = defaultValue();
      for (const namedCodec of untagged) values[namedCodec.name] = namedCodec.read(from);
      if (isFlexible) readTagged(from, tagged, values);
      return values;
    },
  };
}

/**
 * Writes the tagged fields that end a structure, each with its size (KIP-482). Omits a field that is undefined or is
 * identical (===) to its default. So an empty array is written, although it is the default.
 */
function writeTagged(to: MessageWriter, tagged: readonly TaggedCodec[], value: Structure): void {
  const present = tagged.filter(
    ({ name, defaultValue }) => value[name] !== undefined && value[name] !== defaultValue(),
  );
  to.unsignedVarint(present.length);
  for (const { tag, name, write } of present) {
    const part = new MessageWriter();
    write(part, value[name]);
    to.unsignedVarint(tag);
    to.unsignedVarint(part.length);
    to.raw(part.toBuffer());
  }
}

function readTagged(from: MessageReader, tagged: readonly TaggedCodec[], values: Record<string, unknown>): void {
  for (const { name, defaultValue, getsDefault } of tagged) if (getsDefault) values[name] = defaultValue();
  for (let remaining = from.unsignedVarint(); remaining > 0; remaining--) {
    const tag = from.unsignedVarint();
    const namedCodec = tagged.find((each) => each.tag === tag);
    const part = new MessageReader(from.readBytes(from.unsignedVarint()));
    // Ignore tags that this version does not define.
    if (namedCodec) values[namedCodec.name] = namedCodec.read(part);
  }
}

function fieldCodec(
  field: Field,
  version: number,
  isFlexible: boolean,
  isNullable: boolean,
  getsDefault: GetsDefault,
): Codec {
  // The type 'broker' is a broker id. A field without a type is a nested structure.
  if (field.isArray && field.type === 'broker') return brokerList(isFlexible, isNullable);
  const element =
    field.type === undefined
      ? codecOf(field.fields, version, isFlexible, getsDefault)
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
      // The length is written first. An iterable that is not an array has no length, so copy it into an array.
      const elements =
        value === null || Array.isArray(value) ? (value as unknown[] | null) : [...(value as Iterable<unknown>)];
      to.size(elements?.length ?? null, isFlexible, /* bits */ 32);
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

/** @throws MalformedMessage if the array is not nullable */
function nullArray(isNullable: boolean): null {
  if (isNullable) return null;
  throw new MalformedMessage('a non-nullable array is null');
}

/**
 * The codec for a list of broker ids, which is a string such as "1,2,3" in memory. It caches the bytes, because many
 * partitions have the same list.
 */
function brokerList(isFlexible: boolean, isNullable: boolean): Codec {
  const cached = new SmallCache<string | null, Uint8Array>(10_000);
  const encode = (list: string | null): Uint8Array => {
    const part = new MessageWriter();
    const ids = list === null ? null : brokerIdList(list);
    part.size(ids?.length ?? null, isFlexible, /* bits */ 32);
    for (const id of ids ?? []) part.int32(id);
    return part.toBuffer();
  };
  return {
    write: (to, value) => {
      const list = value as string | null;
      let bytes = cached.get(list);
      if (!bytes) {
        bytes = encode(list);
        cached.set(list, bytes);
      }
      to.raw(bytes);
    },
    read: (from) => {
      const count = from.count(isFlexible);
      return count < 0 ? nullArray(isNullable) : Array.from({ length: count }, () => from.int32()).join();
    },
  };
}

function defaultValueOf({ type, fields, isArray, defaultValue }: Field, isNullable: boolean): DefaultValue {
  // `defaultValue` is text from the field's definition, so null is the string 'null'.
  if (defaultValue === 'null') return () => null;
  if (isArray) return type === 'broker' ? () => '' : () => [];
  if (type === undefined) {
    const parts = fields.map((field) => [field.name, defaultValueOf(field, false)] as const);
    return () => Object.fromEntries(parts.map(([name, make]) => [name, make()]));
  }
  const value = scalarDefault(type, defaultValue);
  return () => (value === undefined && isNullable ? null : value);
}
