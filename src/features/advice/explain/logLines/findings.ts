import { groupBy } from '../../../../base/protocol/perTopic';
import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import { dirsWithFault } from '../../../../sim/cluster/fullDisks';
import { maxMessageBytes } from '../../../../sim/log/append';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { ClusterNode, Partition } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import type { FailedStart } from '../../../../sim/model/failedActions';
import { cutSinceMs } from '../../../../sim/model/links';
import { hasProcess, isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { explainCommand, suggested } from '../../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../../common/command/hints/suggestedServer';
import { nameList } from '../../../common/findings/effects';
import { impossibleTopics } from '../../../common/findings/internalTopics';
import { type OffsetProblem, offsetProblems } from '../../../common/findings/offsetProblems';
import { existingTopic } from '../cluster/topicOrigin';
import { failedStarts, failedStartText, lastStartIfFailed } from '../diagnosis/failedStarts';
import {
  absenceSymptom,
  brokerSymptom,
  controllerSymptom,
  coordinatorSymptom,
  offsetSymptom,
  type PartitionSymptomKind,
  partitionSymptom,
  placementSymptom,
  refusalSymptom,
  type Symptom,
  usablePartitions,
} from '../diagnosis/symptoms';
import { authorIdIn, coordinatorIn, groupIn, namesIn, partitionsIn, peerIn, searchedPart } from './lineSubjects';

// Matches a line of a tool or of a log to the cluster: to its topic, partition, group or broker.

type Search = (view: StoredCluster, line: string) => readonly Symptom[];

function inPartitions(...kinds: readonly PartitionSymptomKind[]): Search {
  return (view, line) => partitionSymptom(view, partitionsIn(view, line) ?? usablePartitions(view), kinds);
}

const coordinator: Search = (view, line) => {
  const { topic, key } = coordinatorIn(line);
  return coordinatorSymptom(view, topic, key);
};

const broker: Search = (view, line) => {
  const peer = peerIn(view, line);
  const from = view.node(Number(/(?:replicaId|Controller id)=(\d+)/.exec(line)?.[1]));
  if (!peer) return [];
  // Only brokers log this exception, on a line of its own, which does not name them.
  const isOfSomeBroker = !from && peer.process === 'running' && /Connection to \d+ was disconnected before/.test(line);
  if (!isOfSomeBroker) return brokerSymptom(view, peer.id, from?.id);
  const authors = view.nodes().filter((node) => isBroker(node) && node.process === 'running' && node.id !== peer.id);
  return authors.flatMap(({ id }) => brokerSymptom(view, peer.id, id));
};

/** Looks at the node that has logged the line. If the line has no id, it looks at the nodes that could have. */
function inAuthor(couldBeAuthor: (view: StoredCluster, node: ClusterNode) => boolean): Search {
  return (view, line) => {
    const id = authorIdIn(line);
    const authors = view.nodes().filter((node) => (id === undefined ? couldBeAuthor(view, node) : node.id === id));
    return authors.flatMap((node) => absenceSymptom(view, node.id));
  };
}

const cutOffAuthor = inAuthor(
  (view, node) => hasProcess(node) || cutSinceMs(view.cuts(), node, 'zookeeper') !== undefined,
);
const controller: Search = (view, line) => [...controllerSymptom(view), ...cutOffAuthor(view, line)];

const hasBadDisk = (view: StoredCluster, node: ClusterNode): boolean =>
  dirsWithFault(view, 'full-disk', node).length > 0 || view.failedDirs(node.id).size > 0;

const disk: Search = (view, line) => {
  const hasOfflineReplica = (each: Partition) => each.replicas.some((id) => view.isOffline(each, id));
  const partitions = (partitionsIn(view, line) ?? usablePartitions(view)).filter(hasOfflineReplica);
  return [...inAuthor(hasBadDisk)(view, line), ...partitionSymptom(view, partitions)];
};

function offsetProblemsIn(view: StoredCluster, line: string): readonly OffsetProblem[] {
  const [group, names] = [groupIn(line), partitionsIn(view, line)?.map(partitionText)];
  return offsetProblems(view)
    .filter((each) => group === undefined || each.group === group)
    .filter((each) => names === undefined || names.includes(partitionText(each)));
}

const refusedByLeader = /Not_?Enough_?Replicas|min[._]isr|in-sync replicas/i;
const writes: Search = (view, line) => [
  ...(refusedByLeader.test(line) ? refusalSymptom(view, partitionsIn(view, line) ?? usablePartitions(view)) : []),
  ...inPartitions('deletion', 'no-leader')(view, line),
  ...(refusedByLeader.test(line) ? [] : inPartitions('no-writes')(view, line)),
];
const leader: Search = (view, line) => [
  ...inPartitions('deletion', 'no-leader')(view, line),
  ...[...new Set(partitionsIn(view, line)?.map((each) => each.leader))].flatMap((id) =>
    view.node(id) ? brokerSymptom(view, id) : [],
  ),
];

const aboutTransactions = /Producer ?I[Dd]|EndTxn|transactional (?:state|PID)|init_?[Tt]ransactions/;
const aboutGroups = /[Cc]oordinator|committed offset|Group|Processed a total/;

/** A timeout can come from the partition, the coordinator or the broker that the line names, or from the controller. */
const timeout: Search = (view, line) => {
  const named = partitionsIn(view, line);
  const unreachable = view
    .nodes()
    .filter(isBroker)
    .map(({ id }) => brokerSymptom(view, id));
  const noBootstrap = unreachable.every((each) => each.length > 0) ? unreachable.flat() : [];
  if (aboutTransactions.test(line) || aboutGroups.test(line))
    return [...coordinator(view, line), ...(named ? leader(view, line) : []), ...noBootstrap];
  if (named?.length) return (/Consumer|position|offsets|metadata/.test(line) ? leader : writes)(view, line);
  const leads = ({ broker: id }: Symptom) => usablePartitions(view).some((each) => each.leader === id);
  // A client asks each partition's leader for its offsets, and its error names none of them.
  if (/offsets by times|listOffsets/.test(line))
    return [...noBootstrap, ...inPartitions('no-leader')(view, line), ...unreachable.flat().filter(leads)];
  return [...broker(view, line), ...controllerSymptom(view), ...noBootstrap];
};

const replicasIn = (line: string): number => Number(/factor(?::| of) (\d+)/i.exec(line)?.[1]);

/** The symptoms of Kafka's own topics that need as many replicas as the line names, and more than there are brokers. */
function unplacedTopics(view: StoredCluster, line: string): readonly Symptom[] {
  if (replicasIn(line) <= view.nodes().filter(isBroker).length) return [];
  return impossibleTopics(view)
    .filter(({ replicationFactor }) => replicationFactor === replicasIn(line))
    .flatMap(({ topic }) => coordinatorSymptom(view, topic));
}

const placement: Search = (view, line) => [
  ...unplacedTopics(view, line).filter(({ topic }) => line.includes(topic!)),
  ...placementSymptom(view, replicasIn(line)),
];

/** What keeps a first replica out of the ISR. A replica that a move adds is not missing there yet. */
const preferredLeader: Search = (view, line) => {
  const partitions = partitionsIn(view, line) ?? usablePartitions(view);
  const behind = partitions.filter(({ replicas, isr }) => !isr.includes(replicas[0]!));
  const moving = behind.filter(({ replicas, addingReplicas }) => addingReplicas.includes(replicas[0]!));
  return [
    ...partitionSymptom(view, partitions, ['no-leader']),
    ...partitionSymptom(view, moving, ['waiting-move']),
    ...partitionSymptom(view, behind, ['small-isr']),
  ];
};

const searches = {
  'existing-topic': inPartitions('deletion'),
  writes,
  partition: (view, line) => partitionSymptom(view, partitionsIn(view, line) ?? []),
  placement,
  leader,
  isr: inPartitions('no-leader', 'small-isr'),
  'preferred-leader': preferredLeader,
  // A partition that is offline needs a leader before it can move.
  move: (view, line) =>
    inPartitions('waiting-move')(view, line).flatMap(({ partition }) =>
      partitionSymptom(view, [partition!], ['no-leader', 'waiting-move']),
    ),
  controller,
  'zookeeper-session': (view, line) => (view.controller.quorum.brokersUseKraft ? [] : controller(view, line)),
  disk,
  offsets: (view, line) => offsetSymptom(view, offsetProblemsIn(view, line)),
  coordinator,
  broker,
  timeout,
} satisfies Record<string, Search>;

/** The values of `finds` in errors.yaml and logs.yaml. */
export type Finder = keyof typeof searches | 'start' | 'size';

/** Says that the line's topic does not exist, and which setting keeps a client from creating it. */
function missingTopic(view: StoredCluster, line: string): readonly Phrase[] {
  const [name] = namesIn(view, line)[0] ?? [];
  const brokers = view.nodes().filter(isBroker);
  if (name === undefined || view.topic(name)) return [];
  const fact: Phrase = ['There is no topic {0}.', name];
  if (!brokers.some((each) => brokerSetting(view, each, 'auto.create.topics.enable')))
    return [fact, ['No client creates it automatically, because of {0}.', 'auto.create.topics.enable=false']];
  const replicas = Math.min(...brokers.map((each) => brokerSetting(view, each, 'default.replication.factor')));
  const reasons = placementSymptom(view, replicas).flatMap((each) => each.factsIn(view));
  const setting: Phrase = [
    'No client creates it automatically, because of {0}.',
    `default.replication.factor=${replicas}`,
  ];
  return reasons.length > 0 ? [fact, setting, ...reasons] : [fact];
}

/** What the cluster says about a line without a trial. */
export interface Finding {
  readonly symptom?: Symptom;
  readonly sentences: readonly Phrase[];
  /** It shows more. */
  readonly command: Phrase;
}

const errorLogCommand = (id: number): Phrase => suggested`kafka-lab log ${id} --level ERROR`;

function commandFor({ kind, subject, broker: id }: Symptom, finder: Finder): Phrase {
  if (kind === 'absent-node' && finder === 'disk') return errorLogCommand(id!);
  return subject ? explainCommand(subject) : 'kafka-lab status';
}

/** The failures of a start that log a certain line. */
export type StartFailures = readonly FailedStart['reason'][];

function failedStartFinding(view: StoredCluster, line: string, reasons?: StartFailures): Finding | undefined {
  const id = authorIdIn(line);
  const failures = [...failedStarts(view), lastStartIfFailed(view)].filter((each) => each !== undefined);
  const lastOfEachNode = new Map(failures.map((each) => [each.nodeId, each]));
  const failure = [...lastOfEachNode.values()]
    .filter(({ nodeId }) => id === undefined || nodeId === id)
    .findLast(({ reason }) => reasons?.includes(reason) ?? true);
  if (!failure) return undefined;
  const command = failure.nodeId < 0 ? 'kafka-lab status' : errorLogCommand(failure.nodeId);
  const [symptom] = absenceSymptom(view, failure.nodeId);
  return symptom
    ? { symptom, sentences: symptom.factsIn(view), command }
    : { sentences: [failedStartText(view, failure)], command };
}

const maxSizeLimits = 3;

/** The lowest limits of the topics, unless the producer's own limit has refused the record. */
function sizeLimitFinding(view: StoredCluster, line: string): Finding | undefined {
  const partitions = (partitionsIn(view, line) ?? usablePartitions(view)).filter((each) => hasActiveLeader(view, each));
  if (partitions.length === 0 || /max[._]request[._]size|buffer[._]memory/.test(line)) return undefined;
  const sentences = [...groupBy(partitions, (each) => maxMessageBytes(view, each))]
    .sort(([one], [other]) => one - other)
    .slice(0, maxSizeLimits)
    .map(
      ([limit, alike]): Phrase => [
        '{0} for topic {1}',
        `max.message.bytes=${limit}`,
        nameList([...new Set(alike.map(({ topic }) => topic))]),
      ],
    );
  return { sentences, command: 'kafka-lab explain max.message.bytes' };
}

/** Undefined if the cluster does not have the line's problem now. */
export function findingFor(
  view: StoredCluster,
  finder: Finder,
  wholeLine: string,
  startFailures?: StartFailures,
): Finding | undefined {
  const line = searchedPart(wholeLine);
  if (finder === 'start') return failedStartFinding(view, line, startFailures);
  if (finder === 'size') return sizeLimitFinding(view, line);
  const [symptom] = searches[finder](view, line);
  if (symptom) return { symptom, sentences: symptom.factsIn(view), command: commandFor(symptom, finder) };
  const [missingOffset] = finder === 'offsets' ? offsetProblemsIn(view, line) : [];
  if (missingOffset) return { sentences: missingOffset.sentences, command: explainCommand(missingOffset.group) };
  const missing = ['leader', 'timeout', 'writes'].includes(finder) ? missingTopic(view, line) : [];
  if (missing.length > 0)
    return { sentences: missing, command: suggested`kafka-topics --bootstrap-server ${suggestedServer(view)} --list` };
  return existingTopic(view, /Topic '([\w.-]+)' already exists/.exec(line)?.[1] ?? '');
}

/** kafka-topics prints its error twice. Unlike a broker, it logs the exception directly after the level. */
const fromTopicsTool = /topic ?command|ERROR org\.apache\./i;

/** A failure beside the `finding` that a line may be about. No trial shows that its repair ends the line's problem. */
export function otherSymptomFor(
  view: StoredCluster,
  wholeLine: string,
  finding: Finding | undefined,
): Symptom | undefined {
  const line = searchedPart(wholeLine);
  // The brokers log this error for Kafka's own topics too, without the topic's name.
  if (finding?.symptom?.kind === 'few-brokers')
    return fromTopicsTool.test(line) ? undefined : unplacedTopics(view, line)[0];
  const namesPartition = namesIn(view, line).some(([, number]) => number !== undefined);
  return namesPartition && !finding?.symptom?.partition ? searches.partition(view, line)[0] : undefined;
}
