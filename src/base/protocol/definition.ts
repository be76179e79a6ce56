import { errorCodes } from './errors';
import {
  type Acks,
  type BrokerIds,
  configOperations,
  configSources,
  coordinatorTypes,
  electionTypes,
  endpointTypes,
  isolationLevels,
  quotaMatches,
  resourceTypes,
  type Uuid,
  upgradeTypes,
} from './fields';
import { aclOperations, aclPermissionTypes, aclResourceTypes, patternTypes, scramMechanisms } from './security';

/*
 * The notation for Kafka's messages. Each message in ./messages is defined once. ValuesOf derives its TypeScript type,
 * and ./codec derives its codec.
 *
 * A field has a type such as 'int32' or '[]string', or it is a list or struct of fields. Marks follow the type, in this
 * order:
 *
 *     !               the field is required in the TypeScript type
 *     @3+ or @0-12    the versions that have the field; default: all
 *     ? or ?4+        the versions in which it may be null; default: none
 *     #0              its tag (KIP-482)
 *     =-1             its default value; default: 0, false or empty
 *
 * In the TypeScript type, a field with `@` or `=` is optional, unless it has `!`. throttleTimeMs is always optional.
 */

/** Types that have names in memory and numbers on the wire. Errors are an int16, all others an int8. */
export const enumerations = {
  error: errorCodes,
  resourceType: resourceTypes,
  configSource: configSources,
  configOperation: configOperations,
  quotaMatch: quotaMatches,
  electionType: electionTypes,
  isolationLevel: isolationLevels,
  coordinatorType: coordinatorTypes,
  upgradeType: upgradeTypes,
  endpointType: endpointTypes,
  aclResourceType: aclResourceTypes,
  patternType: patternTypes,
  aclOperation: aclOperations,
  aclPermissionType: aclPermissionTypes,
  scramMechanism: scramMechanisms,
};

/** The TypeScript type of each field type. On the wire, `acks` is an int16 and `[]broker` is an array of int32. */
type Scalars = { [Name in keyof typeof enumerations]: keyof (typeof enumerations)[Name] } & Record<
  'int8' | 'int16' | 'uint16' | 'int32' | 'int64' | 'float64',
  number
> & {
    bool: boolean;
    string: string;
    uuid: Uuid;
    bytes: Uint8Array;
    records: Uint8Array;
    acks: Acks;
    '[]broker': BrokerIds;
  };

type Mark = '!' | '@' | '?' | '#' | '=';
type Marks = '' | `${Mark}${string}`;
type Nesting = 'struct' | 'list' | 'lazyList';

/** The fields of a structure, in their order on the wire. */
export interface Fields {
  readonly [name: string]: `${'' | '[]'}${keyof Scalars}${Marks}` | Nested;
}

export interface Definition {
  /** Its number on the wire (ApiKeys). */
  readonly key: number;
  /** From this version on, lengths are varints and fields may have tags (KIP-482). */
  readonly flexibleFrom?: number;
  readonly request: Fields;
  readonly response: Fields;
}

export type Definitions = Readonly<Record<string, Definition>>;

/** A field that has fields of its own. */
export class Nested<N extends Nesting = Nesting, F extends Fields = Fields, M extends Marks = Marks> {
  constructor(
    readonly nesting: N,
    readonly fields: F,
    readonly marks: M,
  ) {}

  /** A copy of this field with the given marks, such as '@3+'. */
  with<Given extends Marks>(marks: Given): Nested<N, F, Given> {
    return new Nested(this.nesting, this.fields, marks);
  }
}

export const struct = <const F extends Fields>(fields: F): Nested<'struct', F, ''> => new Nested('struct', fields, '');

export const list = <const F extends Fields>(fields: F): Nested<'list', F, ''> => new Nested('list', fields, '');

/** A list whose items are computed during the iteration. Read it before the database transaction ends. */
export const lazyList = <const F extends Fields>(fields: F): Nested<'lazyList', F, ''> =>
  new Nested('lazyList', fields, '');

/** The TypeScript type of a structure. */
export type ValuesOf<F> = {
  readonly [Name in keyof F as IsOptional<Name, F[Name]> extends true ? never : Name]: ValueOf<F[Name]>;
} & {
  readonly [Name in keyof F as IsOptional<Name, F[Name]> extends true ? Name : never]?: ValueOf<F[Name]>;
};

type IsOptional<Name, Field> = Name extends 'throttleTimeMs'
  ? true
  : HasMark<Field, '!'> extends true
    ? false
    : HasMark<Field, '@' | '='>;

type HasMark<Field, M extends Mark> = (Field extends Nested ? Field['marks'] : Field) extends `${string}${M}${string}`
  ? true
  : false;

type ValueOf<Field> =
  | (Field extends Nested ? NestedValues<ValuesOf<Field['fields']>>[Field['nesting']] : ScalarOf<Field>)
  | (HasMark<Field, '?'> extends true ? null : never);

interface NestedValues<Values> {
  struct: Values;
  list: readonly Values[];
  lazyList: Iterable<Values>;
}

/** Removes the marks from a field type, and looks up its TypeScript type. */
type ScalarOf<Text> = Text extends keyof Scalars
  ? Scalars[Text]
  : Text extends `${infer Before}${Mark}${string}`
    ? ScalarOf<Before>
    : Text extends `[]${infer Element}`
      ? readonly ScalarOf<Element>[]
      : never;

/** The two fields by which most messages report an error. */
export const errorFields = { errorCode: 'error', errorMessage: 'string?' } as const;
/** Like `errorFields`, for messages in which the text's default is null. */
export const errorFieldsWithDefault = { errorCode: 'error', errorMessage: 'string?=null' } as const;
