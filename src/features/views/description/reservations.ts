import { partitionText } from '../../../base/protocol/topicPartition';
import { countPhrase, nodePhrase, type Phrase } from '../../../base/text/phrase';
import { leaderLog, openTransactions, transactionalBatches } from '../../../sim/log/read';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { lastingFaults } from '../../common/command/cluster/lastingFaults';
import { storedGroups } from '../../common/findings/groups';
import { creationProblems, internalTopicTraps, mayStartBelowMinIsr } from '../../common/findings/internalTopics';
import { offsetProblems } from '../../common/findings/offsetProblems';
import { fails, isUnavailable } from '../../common/findings/partitionEffect';
import { isolatedBrokers, staleLeaders } from '../../common/findings/staleLeaders';
import { nodeObstacle } from '../../common/obstacles/nodeObstacles';
import { type AlikePartitions, type EffectGroup, partitionNames, type Scope, type SomePartitions } from './description';
import { adviceForMistakes, answersClients } from './reach';
import { subjectOf } from './wording';

/** A trouble of the cluster that the effects of the partitions do not show. */
export interface Reservation {
  readonly kind: 'no-controller' | 'absent-node' | 'displaced' | 'other';
  readonly text: Phrase;
}

/** The partitions that the user has asked about. */
export interface AskedPartitions {
  readonly scope: Scope;
  readonly partitions: readonly AlikePartitions[];
  /** The troubles of Kafka's own topics, unless the scope selects them. */
  readonly internal: readonly EffectGroup[];
}

export const otherReservation = (text: Phrase): Reservation => ({ kind: 'other', text });

/** What makes a part of the user's clients fail, whatever the effects of their partitions are. */
export function failingClients(view: StoredCluster, asked: AskedPartitions): readonly Reservation[] {
  // If no partition answers, their effects say that all consumers wait.
  const { partitions } = asked;
  const hasReaders = partitions.length === 0 || partitions.some(({ effect }) => !isUnavailable(effect));
  return [oldLeaderText(view, asked), hasReaders ? groupsText(view, asked) : undefined]
    .filter((text) => text !== undefined)
    .map(otherReservation);
}

function oldLeaderText(view: StoredCluster, { partitions }: AskedPartitions): Phrase | undefined {
  const isServing = (id: number): boolean => view.node(id)!.process === 'running' && answersClients(view, id);
  if (!isolatedBrokers(view).some(isServing)) return undefined;
  const single = partitions.flatMap((alike) => alike.numbers.map((partition) => ({ ...alike, partition })));
  const stale = staleLeaders(view, single).filter(({ broker }) => isServing(broker));
  if (stale.length === 0) return undefined;
  const { broker } = stale[0]!;
  const led = stale.filter((each) => each.broker === broker);
  const names = subjectOf(led.map(({ topic, partition }) => ({ topic, numbers: [partition] })));
  return ['broker {0} still tells its clients that it leads {1}', broker, names];
}

function groupsText(view: StoredCluster, { scope, internal }: AskedPartitions): Phrase | undefined {
  if (creationProblems(view, offsetsTopic).length > 0) return ['consumer groups cannot read'];
  if (mayStartBelowMinIsr(view, offsetsTopic)) return ['a first consumer group may be unable to read'];
  const failing = internal.filter(({ effect }) => fails(effect)).flatMap(({ partitions }) => partitions);
  const names = new Set(partitionNames(failing.filter(({ topic }) => topic === offsetsTopic)));
  if (names.size === 0) return undefined;
  const blocked = storedGroups(view)
    .filter(({ partition }) => names.has(partitionText(partition)))
    .map(({ group }) => group)
    .filter(({ offsets }) => offsets.size === 0 || [...offsets.values()].some(({ topic }) => scope.hasTopic(topic)));
  if (blocked.length === 0) return undefined;
  const subject: Phrase = blocked.length === 1 ? ['group {0}', blocked[0]!.id] : countPhrase(blocked.length, 'group');
  return ['{0} cannot join or commit', subject];
}

/** What can make clients fail soon, although the partitions answer. */
export function threatToClients(view: StoredCluster, { internal }: AskedPartitions): Reservation | undefined {
  const isControllerKnown = (knowledgeOf(view)?.facts.activeController ?? 'read') === 'read';
  if (isControllerKnown && !view.controller.isAvailable(view))
    return { kind: 'no-controller', text: ['no controller is active'] };
  if (internal.some(({ effect }) => fails(effect)))
    return otherReservation(["writes to Kafka's own topics fail or wait"]);
  const unreachable = view
    .nodes()
    .find((node) => isBroker(node) && node.process === 'running' && !answersClients(view, node.id));
  return unreachable && otherReservation(['clients cannot reach broker {0}', unreachable.id]);
}

export function mildTrouble(
  view: StoredCluster,
  { partitions, internal, scope }: AskedPartitions,
): Reservation | undefined {
  const absent = view.nodes().find(({ id }) => nodeObstacle(view, id));
  if (absent) {
    const isCutOff = nodeObstacle(view, absent.id)!.kind === 'blocked-heartbeats';
    const sentence = isCutOff ? 'the heartbeats of {0} do not arrive' : 'the cluster lacks {0}';
    return { kind: 'absent-node', text: [sentence, nodePhrase(absent.role, absent.id)] };
  }
  if (adviceForMistakes(view)) return otherReservation(['the compose file has a mistake']);
  const deleting = view.topics().find((topic) => topic.deleting && scope.hasTopic(topic.name));
  if (deleting) return otherReservation(['the deletion of {0} has not ended', deleting.name]);
  const offset = offsetProblems(view).find(({ topic }) => scope.hasTopic(topic));
  if (offset) return otherReservation(['the offset of group {0} has a problem', offset.group]);
  const grown = [...internalTopicTraps(view, false)].find(({ kind }) => kind === 'grown');
  if (grown) return otherReservation(['{0} has got more partitions', grown.topic]);
  if (hasOpenTransaction(view, partitions))
    return otherReservation(['an open transaction stops consumers with read_committed']);
  if (lastingFaults(view).length > 0) return otherReservation(['a fault is active']);
  if (internal.length > 0) return otherReservation(["Kafka's own topics lack replicas"]);
  const displaced = partitions.filter(({ leader, replicas }) => leader !== replicas[0]);
  if (displaced.length === 0) return undefined;
  return { kind: 'displaced', text: ['the preferred leader does not lead {0}', subjectOf(displaced)] };
}

function hasOpenTransaction(view: StoredCluster, some: SomePartitions): boolean {
  if (view.transactions().length === 0) return false;
  const withLogs = view.partitionIdsWithLogs();
  return some.some(({ topic: name, numbers }) => {
    const topic = view.topic(name)!;
    return numbers
      .filter((number) => withLogs.has(`${topic.topicId}-${number}`))
      .map((number) => view.partition(topic, number)!)
      .some((each) => openTransactions(transactionalBatches(view, each, leaderLog(view, each))).size > 0);
  });
}
