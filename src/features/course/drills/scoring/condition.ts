import { parseSetting } from '../../../../base/profiles/settingValues';
import { configuredRate, throttleRate } from '../../../../sim/log/replicationThrottle';
import { type ClusterNode, type Partition, type Topic, targetReplicas } from '../../../../sim/model/cluster';
import { brokerConfigText } from '../../../../sim/model/effectiveConfig';
import { type Fault, parseFault } from '../../../../sim/model/faults';
import { hasProcess, isBroker, isController, isHeartbeating } from '../../../../sim/model/liveness';
import { LogConfig } from '../../../../sim/model/logConfig';
import { allDirsOf } from '../../../../sim/model/logDirs';
import type { ClusterView } from '../../../../sim/model/turn';
import { Reachability } from '../../../../sim/story/reachability';
import { newTopic } from '../../../common/harm/protections';
import { type Reading, Readings, type SafeguardName, weakestOf } from './safeguards';

/** A broken part on which the cluster still depends. */
export type Defect =
  | { readonly part: 'disk' | 'address'; readonly node: number }
  | { readonly part: 'link'; readonly node: number; readonly other: number | string };

/** How well a cluster is prepared for a failure. */
export interface Condition {
  readonly readings: Readings;
  readonly topicIds: ReadonlyMap<string, string>;
  readonly defects: readonly Defect[];
  /** The running brokers without replicas that still have a broken part. */
  readonly idleFaultyBrokers: readonly number[];
  /** The brokers with a rate for throttled replication, whether or not a topic lists throttled replicas. */
  readonly brokersWithRate: readonly number[];
  readonly usedBrokers: ReadonlySet<number>;
}

/** The safeguards that only nodes have. */
const nodeSettings = [
  'offsets.retention.minutes',
  'socket.request.max.bytes',
  'replica.lag.time.max.ms',
  'broker.session.timeout.ms',
  'zookeeper.session.timeout.ms',
  'controlled.shutdown.enable',
  'default.replication.factor',
  'offsets.topic.replication.factor',
  'transaction.state.log.replication.factor',
  'transaction.state.log.min.isr',
] as const;
const logLimits = [
  'segment.bytes',
  'message.timestamp.before.max.ms',
  'message.timestamp.after.max.ms',
  'message.timestamp.difference.max.ms',
] as const;
const elrFeature = 'eligible.leader.replicas.version';
const quotas = ['producer_byte_rate', 'consumer_byte_rate'] as const;

/** Reads the condition of a cluster. A broker without a process and without replicas is no part of it. */
export function conditionOf(view: ClusterView): Condition {
  const topics = view.topics().filter(({ deleting }) => !deleting);
  const usedBrokers = new Set(topics.flatMap((topic) => view.partitions(topic).flatMap(({ replicas }) => replicas)));
  const nodes = view.nodes().filter((node) => hasProcess(node) || isController(node) || usedBrokers.has(node.id));
  const defects = defectsOf(view, usedBrokers);
  const idleBrokers = nodes.filter((node) => isBroker(node) && !usedBrokers.has(node.id)).map(({ id }) => id);
  return {
    readings: new Readings([
      ...topics.flatMap((topic) => topicReadings(view, topic, nodes)),
      ...nodes.flatMap((node) => nodeReadings(view, node)),
      readingOf('controllers', runningVoterCount(view)),
      readingOf(elrFeature, view.features().get(elrFeature) ?? 0),
      ...quotas.map((name) =>
        readingOf(name, Math.min(...view.clientQuotas().flatMap(({ values }) => values[name] ?? []))),
      ),
    ]),
    topicIds: new Map(topics.map(({ name, topicId }) => [name, topicId])),
    defects,
    idleFaultyBrokers: idleBrokers.filter(
      (id) => defectsOf(view, new Set([...usedBrokers, id])).length > defects.length,
    ),
    brokersWithRate: [...usedBrokers].filter((id) => hasThrottleRate(view, id)).sort((one, other) => one - other),
    usedBrokers,
  };
}

function hasThrottleRate(view: ClusterView, broker: number): boolean {
  return (configuredRate(view, broker, 'leader') ?? configuredRate(view, broker, 'follower')) !== undefined;
}

function readingOf(name: SafeguardName, value: number, text = String(value)): Reading {
  return { name, value, text };
}

function settingReading(name: SafeguardName, text = ''): Reading {
  if (text === '') return readingOf(name, 0, text);
  const value = name.endsWith('.enable') ? parseSetting.boolean(text) : parseSetting.number(text);
  // A long may have more digits than a number keeps.
  return readingOf(name, Number(value), Number(value) > Number.MAX_SAFE_INTEGER ? text.trim() : String(value));
}

