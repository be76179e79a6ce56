import { parseJson } from '../../../base/jvm/jackson';
import type { JsonNode } from '../../../base/jvm/jsonNode';
import { partitionText } from '../../../base/protocol/topicPartition';
import { nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { fileSystem } from '../../../host/host';
import { basename, dirname } from '../../../host/paths';
import { pathToOpen } from '../../../host/process/commandState';
import { jacksonReleases } from '../../../kafka/parsing/toolVersion';
import { leaderLog } from '../../../sim/log/read';
import { hasActiveLeader } from '../../../sim/log/replication';
import { findPartition } from '../../../sim/model/findPartition';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { unknownPartition } from '../explain/hints/unknownPartition';
import type { Call, OptionWithValue } from './call';
import { certain, withGuessedObject } from './correction';
import { nearestTopic, unknownBroker } from './names';
import { optionOfLevel } from './settingPlaces';
import { type Situation, type Slip, withSimilar } from './slip';

/** The smallest file for each option. A file must have its fields, with values of the same kinds. */
const examples: ReadonlyMap<string, unknown> = new Map([
  ['reassignment-json-file', { partitions: [{ topic: 'orders', partition: 0, replicas: [1, 2] }] }],
  ['topics-to-move-json-file', { topics: [{ topic: 'orders' }] }],
  ['path-to-json-file', { partitions: [{ topic: 'orders', partition: 0 }] }],
  ['offset-json-file', { partitions: [{ topic: 'orders', partition: 0, offset: 5 }] }],
]);

/** Slips in the JSON file of a tool, or in its name. */
export function* fileSlips(call: Call, { view, unreadFile }: Situation): Iterable<Slip> {
  const withSetting = call.values().find(({ value }) => value === unreadFile && value.includes('='));
  if (withSetting) {
    const text: Phrase = ['--{0} takes the name of a file, not its content.', withSetting.name];
    const right = optionOfLevel(call, 'producer') ?? optionOfLevel(call, 'consumer');
    yield { text, mended: right ? certain(call.replacing(withSetting, `--${right}`, withSetting.value)) : undefined };
  }
  for (const option of call.values(...examples.keys())) {
    const { name, value: path } = option;
    if (path === unreadFile) yield missingFile(call, option);
    const content = call.files.get(path);
    // A byte order mark has its own hint.
    if (content === undefined || /^[\ufeff\ufffd]/.test(content)) continue;
    const parsed = parseJson(content, jacksonReleases[call.profile.toolVersion]);
    const text = parsed.ok
      ? (wrongForm(parsed.value, name, path) ?? (view && unknownName(view, parsed.value)))
      : syntaxError(content, parsed.error.position, path);
    if (text) yield { text };
  }
}

function missingFile(call: Call, option: OptionWithValue): Slip {
  const { name, value: path } = option;
  if (path.startsWith('{')) return { text: ['--{0} takes the name of a file, not its content.', name] };
  const names = unlessFailed(() => fileSystem().list(pathToOpen(dirname(path)))) ?? [];
  const typed = basename(path);
  const nearest = names.find((each) => each === `${typed}.json`) ?? nearestWord(typed, names, 2);
  const meant = nearest === undefined || nearest === typed ? undefined : path.slice(0, -typed.length) + nearest;
  const text = withSimilar(['The tool cannot read the file {0}.', path], meant);
  return { text, mended: meant === undefined ? undefined : withGuessedObject(call.withValue(option, meant)) };
}

/** @param position the number of characters that the parser has read. The last of them is the wrong one */
function syntaxError(content: string, position: number, path: string): Phrase {
  if (content === '') return ['{0} is empty.', path];
  if (/^[A-Z].*\n\{/.test(content))
    return [
      '{0} has text besides the JSON. Of the output of --generate, keep only the line of the proposed plan.',
      path,
    ];
  const read = content.slice(0, position);
  const lines = read.trimEnd().split('\n');
  const place: Phrase = ['{0} has a mistake in line {1}, column {2}.', path, lines.length, lines.at(-1)!.length];
  const count = (brackets: RegExp) => content.match(brackets)?.length ?? 0;
  if (/,\s*[\]}]$/.test(read)) return ['{0} JSON allows no comma before a closing bracket.', place];
  if (/['\u201c\u201d\u2018\u2019]$/.test(read) || !content.includes('"'))
    return ['{0} JSON needs straight double quotes.', place];
  if (count(/[[{]/g) !== count(/[\]}]/g)) return ['{0} The brackets do not match.', place];
  if (/[\]}"\d]\s*["{]$/.test(read)) return ['{0} A comma or a colon is missing before it.', place];
  return ['{0} It is at the end of: {1}', place, lines.at(-1)!.slice(-30).trim()];
}

function wrongForm(root: JsonNode, option: string, path: string): Phrase | undefined {
  const field = firstMisfit(root, examples.get(option), '');
  if (field === undefined) return undefined;
  if (option === 'reassignment-json-file' && fieldOf(root, 'topics'))
    return ['{0} is no plan, but a list of topics. --generate --topics-to-move-json-file makes a plan from it.', path];
  const example = JSON.stringify(examples.get(option));
  return ['{0} lacks "{1}", or has another kind of value there. The form is {2}', path, field, example];
}

/** The first field of the example that the node does not have in the same form. */
function firstMisfit(node: JsonNode | undefined, example: unknown, field: string): string | undefined {
  if (typeof example !== 'object') return node?.kind === typeof example ? undefined : field;
  if (Array.isArray(example) && node?.kind !== 'array') return field;
  const misfits = Array.isArray(example)
    ? itemsOf(node).map((item) => firstMisfit(item, example[0], field))
    : Object.entries(example!).map(([name, value]) => firstMisfit(fieldOf(node, name), value, name));
  return misfits.find((each) => each !== undefined);
}

const fieldOf = (node: JsonNode | undefined, name: string): JsonNode | undefined =>
  node?.kind === 'object' ? node.fields.get(name) : undefined;
const itemsOf = (node: JsonNode | undefined): readonly JsonNode[] => (node?.kind === 'array' ? node.items : []);
const numberOf = (node: JsonNode | undefined): number => (node?.kind === 'number' ? Number(node.text) : 0);

function unknownName(view: StoredCluster, root: JsonNode): Phrase | undefined {
  for (const item of itemsOf(fieldOf(root, 'partitions') ?? fieldOf(root, 'topics'))) {
    const topic = fieldOf(item, 'topic');
    if (topic?.kind !== 'string') continue;
    const name = topic.value;
    if (!view.topic(name)) return withSimilar(['There is no topic {0}.', name], nearestTopic(view, name));
    const text =
      unknownPartition(view, name, numberOf(fieldOf(item, 'partition'))) ??
      unknownBroker(view, itemsOf(fieldOf(item, 'replicas')).map(numberOf));
    if (text) return text;
    const partition = findPartition(view, { topic: name, partition: numberOf(fieldOf(item, 'partition')) })!;
    const end = hasActiveLeader(view, partition) ? leaderLog(view, partition).highWatermark : Number.POSITIVE_INFINITY;
    if (numberOf(fieldOf(item, 'offset')) > end) return ['{0} ends at offset {1}.', partitionText(partition), end];
  }
  return undefined;
}
