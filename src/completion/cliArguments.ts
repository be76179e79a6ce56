import { hasProcess } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import { type Candidate, type Completions, candidatesOf } from './candidates';
import { liveValues } from './liveValues';
import type { CompletionSources } from './sources';

type Source = (sources: CompletionSources, prefix: string) => Completions;

const fromCluster =
  (read: (view: ClusterView, prefix: string) => readonly Candidate[]): Source =>
  (sources, prefix) =>
    sources.read((view) => read(view, prefix)) ?? [];

/** Offers the nodes whose process state matches. That state is the candidate's `description`. */
const nodesWhere = (kind: 'brokers' | 'controllers', matches: (process: string) => boolean): Source =>
  fromCluster((view) => liveValues[kind](view).filter(({ description }) => matches(description)));
/** The process is running or frozen. */
const isUp = (process: string) => hasProcess({ process });

const allNodes = fromCluster((view) => [...liveValues.brokers(view), ...liveValues.controllers(view)]);

/** Sources of arguments, by kafka-lab command. The result 'files' means: offer file names. */
const argumentSources: Readonly<Record<string, Source>> = {
  'broker stop': nodesWhere('brokers', isUp),
  'broker kill': nodesWhere('brokers', isUp),
  'rehearse lose': nodesWhere('brokers', isUp),
  'broker start': nodesWhere('brokers', (process) => !isUp(process)),
  'broker remove': nodesWhere('brokers', () => true),
  'broker config': nodesWhere('brokers', () => true),
  'controller stop': nodesWhere('controllers', isUp),
  'controller kill': nodesWhere('controllers', isUp),
  'controller start': nodesWhere('controllers', (process) => !isUp(process)),
  'controller config': nodesWhere('controllers', () => true),
  'fault pause': allNodes,
  'fault resume': fromCluster((view) =>
    [...liveValues.brokers(view), ...liveValues.controllers(view)].filter(
      ({ description }) => description === 'paused',
    ),
  ),
  'fault slow-follower': nodesWhere('brokers', isUp),
  'fault cut': allNodes,
  'fault delay': nodesWhere('brokers', () => true),
  'fault lose-disk': nodesWhere('brokers', () => true),
  'fault fill-disk': nodesWhere('brokers', () => true),
  'fault lose-ack': fromCluster(liveValues.topicPartitions),
  'metadata files': allNodes,
  explain: fromCluster(liveValues.topicPartitions),
  'replication show': fromCluster(liveValues.topicPartitions),
  produce: fromCluster(liveValues.topics),
  'clock advance': () => candidatesOf(['1s', '20s', '5m', '1h']),
  'snapshot restore': ({ snapshots }) => candidatesOf(snapshots()),
  'snapshot delete': ({ snapshots }) => candidatesOf(snapshots()),
  'lab start': ({ labs }) => labs(),
  'lab lint': () => 'files',
  'lab run': () => 'files',
  'lab report': () => 'files',
  export: () => 'files',
  import: () => 'files',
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
  const completions = argumentSources[command.slice(1).join(' ')]?.(sources, current);
  return completions === undefined || completions === 'files'
    ? completions
    : completions.filter(({ text }) => !given.includes(text));
}
