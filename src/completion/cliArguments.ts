import { hasProcess } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import { type Candidate, type Offer, words } from './candidates';
import { liveValues } from './liveValues';
import type { Surroundings } from './surroundings';

type Source = (around: Surroundings, begun: string) => Offer;

const live =
  (read: (view: ClusterView, begun: string) => readonly Candidate[]): Source =>
  (around, begun) =>
    around.read((view) => read(view, begun)) ?? [];

/** Nodes whose process state fits the command. */
const inState = (kind: 'brokers' | 'controllers', isMeant: (process: string) => boolean): Source =>
  live((view) => liveValues[kind](view).filter(({ about }) => isMeant(about)));
const lives = (process: string) => hasProcess({ process });

const allNodes = live((view) => [...liveValues.brokers(view), ...liveValues.controllers(view)]);

/** Sources of the arguments of kafka-lab's commands. */
const argumentsOf: Readonly<Record<string, Source>> = {
  'broker stop': inState('brokers', lives),
  'broker kill': inState('brokers', lives),
  'rehearse lose': inState('brokers', lives),
  'broker start': inState('brokers', (process) => !lives(process)),
  'broker remove': inState('brokers', () => true),
  'broker config': inState('brokers', () => true),
  'controller stop': inState('controllers', lives),
  'controller kill': inState('controllers', lives),
  'controller start': inState('controllers', (process) => !lives(process)),
  'controller config': inState('controllers', () => true),
  'fault pause': allNodes,
  'fault resume': live((view) =>
    [...liveValues.brokers(view), ...liveValues.controllers(view)].filter(({ about }) => about === 'paused'),
  ),
  'fault slow-follower': inState('brokers', lives),
  'fault cut': allNodes,
  'fault delay': inState('brokers', () => true),
  'fault lose-disk': inState('brokers', () => true),
  'fault fill-disk': inState('brokers', () => true),
  'fault lose-ack': live(liveValues.topicPartitions),
  'metadata files': allNodes,
  explain: live(liveValues.topicPartitions),
  'replication show': live(liveValues.topicPartitions),
  produce: live(liveValues.topics),
  'clock advance': () => words(['1s', '20s', '5m', '1h']),
  'snapshot restore': ({ snapshots }) => words(snapshots()),
  'snapshot delete': ({ snapshots }) => words(snapshots()),
  'lab start': ({ labs }) => labs(),
  'lab lint': () => 'files',
  'lab run': () => 'files',
  'lab report': () => 'files',
  export: () => 'files',
  import: () => 'files',
  completion: () => words(['bash', 'zsh', 'fish']),
};

/** Offers arguments of a kafka-lab command that are not given yet. Undefined if the command has none to offer. */
export function cliArgument(
  command: readonly string[],
  { given, current }: { readonly given: readonly string[]; readonly current: string },
  around: Surroundings,
): Offer | undefined {
  if (command[0] !== 'kafka-lab') return undefined;
  const offer = argumentsOf[command.slice(1).join(' ')]?.(around, current);
  return offer === undefined || offer === 'files' ? offer : offer.filter(({ text }) => !given.includes(text));
}
