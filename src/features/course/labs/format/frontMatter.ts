import { parseDocument } from 'yaml';
import type { ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { type Message, verbatim } from '../../../../base/text/phrase';
import { isLabId } from '../../../../storage/locations/clusterPaths';
import { type LabSubject, labSubjects } from '../attempt/labSubject';
import type { FrontMatter, Problem } from './lab';
import { exceededYamlLimit } from './yamlLimits';

/** A file's front matter, and the beginning of the rest. */
export interface SplitFile {
  /** Undefined if the file has none. */
  readonly yaml: string | undefined;
  /** Index in the text at which the rest begins. */
  readonly bodyStart: number;
}

/** Separates the front matter: the text between `---` in the first line and the next such line. */
export function splitFrontMatter(text: string): SplitFile {
  const match = /^---[ \t]*\n([\s\S]*?)\n---[ \t]*(?:\n|$)/.exec(text);
  return match ? { yaml: match[1]!, bodyStart: match[0].length } : { yaml: undefined, bodyStart: 0 };
}

interface Field<T> {
  /** The valid values, as text for the error message: an English text, then the values for {0} and so on. */
  readonly expected: Message;
  /** Returns undefined if the value is not valid. */
  readonly read: (value: unknown) => T | undefined;
  /** 'required' if the field has no default. */
  readonly defaultValue: T | 'required';
}

/** The definition of each field of a front matter. */
export type Fields<Front> = { readonly [Name in keyof Front]: Field<Front[Name]> };

export const field = <T>(
  expected: Message,
  read: (value: unknown) => T | undefined,
  defaultValue: T | 'required',
): Field<T> => ({
  expected,
  read,
  defaultValue,
});

const wholeNumber = (min: number, max: number) => (value: unknown) =>
  Number.isInteger(value) && (value as number) >= min && (value as number) <= max ? (value as number) : undefined;
const nonEmptyText = (value: unknown) => (typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined);
const textList = (value: unknown) =>
  Array.isArray(value) && value.every((each) => nonEmptyText(each) !== undefined)
    ? value.map((each) => nonEmptyText(each)!)
    : undefined;
const labId = (value: unknown) => (typeof value === 'string' && isLabId(value) ? value : undefined);
const labIds = (value: unknown) => (Array.isArray(value) && value.every(labId) ? (value as string[]) : undefined);
const yesOrNo = (defaultValue: boolean): Field<boolean> =>
  field(['true or false'], (value) => (typeof value === 'boolean' ? value : undefined), defaultValue);

export const labFields: Fields<FrontMatter> = {
  id: field(['lower-case letters, digits and -'], labId, 'required'),
  title: field(['a line of text'], nonEmptyText, 'required'),
  minutes: field(['a whole number from 1 to {0}', 600], wholeNumber(1, 600), 'required'),
  profiles: field(
    ['a list of {0}', Object.keys(profiles).join(', ')],
    (value) => {
      const names = textList(value);
      return names && names.length > 0 && names.every((name) => Object.hasOwn(profiles, name))
        ? (names as ProfileId[])
        : undefined;
    },
    'required',
  ),
  // 0 means no node at all, as with `kafka-lab init --empty`.
  brokers: field(['a whole number from 0 to {0}', 20], wholeNumber(0, 20), 3),
  controllers: field<number | undefined>(['a whole number from 1 to {0}', 9], wholeNumber(1, 9), undefined),
  // True if every broker is also a KRaft controller.
  combined: yesOrNo(false),
  reasons: yesOrNo(true),
  operator: yesOrNo(false),
  harmless: yesOrNo(false),
  seed: field(['a whole number'], wholeNumber(0, Number.MAX_SAFE_INTEGER), 7),
  clock: field(
    ['{0} or {1}', 'manual', 'script'],
    (value) => (value === 'manual' || value === 'script' ? value : undefined),
    'script',
  ),
  config: field(['a map of configurations and values'], configMap, {}),
  variants: field(['a list of commands, or a list of such lists'], variantList, [[]]),
  // The lab that comes before this one in the list of labs.
  follows: field<string | undefined>(['the id of a lab'], labId, undefined),
  requires: field(['a list of ids of labs'], labIds, []),
  teaches: field(
    ['a list of terms; a slash separates the spellings of one term'],
    (value) => textList(value)?.map((term) => term.split('/').map((each) => each.trim())),
    [],
  ),
  subject: field<LabSubject | undefined>(
    ['one of the subjects {0}', labSubjects.join(', ')],
    (value) => labSubjects.find((subject) => subject === value),
    undefined,
  ),
};

/** Other names for fields. A lab with only one variant may write `setup` instead of `variants`. */
const labAliases: Readonly<Record<string, keyof FrontMatter>> = { setup: 'variants' };

/**
 * Parses and validates front matter.
 * @param yaml the text between the dashes. It starts at line 2 of the file
 * @returns `front` is undefined if there are problems
 */
export function readFrontMatter(yaml: string): ReturnType<typeof readFields<FrontMatter>> {
  return readFields(yaml, labFields, labAliases);
}

/** Like `readFrontMatter`, for a file with other fields. */
export function readFields<Front>(
  yaml: string,
  fields: Fields<Front>,
  aliases: Readonly<Record<string, string>> = {},
): { readonly front: Front | undefined; readonly problems: Problem[] } {
  const lineOf = (offset: number) => yaml.slice(0, offset).split('\n').length + 1;
  const exceeded = exceededYamlLimit(yaml);
  if (exceeded) return { front: undefined, problems: [{ line: lineOf(exceeded.offset), message: exceeded.message }] };
  const document = parseDocument(yaml, { prettyErrors: false });
  const problems: Problem[] = document.errors.map(({ message, pos }) => ({
    line: lineOf(pos[0]),
    message: verbatim(message),
  }));
  if (problems.length > 0) return { front: undefined, problems };
  let data: unknown;
  try {
    data = document.toJS({ maxAliasCount: 0 });
  } catch {
    return { front: undefined, problems: [{ line: 1, message: ['the front matter must not use aliases (*name)'] }] };
  }
  if (typeof data !== 'object' || data === null || Array.isArray(data))
    return {
      front: undefined,
      problems: [{ line: 1, message: ['the front matter must be a map of names and values'] }],
    };
  const values: Record<string, unknown> = {};
  // The index 0 in the front matter is line 2 of the file.
  const lineOfName = (name: string) =>
    Math.max(
      0,
      yaml.split('\n').findIndex((each) => each.startsWith(name)),
    ) + 2;
  for (const [name, value] of Object.entries(data)) {
    const fieldName = aliases[name] ?? name;
    const definition = (fields as Readonly<Record<string, Field<unknown>>>)[fieldName];
    const parsed = definition?.read(value);
    if (!definition) problems.push({ line: lineOfName(name), message: ['the front matter has no field {0}', name] });
    else if (parsed === undefined)
      problems.push({ line: lineOfName(name), message: ['{0} takes {1}', name, definition.expected] });
    else values[fieldName] = parsed;
  }
  for (const [name, { defaultValue, expected }] of Object.entries<Field<unknown>>(fields)) {
    if (name in values || name in data) continue;
    if (defaultValue === 'required') problems.push({ line: 1, message: ['{0} is missing: {1}', name, expected] });
    else values[name] = defaultValue;
  }
  return { front: problems.length > 0 ? undefined : (values as Front), problems };
}

function configMap(value: unknown): Record<string, string> | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const entries = Object.entries(value).map(([name, each]) => [name, String(each)] as const);
  return Object.values(value).every((each) => ['string', 'number', 'boolean'].includes(typeof each))
    ? Object.fromEntries(entries)
    : undefined;
}

/** A variant is a list of set-up commands. Accepts one such list, or a list of them. */
function variantList(value: unknown): readonly (readonly string[])[] | undefined {
  const one = textList(value);
  if (one) return [one];
  if (!Array.isArray(value) || value.length === 0) return undefined;
  const several = value.map(textList);
  return several.every((each) => each !== undefined) ? (several as string[][]) : undefined;
}
