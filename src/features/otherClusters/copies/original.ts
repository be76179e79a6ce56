import type { Address } from '../../../base/protocol/network';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import { userText, withPlainSpaces } from '../../../base/text/userText';
import { fileSystem } from '../../../host/host';
import { pathToOpen } from '../../../host/process/commandState';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../common/command/installedTool';
import { parseSavedOutput } from './readSaved';
import { recordGap, type SavedCluster } from './savedCluster';

/**
 * Reads the real cluster that `kafka-lab init --like` copies.
 * @param sources either broker addresses, or files with the saved output of Kafka's tools. "-" is standard input
 * @param configFile the client.properties for a running cluster
 * @throws CliRefusal if the cluster cannot be read, or if topics or partitions are missing in the files
 */
export async function readOriginal(
  context: CliContext,
  sources: readonly string[],
  configFile: string | undefined,
): Promise<SavedCluster> {
  const addresses = addressesIn(sources);
  if (addresses.every((each) => each !== undefined)) {
    return (await import('./running/readRunning')).readRunningCluster(context.invocation, addresses, configFile);
  }
  if (addresses.some(Boolean)) throw new CliRefusal(['--like takes either addresses (HOST:PORT) or files, not both']);
  if (configFile !== undefined) throw new CliRefusal(['--command-config needs a running cluster: --like HOST:PORT']);
  const texts: { name: string; text: string }[] = [];
  for (const name of sources)
    texts.push({
      name,
      text: withPlainSpaces(userText(name === '-' ? await context.readInput() : fileBytes(name), name)),
    });
  const cluster = parseSavedOutput(texts);
  const problem = missingPartition(cluster) ?? (cluster.topics.size === 0 ? noTopics : undefined);
  if (problem) {
    const [firstUnread] = cluster.unreadLines;
    throw new CliRefusal(
      firstUnread ? ['{0}. {1}', problem, ['The first line that was not understood: {0}', firstUnread]] : problem,
    );
  }
  recordMissingTopics(cluster);
  return cluster;
}

/** @throws CliRefusal if the sources name a running cluster, and this host cannot connect to one */
export function requireReachableSources(sources: readonly string[]): void {
  if (addressesIn(sources).every(Boolean)) requireInstalledTool('likeRunning');
}

/**
 * A source can be a list of addresses with commas, and it may end with a comma. An existing file gives undefined, and
 * so does any text that is not an address.
 */
function addressesIn(sources: readonly string[]): readonly (Address | undefined)[] {
  return sources.flatMap((each) =>
    fileSystem().exists(pathToOpen(each)) ? [undefined] : each.split(/,(?=.)/).map(parseAddress),
  );
}

const noTopics: Message = [
  'An import needs the topics with their partitions. Add a file with the output of: {0}',
  fixedCommand`kafka-topics --describe`,
];

/** A message about the first partition that exists but has no line in the text. */
function missingPartition({ topics }: SavedCluster): Message | undefined {
  for (const [name, { location, partitionCount, partitions }] of topics) {
    let count = partitionCount ?? 0;
    for (const number of partitions.keys()) count = Math.max(count, number + 1);
    let missing = 0;
    while (partitions.has(missing)) missing++;
    if (missing === count && count > 0) continue;
    const sentence =
      partitionCount === undefined
        ? '{0}: the text is filtered. Topic {1} has at least {2} partitions, but the text has no line for partition {3}'
        : '{0}: topic {1} has {2} partitions, but the text has no line for partition {3}';
    return [
      '{0}. {1}',
      [sentence, location, name, count, missing],
      ['Save all lines of: {0}', suggested`kafka-topics --describe --topic ${name}`],
    ];
  }
  return undefined;
}

/** Records a gap for each topic that the output of another tool names, but that has no description. */
function recordMissingTopics(cluster: SavedCluster): void {
  const { topics, mentionedTopics, groups, logDirs, reassignments, offsets } = cluster;
  const names = new Set(mentionedTopics);
  for (const { topic } of [...groups.values()].flat()) names.add(topic);
  const sizes = [...logDirs.values()].flat().map((dir) => dir.sizes);
  for (const byPartition of [reassignments, offsets.latest, offsets.earliest, ...sizes]) {
    for (const partition of byPartition.keys()) names.add(partition.slice(0, partition.lastIndexOf('-')));
  }
  for (const name of names) {
    if (!topics.has(name)) recordGap(cluster, 'whole topics', ['the text names them but lacks their partitions'], name);
  }
}

function parseAddress(text: string): Address | undefined {
  const [, ipv6Host, name, port] = /^(?:\w+:\/\/)?(?:\[([\w:.%]+)\]|([\w.-]+)):(\d+),?$/.exec(text.trim()) ?? [];
  if (port === undefined) return undefined;
  if (Number(port) < 1 || Number(port) > 65_535)
    throw new CliRefusal(['{0}: a port is a number from 1 to 65535', text]);
  return { host: ipv6Host ?? name!, port: Number(port) };
}
