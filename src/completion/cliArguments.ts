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

/** Nodes whose process state fits the command. */
const inState = (kind: 'brokers' | 'controllers', matches: (process: string) => boolean): Source =>
  fromCluster((view) => liveValues[kind](view).filter(({ about }) => matches(about)));
const isUp = (process: string) => hasProcess({ process });

const allNodes = fromCluster((view) => [...liveValues.brokers(view), ...liveValues.controllers(view)]);

/** Sources of the arguments of kafka-lab's commands. */
const argumentsOf: Readonly<Record<string, Source>> = {
  'broker stop': inState('brokers', isUp),
  'broker kill': inState('brokers', isUp),
  'rehearse lose': inState('brokers', isUp),
  'broker start': inState('brokers', (process) => !isUp(process)),
  'broker remove': inState('brokers', () => true),
  'broker config': inState('brokers', () => true),
  'controller stop': inState('controllers', isUp),
  'controller kill': inState('controllers', isUp),
  'controller start': inState('controllers', (process) => !isUp(process)),
  'controller config': inState('controllers', () => true),
  'fault pause': allNodes,
  'fault resume': fromCluster((view) =>
    [...liveValues.brokers(view), ...liveValues.controllers(view)].filter(({ about }) => about === 'paused'),
  ),
  'fault slow-follower': inState('brokers', isUp),
  'fault cut': allNodes,
  'fault delay': inState('brokers', () => true),
  'fault lose-disk': inState('brokers', () => true),
  'fault fill-disk': inState('brokers', () => true),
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

/** Offers arguments of a kafka-lab command that are not given yet. Undefined if the command has none to offer. */
export function cliArgument(
  command: readonly string[],
  { given, current }: { readonly given: readonly string[]; readonly current: string },
  sources: CompletionSources,
): Completions | undefined {
  if (command[0] !== 'kafka-lab') return undefined;
  const offer = argumentsOf[command.slice(1).join(' ')]?.(sources, current);
  return offer === undefined || offer === 'files' ? offer : offer.filter(({ text }) => !given.includes(text));
}
