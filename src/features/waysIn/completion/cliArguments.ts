import type { FaultCommand } from '../../../sim/model/actions';
import type { ClusterNode, ProcessState } from '../../../sim/model/cluster';
import { hasProcess, isBroker, isController } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { zooKeeperProcess } from '../../../sim/model/zooKeeperState';
import { type Candidate, type CompletionSources, type Completions, candidatesOf } from './candidates';
import { liveValues, nodeIds } from './liveValues';

type Source = (sources: CompletionSources, prefix: string, given: readonly string[]) => Completions;

const fromCluster =
  (read: (view: ClusterView, prefix: string) => readonly Candidate[]): Source =>
  (sources, prefix) =>
    sources.read((view) => read(view, prefix)) ?? [];

/** Offers the nodes for which all conditions are true. */
const nodesWhere = (...conditions: readonly ((node: ClusterNode) => boolean)[]): Source =>
  fromCluster((view) => nodeIds(view, (node) => conditions.every((condition) => condition(node))));
const allNodes = nodesWhere();
const isDown = (node: ClusterNode) => !hasProcess(node);

/** Offers the nodes that match, and ZooKeeper if its process has one of these states. */
const nodesOrZooKeeper =
  (matches: (node: ClusterNode) => boolean, ...states: readonly ProcessState[]): Source =>
  (sources, _, given) =>
    sources.read((view) => {
      if (given.includes('zookeeper')) return [];
      const fits =
        given.length === 0 && !view.controller.quorum.brokersUseKraft && states.includes(zooKeeperProcess(view));
      return [...nodeIds(view, matches), ...candidatesOf(fits ? ['zookeeper'] : [])];
    }) ?? [];

const repairArguments: Source = (sources, _, [part, id]) => {
  if (part === undefined) return candidatesOf(['disk', 'link']);
  const nodes = sources.read((view) => nodeIds(view, (node) => part === 'link' || isBroker(node))) ?? [];
  if (id === undefined) return nodes;
  return part === 'link' ? [...nodes, ...candidatesOf(['controllers', 'zookeeper', 'clients'])] : [];
};

const topicsAndPartitions = fromCluster((view, prefix) => [
  ...liveValues.topics(view, prefix),
  ...liveValues.topicPartitions(view, prefix).filter(({ isPartial }) => !isPartial),
]);

const openedLinks: Source = ({ links }) => candidatesOf(links?.() ?? []);

/** Sources of the values of options that only one kafka-lab command has. */
const optionSources: Readonly<Record<string, Source>> = {
  'share --lab': ({ labs }) => labs(),
  'share --drill': ({ drills }) => drills?.drills() ?? [],
  'open --delete': openedLinks,
};

/** Offers the value of the option at the end of `before`. Undefined if `optionSources` has no entry for it. */
export function completeCliOption(before: readonly string[], sources: CompletionSources): Completions | undefined {
  return before[0] === 'kafka-lab' ? optionSources[`${before[1]} ${before.at(-1)}`]?.(sources, '', []) : undefined;
}

const faultSources: Readonly<Record<`fault ${FaultCommand}`, Source>> = {
  'fault pause': nodesOrZooKeeper(() => true, 'running'),
  'fault resume': nodesOrZooKeeper(({ process }) => process === 'paused', 'paused'),
  'fault power-off': allNodes,
  'fault slow-follower': nodesWhere(isBroker, hasProcess),
  'fault cut': allNodes,
  'fault delay': nodesWhere(isBroker),
  'fault lose-disk': nodesOrZooKeeper(isBroker, 'stopped', 'killed'),
  'fault fill-disk': nodesWhere(isBroker),
  'fault lose-ack': fromCluster(liveValues.topicPartitions),
  'fault clear': allNodes,
};

/** Sources of arguments, by kafka-lab command. The result 'files' means: offer file names. */
const argumentSources: Readonly<Record<string, Source>> = {
  'broker stop': nodesWhere(isBroker, hasProcess),
  'broker kill': nodesWhere(isBroker, hasProcess),
  'rehearse lose': nodesWhere(isBroker, hasProcess),
  'broker start': nodesWhere(isBroker, isDown),
  'broker restart': nodesWhere(isBroker),
  'broker remove': nodesWhere(isBroker),
  'broker config': nodesWhere(isBroker),
  'controller stop': nodesWhere(isController, hasProcess),
  'controller kill': nodesWhere(isController, hasProcess),
  'controller start': nodesWhere(isController, isDown),
  'controller config': nodesWhere(isController),
  ...faultSources,
  'metadata files': allNodes,
  explain: topicsAndPartitions,
  status: topicsAndPartitions,
  events: topicsAndPartitions,
  timeline: topicsAndPartitions,
  ledger: topicsAndPartitions,
  'replication show': topicsAndPartitions,
  produce: fromCluster(liveValues.topics),
  tolerance: fromCluster(liveValues.topics),
  'replication load': fromCluster(liveValues.topics),
  'replication catch-up': () => candidatesOf(['45s', '5m', '0s']),
  'clock advance': () => candidatesOf(['1s', '20s', '5m', '1h']),
  'snapshot restore': ({ snapshots }) => candidatesOf(snapshots()),
  'snapshot delete': ({ snapshots }) => candidatesOf(snapshots()),
  'drill start': ({ drills }) => drills?.drills() ?? [],
  'drill list': () => 'files',
  'drill diagnose': ({ drills }) => drills?.causes() ?? [],
  'drill apps': ({ drills }) => drills?.applications() ?? [],
  'drill app': ({ drills }, _, given) =>
    given.length === 0 ? candidatesOf(['start', 'stop']) : (drills?.applications() ?? []),
  'drill repair': repairArguments,
  'lab start': ({ labs }) => labs(),
  'lab lint': () => 'files',
  'lab run': () => 'files',
  'lab report': () => 'files',
  'exam start': () => 'files',
  export: () => 'files',
  import: () => 'files',
  open: openedLinks,
  completion: () => candidatesOf(['bash', 'zsh', 'fish']),
};

/**
 * Offers arguments of a kafka-lab command. Undefined if `argumentSources` has no entry for the command. `given` has the
 * arguments that are already typed, which are not offered again. `current` is the typed part of the word at the cursor.
 */
export function completeCliArgument(
  command: readonly string[],
  { given, current }: { readonly given: readonly string[]; readonly current: string },
  sources: CompletionSources,
): Completions | undefined {
  if (command[0] !== 'kafka-lab') return undefined;
  if (sources.drills?.isClosed(command)) return [];
  const completions = argumentSources[command.slice(1).join(' ')]?.(sources, current, given);
  return completions === undefined || completions === 'files'
    ? completions
    : completions.filter(({ text }) => !given.includes(text));
}
