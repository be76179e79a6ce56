import {
  array,
  boolean,
  type InferOutput,
  is,
  literal,
  maxValue,
  minValue,
  nullish,
  number,
  object,
  optional,
  pipe,
  regex,
  safeInteger,
  string,
  union,
  unknown,
} from 'valibot';
import { jsonValueOf } from '../../../base/schemas';
import type { Message } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { maxNodeId } from '../../../sim/model/nodeIds';
import type { Output } from './entryParser';
import { KcatListing } from './kcatParsers';
import type { SavedDir } from './savedCluster';

export function startsJson(line: string): boolean {
  return /^\s*\{\s*(?:"|$)/.test(line);
}

/**
 * The number of lines up to the end of a JSON object, or up to the place where it is cut off.
 * @param lineAt returns a line by its distance from the first one; undefined if something else begins there
 */
export function jsonLineCount(lineAt: (offset: number) => string | undefined): number {
  let [depth, isInString] = [0, false];
  for (let count = 0; ; count++) {
    const line = lineAt(count);
    if (line === undefined) return count;
    for (const [mark] of line.matchAll(/\\.|["{}]/g)) {
      if (mark === '"') isInString = !isInString;
      else if (!isInString && mark === '{') depth++;
      else if (!isInString && mark === '}') depth--;
    }
    if (depth <= 0) return count + 1;
  }
}

/**
 * Reads the JSON of `kafka-log-dirs --describe` or `kcat -L -J`. A plan of kafka-reassign-partitions is skipped,
 * because it does not describe the cluster. Returns false for any other text.
 */
export function readJson(text: string, output: Output, location: Message): boolean {
  const printed = jsonValueOf(text);
  if (is(kcatJson, printed)) addKcatListing(printed, output, location);
  else if (is(logDirsJson, printed)) addLogDirs(printed, output);
  else
    return (
      is(planJson, printed) && /"replicas"/.test(text) && !/"(?:isrs?|leader|brokers|originating_broker)"/.test(text)
    );
  return true;
}

const count = pipe(number(), safeInteger(), minValue(0));
const nodeId = pipe(count, maxValue(maxNodeId));
const ids = array(object({ id: nodeId }));

const planJson = object({ partitions: unknown() });

const printedDir = object({
  logDir: string(),
  error: nullish(string()),
  partitions: array(object({ partition: string(), size: count, isFuture: optional(boolean()) })),
});

const logDirsJson = object({ brokers: array(object({ broker: nodeId, logDirs: array(printedDir) })) });

const kcatJson = object({
  originating_broker: unknown(),
  query: object({ topic: string() }),
  controllerid: optional(number()),
  brokers: ids,
  topics: array(
    object({
      topic: pipe(string(), regex(/^[\w.-]+$/)),
      error: optional(string()),
      partitions: array(
        object({ partition: count, leader: union([nodeId, literal(noLeader)]), replicas: ids, isrs: ids }),
      ),
    }),
  ),
});

function addLogDirs(printed: InferOutput<typeof logDirsJson>, { cluster, command }: Output): void {
  const { brokers, logDirs } = cluster;
  const lacksState = printed.brokers.some((broker) => broker.logDirs.some(({ error }) => error === undefined));
  if (lacksState || command.options.has('--topic-list')) cluster.hasPartialLogDirs = true;
  for (const { broker: id, logDirs: dirs } of printed.brokers) {
    if (!brokers.has(id)) brokers.set(id, { dynamicConfigs: new Map() });
    if (dirs.length > 0) logDirs.set(id, dirs.map(dirOf));
  }
}

function dirOf({ logDir, error, partitions }: InferOutput<typeof printedDir>): SavedDir {
  const currentReplicas = partitions.filter(({ isFuture }) => !isFuture);
  const sizes = new Map(currentReplicas.map(({ partition, size }) => [partition.trim(), size]));
  return { path: logDir.trim(), hasFailed: Boolean(error), sizes };
}

function addKcatListing(
  { query, controllerid, brokers, topics }: InferOutput<typeof kcatJson>,
  output: Output,
  location: Message,
): void {
  const idsOf = (list: InferOutput<typeof ids>): number[] => list.map(({ id }) => id);
  const listing = new KcatListing(output, query.topic === '*' ? 'all topics' : 'one topic');
  listing.topicCount = topics.length;
  for (const id of idsOf(brokers)) listing.addBroker(id, id === controllerid);
  for (const { topic, error = '', partitions } of topics) {
    listing.addTopic(topic, partitions.length, error, location);
    for (const { partition, leader, replicas, isrs } of partitions)
      listing.addPartition(partition, { leader, replicas: idsOf(replicas), isr: idsOf(isrs) }, location);
  }
}
