import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { enumerations } from '../../src/base/protocol/definition';
import type { Field, Versions } from '../../src/base/protocol/schema';
import { type Message, messages } from '../../src/features/common/wire/messages';

/*
 * npm run real -- check-wire kafka-clients-3.9.2.jar ...: compares src/base/protocol/messages with the
 * definitions of the releases, field by field and in every version. The newest release must be the last one.
 * It needs the JDK's `jar`.
 */

/** A field in Kafka's definitions. */
interface DefinedField {
  readonly name: string;
  readonly type: string;
  readonly versions: string;
  readonly nullableVersions?: string;
  readonly taggedVersions?: string;
  readonly tag?: number;
  readonly default?: string | number | boolean;
  readonly fields?: readonly DefinedField[];
}

interface Definition {
  readonly apiKey: number;
  readonly type: string;
  readonly name: string;
  readonly validVersions?: string;
  readonly flexibleVersions?: string;
  readonly fields?: readonly DefinedField[];
  readonly commonStructs?: readonly { readonly name: string; readonly fields: readonly DefinedField[] }[];
}

/** kafka-lab's own field types, such as enumerations, with the type that Kafka's definitions use for each. */
const wireTypes: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.keys(enumerations).map((name) => [name, 'int8'])),
  error: 'int16',
  broker: 'int32',
};

const jars = process.argv.slice(2);
if (jars.length === 0) throw new Error('name the kafka-clients jars of the releases');
let differences = 0;
for (const [index, jar] of jars.entries()) {
  const definitions = definitionsIn(resolve(jar));
  let compared = 0;
  for (const message of [...messages.values()].map((each) => each()))
    for (const [type, fields] of [
      ['request', message.request],
      ['response', message.response],
    ] as const) {
      const definition = definitions.find((each) => each.apiKey === message.key && each.type === type);
      if (definition) compared += compare(message, fields, definition, index === jars.length - 1);
    }
  console.log(`${jar}: ${compared} messages compared, each version of each`);
}
console.log(`${differences} differ`);
process.exit(differences === 0 ? 0 : 1);

function definitionsIn(jar: string): readonly Definition[] {
  const folder = mkdtempSync(join(tmpdir(), 'messages-'));
  try {
    spawnSync('jar', ['xf', jar, 'common/message'], { cwd: folder, stdio: 'inherit' });
    const inside = join(folder, 'common', 'message');
    return readdirSync(inside)
      .filter((name) => name.endsWith('.json'))
      .map((name) => parse(readFileSync(join(inside, name), 'utf8')));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Parses a definition. It is JSON with comments, and one file has extra text at its end. */
function parse(text: string): Definition {
  const json = text.replace(/^\s*\/\/.*$/gm, '').replace(/\s\/\/\s.*$/gm, '');
  try {
    return JSON.parse(json) as Definition;
  } catch (error) {
    const end = /position (\d+)/.exec(String(error));
    if (!end) throw error;
    return JSON.parse(json.slice(0, Number(end[1]))) as Definition;
  }
}

/** Prints and counts each version that differs. Returns 1 if the message was compared, or 0 if it has no versions. */
function compare(message: Message, fields: readonly Field[], definition: Definition, isNewest: boolean): number {
  const valid = versionsOf(definition.validVersions);
  if (!valid) return 0;
  const flexible = versionsOf(definition.flexibleVersions)?.first ?? Number.POSITIVE_INFINITY;
  const structs = new Map((definition.commonStructs ?? []).map(({ name, fields: inner }) => [name, inner]));
  for (let version = valid.first; version <= valid.last; version++) {
    // A layout starts with "true" if both sides agree on the first flexible version.
    const ours = [flexible === message.flexibleFrom, ...fields.flatMap((field) => ourLayout(field, version))].join(' ');
    const theirLayout = (definition.fields ?? []).flatMap((field) => kafkaLayout(field, version, structs));
    const theirs = [true, ...theirLayout].join(' ');
    // Compare field names only for the newest release. Some fields had other names before, with the same encoding.
    if (isNewest ? ours === theirs : isCompatible(withoutNames(theirs), withoutNames(ours))) continue;
    differences++;
    console.log(`${definition.name} ${version}\n  here  ${ours}\n  there ${theirs}`);
  }
  return 1;
}

/** Whether two layouts are equal, or the older one only lacks tagged fields at its end, which it ignores. */
function isCompatible(older: string, newer: string): boolean {
  return newer.startsWith(older) && /^(?: \S+#\d+)*$/.test(newer.slice(older.length));
}

function withoutNames(layout: string): string {
  return layout.replace(/\w+:/g, '');
}

/** A field as text, such as "name:string?#0". "?" marks a nullable field, and "#" starts the tag of a tagged field. */
function ourLayout(field: Field, version: number): readonly string[] {
  if (!has(field.versions, version)) return [];
  const mark = `${has(field.nullable, version) ? '?' : ''}${field.tag === undefined ? '' : `#${field.tag}`}`;
  const array = field.isArray ? '[]' : '';
  if (field.type !== undefined) return [`${field.name}:${array}${wireTypes[field.type] ?? field.type}${mark}`];
  return [`${field.name}:${array}{`, ...field.fields.flatMap((each) => ourLayout(each, version)), `}${mark}`];
}

function kafkaLayout(
  field: DefinedField,
  version: number,
  structs: ReadonlyMap<string, readonly DefinedField[]>,
): readonly string[] {
  if (!has(versionsOf(field.versions), version)) return [];
  const isTagged = field.tag !== undefined && has(versionsOf(field.taggedVersions), version);
  const mark = `${has(versionsOf(field.nullableVersions), version) ? '?' : ''}${isTagged ? `#${field.tag}` : ''}`;
  const name = field.name[0]!.toLowerCase() + field.name.slice(1);
  const array = field.type.startsWith('[]') ? '[]' : '';
  const type = field.type.replace('[]', '');
  if (!/^[A-Z]/.test(type)) return [`${name}:${array}${type}${mark}`];
  const inner = field.fields ?? structs.get(type) ?? [];
  return [`${name}:${array}{`, ...inner.flatMap((each) => kafkaLayout(each, version, structs)), `}${mark}`];
}

function versionsOf(text: string | undefined): Versions | undefined {
  if (text === undefined || text === 'none') return undefined;
  const [first, last] = text.split('-').map((each) => Number(each.replace('+', '')));
  return { first: first!, last: text.endsWith('+') ? Number.POSITIVE_INFINITY : (last ?? first!) };
}

function has(versions: Versions | undefined, version: number): boolean {
  return versions !== undefined && version >= versions.first && version <= versions.last;
}
