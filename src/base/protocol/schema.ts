import type { Fields } from './definition';

/** A range of versions, including both ends. */
export interface Versions {
  readonly first: number;
  readonly last: number;
}

/** A field of a message, or of a structure in it. */
export interface Field {
  readonly name: string;
  /** The name of the type. Undefined for a structure. */
  readonly type: string | undefined;
  readonly fields: readonly Field[];
  readonly isArray: boolean;
  readonly versions: Versions;
  /** Versions in which the field may be null. */
  readonly nullable: Versions | undefined;
  /** The number of a tagged field (KIP-482). Undefined for other fields. */
  readonly tag: number | undefined;
  /** The default value as text: the part after "=" in the field's definition. */
  readonly defaultValue: string | undefined;
}

/** The range of a field that has no `@` mark. */
export const allVersions: Versions = { first: 0, last: Number.POSITIVE_INFINITY };

/**
 * Matches a field's definition, such as "int32@3+=-1": the type, then `!` (matters only for the TypeScript type),
 * `@versions`, `?nullable versions`, `#tag` and `=default`. protocol/definition explains the notation.
 */
const notation = /^(\[\])?(\w+)?!?(?:@([\d+-]+))?(?:\?([\d+-]*))?(?:#(\d+))?(?:=(.*))?$/;

/** Reads the notation of ./definition. */
export function parseFields(fields: Fields): readonly Field[] {
  return Object.entries(fields).map(([name, field]) => {
    const isStructure = typeof field !== 'string';
    // A structure or a list of structures has its notation in `marks`.
    const parts = notation.exec(isStructure ? field.marks : field);
    if (!parts) throw new Error(`the marks of the field ${name} are invalid`);
    const [, array, type, range, nullRange, tag, defaultValue] = parts;
    const versions = versionsOf(range ?? '', allVersions);
    return {
      name,
      // 'acks' is a separate type only for TypeScript. On the wire it is an int16.
      type: type === 'acks' ? 'int16' : type,
      fields: isStructure ? parseFields(field.fields) : [],
      isArray: isStructure ? field.nesting !== 'struct' : array !== undefined,
      versions,
      nullable: nullRange === undefined ? undefined : versionsOf(nullRange, versions),
      tag: tag === undefined ? undefined : Number(tag),
      defaultValue,
    };
  });
}

function versionsOf(text: string, ifEmpty: Versions): Versions {
  if (text === '') return ifEmpty;
  const [first, last] = text.split('-').map((each) => Number(each.replace('+', '')));
  return { first: first!, last: text.endsWith('+') ? Number.POSITIVE_INFINITY : (last ?? first!) };
}