function nodeReadings(view: ClusterView, node: ClusterNode): readonly Reading[] {
  const own = nodeSettings.map((name) => settingReading(name, brokerConfigText(view, node, name)));
  return [...topicSettingsOn(view, newTopic, node), ...own]
    .filter(({ text }) => text !== '')
    .map((reading) => ({ ...reading, id: node.id }));
}

/** Any node can become the leader or the controller, so a topic's setting is as strong as on its weakest node. */
function topicReadings(view: ClusterView, topic: Topic, nodes: readonly ClusterNode[]): readonly Reading[] {
  const onNodes = nodes.flatMap((node) => topicSettingsOn(view, topic.name, node));
  const names = new Set(onNodes.map(({ name }) => name));
  return [
    ...view.partitions(topic).flatMap((partition) => partitionReadings(view, partition)),
    ...[...names].map((name) => weakestOf(onNodes.filter((each) => each.name === name))!),
  ].map((reading) => ({ ...reading, topic: topic.name }));
}

function topicSettingsOn(view: ClusterView, topic: string, node: ClusterNode): readonly Reading[] {
  const setting = (name: SafeguardName, brokerName: string = name) =>
    settingReading(name, view.configs('topic', topic).get(name) ?? brokerConfigText(view, node, brokerName));
  const unclean = setting('unclean.leader.election.enable');
  if (!isBroker(node)) return [unclean];
  const log = new LogConfig(view, topic, node.id);
  const limit = (name: 'retention.ms' | 'retention.bytes') =>
    log.hasDeletePolicy && log.number(name) >= 0
      ? readingOf(name, log.number(name))
      : readingOf(name, Number.POSITIVE_INFINITY, '-1');
  return [
    setting('min.insync.replicas'),
    unclean,
    limit('retention.ms'),
    limit('retention.bytes'),
    readingOf('deletion of old segments', Number(log.hasDeletePolicy), log.value('cleanup.policy').join()),
    readingOf('compaction', Number(log.isCompacted), log.value('cleanup.policy').join()),
    setting('max.message.bytes', 'message.max.bytes'),
    ...logLimits.map((name) => settingReading(name, log.text(name))),
  ];
}

function partitionReadings(view: ClusterView, partition: Partition): readonly Reading[] {
  const replicas = targetReplicas(partition);
  const isInSync = (id: number) => partition.isr.includes(id) && view.node(id)?.process === 'running';
  const rates = replicas.flatMap((id) =>
    (['leader', 'follower'] as const).map(
      (side) => throttleRate(view, partition, id, side) ?? Number.POSITIVE_INFINITY,
    ),
  );
  return [
    readingOf('replicas', replicas.length),
    readingOf('racks', new Set(replicas.map((id) => view.node(id)?.rack).filter(Boolean)).size),
    readingOf('replicas out of sync', replicas.filter((id) => !isInSync(id)).length),
    readingOf('throttle', Math.min(...rates)),
  ].map((reading) => ({ ...reading, id: partition.partition }));
}

function runningVoterCount(view: ClusterView): number {
  const voters = view.quorumVoters();
  const isVoter = (node: ClusterNode) => voters?.some(({ id }) => id === node.id) ?? isController(node);
  return view.nodes().filter((node) => isVoter(node) && node.process === 'running').length;
}

function defectsOf(view: ClusterView, usedBrokers: ReadonlySet<number>): readonly Defect[] {
  const reachability = new Reachability(view);
  const misaddressed = view
    .nodes()
    .filter((node) => usedBrokers.has(node.id) && isHeartbeating(node) && reachability.wrongAddress('here', node));
  return [
    ...view.faults().flatMap((fault) => defectOf(view, parseFault(fault), usedBrokers) ?? []),
    ...misaddressed.map(({ id }): Defect => ({ part: 'address', node: id })),
  ];
}

/** Undefined if the fault has no lasting effect, or if the cluster does not use the broken part. */
function defectOf(view: ClusterView, fault: Fault, usedBrokers: ReadonlySet<number>): Defect | undefined {
  if (fault.kind === 'cut' || fault.kind === 'delay') {
    const isUsed = (end: number | string) => {
      if (typeof end === 'string' || usedBrokers.has(end) || end === view.activeController().id) return true;
      return view.nodes().some((node) => node.id === end && isController(node));
    };
    const { node, other } = fault;
    return isUsed(node) && isUsed(other) ? { part: 'link', node, other } : undefined;
  }
  if (!('broker' in fault) || !usedBrokers.has(fault.broker) || fault.kind === 'pending-shutdown') return undefined;
  const broker = view.node(fault.broker);
  if ('dir' in fault && !(broker && allDirsOf(broker).includes(fault.dir))) return undefined;
  return { part: fault.kind === 'wrong-address' ? 'address' : 'disk', node: fault.broker };
}
