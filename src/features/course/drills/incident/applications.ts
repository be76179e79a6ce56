import { toBytes, toText } from '../../../../base/bytes';
import { throwableText } from '../../../../base/jvm/exception';
import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import { logLine } from '../../../../base/text/logLine';
import type { Phrase } from '../../../../base/text/phrase';
import { atOnce } from '../../../../base/waiting';
import { ConsumerClient } from '../../../../kafka/clients/consumer/consumerClient';
import { ConsumerFailure } from '../../../../kafka/clients/consumer/consumerFailure';
import type { DeliveryException } from '../../../../kafka/clients/producer/delivery';
import { ProducerClient } from '../../../../kafka/clients/producer/producerClient';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { commandEnvironment } from '../../../common/command/toolRuns/commandEnvironment';
import { overviewPartitions } from '../../../common/findings/partitions';
import type { Settings } from '../format/drill';
import { drillGroups } from '../format/drillGroups';

/** A producer or a consumer that works while the time of a drill passes. A consumer's name is its group's id. */
export interface Application {
  readonly name: string;
  readonly role: 'producer' | 'consumer';
  readonly topic: string;
  readonly settings: Settings;
  /** The result of its last round, unless the user has stopped it. */
  state: 'working' | 'failing' | 'stopped';
  /** The last lines of its log. */
  log: readonly string[];
  /** The number of records that a producer has tried to write. */
  sentCount: number;
  /** The values of the records that a producer got an acknowledgement for, or that a consumer has read. */
  readonly values: string[];
  /** For each partition, the highest offset that a consumer has committed. */
  committedOffsets?: Readonly<Record<number, number>>;
  /** The number of records that a consumer has read again, although it had committed them. */
  repeatedCount?: number;
}

/** The word that `drill apps` shows for each state. */
export const statePhrases: Readonly<Record<Application['state'], Phrase>> = {
  working: ['works'],
  failing: ['fails'],
  stopped: ['stopped'],
};

/** Clients give up quickly, because their waiting moves the clock. They try again in the next round. */
const producerTimeouts: Settings = {
  'linger.ms': '0',
  'max.block.ms': '2000',
  'request.timeout.ms': '2000',
  'delivery.timeout.ms': '2000',
  retries: '0',
  'enable.idempotence': 'false',
};
const pollMs = 100;
const maxLogLines = 30;

/** An application before its first round. `own` has the settings that differ from the defaults. */
export function newApplication(name: string, role: Application['role'], topic: string, own: Settings): Application {
  const defaults = role === 'producer' ? { acks: 'all' } : { 'group.id': name, 'auto.offset.reset': 'earliest' };
  const settings = { ...defaults, ...own } as Settings;
  return { name, role, topic, settings, state: 'working', log: [], sentCount: 0, values: [] };
}

/** One round of work: a producer writes a record to each partition, and a consumer reads and commits all new ones. */
export function work(session: ClusterSession, application: Application): void {
  if (application.state === 'stopped') return;
  const lines = new Map<string, string>();
  // Retries repeat a line with other numbers.
  const add = (line: string) => lines.set(line.replaceAll(/\d{2,}/g, ''), line);
  const report: Report = (level, text) => add(logLine(session.currentTimeMs, level, text, application.name));
  const environment = commandEnvironment(session, [application.name], add);
  const partitionCount = session.read((view) => {
    const topic = view.topic(application.topic);
    return topic ? view.partitionCount(topic) : 0;
  });
  const round = { session, environment, application, report, partitionCount };
  if (partitionCount === 0) report('ERROR', `The topic ${application.topic} does not exist`);
  const hasWorked = partitionCount > 0 && (application.role === 'producer' ? produce(round) : consume(round));
  if (hasWorked && application.state === 'failing') report('INFO', 'Working again');
  application.state = hasWorked ? 'working' : 'failing';
  application.log = [...application.log, ...lines.values()].slice(-maxLogLines);
}

type Report = (level: 'INFO' | 'WARN' | 'ERROR', text: string) => void;

interface Round {
  readonly session: ClusterSession;
  readonly environment: ReturnType<typeof commandEnvironment>;
  readonly application: Application;
  readonly report: Report;
  readonly partitionCount: number;
}

function propertiesOf({ name, settings }: Application, defaults: Settings = {}): Map<string, string> {
  return new Map(Object.entries({ 'client.id': name, ...defaults, ...settings }));
}

function produce({ environment, application, report, partitionCount }: Round): boolean {
  const { topic } = application;
  const created = ProducerClient.create(environment, propertiesOf(application, producerTimeouts));
  if (!created.ok) {
    report('ERROR', throwableText(created.error));
    return false;
  }
  let acknowledgedCount = 0;
  for (let partition = 0; partition < partitionCount; partition++) {
    application.sentCount++;
    const value = `${application.name}-${application.sentCount}`;
    const onCompletion = (thrown?: DeliveryException) => {
      if (thrown) return report('ERROR', `Cannot write to ${topic}-${partition}: ${throwableText(thrown)}`);
      acknowledgedCount++;
      application.values.push(value);
    };
    const thrown = atOnce(created.value.send({ topic, partition, key: null, value: toBytes(value) }, onCompletion));
    if (thrown) onCompletion(thrown);
  }
  atOnce(created.value.flush());
  return acknowledgedCount === partitionCount;
}

function consume(round: Round): boolean {
  const { session, application, report, partitionCount } = round;
  const partitions = Array.from({ length: partitionCount }, (_, partition) => partition);
  const failedCount = partitions.filter((partition) => !consumePartition(round, partition)).length;
  // A poll of a partition without a leader returns nothing, and reports no error.
  const offline = session.read((view) => withoutLeader(view, application.topic));
  for (const { topic, partition } of offline) report('WARN', `Cannot read ${topic}-${partition}: it has no leader`);
  if (failedCount > 0 || offline.length > 0) return false;
  const group = session.read(drillGroups).find(({ group: id }) => id === application.name);
  if (!group || group.coordinator === null) {
    report('ERROR', `Cannot get the offsets of the group ${application.name}: no coordinator answers`);
    return false;
  }
  const stuck = group.offsets.filter(({ topic, lag }) => topic === application.topic && lag > 0);
  for (const { topic, partition, offset } of stuck)
    report('WARN', `No progress in ${topic}-${partition} at offset ${offset}`);
  return stuck.length === 0;
}

function withoutLeader(view: StoredCluster, topic: string): readonly TopicPartition[] {
  // The overview is slow, because it counts the lost records of all topics.
  if (!view.hasPartitionWithoutLeader()) return [];
  const { partitions } = overviewPartitions(view, { hasTopic: (name) => name === topic });
  return partitions.filter(({ leader }) => leader === null);
}

/** The consumer assigns the partition to itself. A member of a group would need a rebalance in each round. */
function consumePartition({ environment, application, report }: Round, partition: number): boolean {
  const { topic } = application;
  const subscription = { kind: 'partition', topic, partition, offset: 'committed' } as const;
  const created = ConsumerClient.create(environment, propertiesOf(application), subscription);
  if (!created.ok) {
    report('ERROR', throwableText(created.error));
    return false;
  }
  const consumer = created.value;
  const values: string[] = [];
  const offsets: number[] = [];
  try {
    for (let record = atOnce(consumer.poll(pollMs)); record; record = atOnce(consumer.poll(pollMs))) {
      values.push(record.value ? toText(record.value) : '');
      offsets.push(record.offset);
    }
  } catch (error) {
    if (!(error instanceof ConsumerFailure)) throw error;
    report('ERROR', `Cannot read ${topic}-${partition}: ${throwableText(error.thrown)}`);
    return false;
  }
  // A commit that times out can still reach the log. The consumer has read these records, so it has not skipped them.
  const known = new Set(application.values);
  application.values.push(...values.filter((value) => !known.has(value)));
  const committed = application.committedOffsets?.[partition] ?? 0;
  const repeats = values.filter((value, index) => known.has(value) && offsets[index]! < committed);
  application.repeatedCount = (application.repeatedCount ?? 0) + repeats.length;
  const isCommitted = atOnce(consumer.commitSync()) === 'committed';
  const next = Math.max(committed, (offsets.at(-1) ?? -1) + 1);
  if (isCommitted) application.committedOffsets = { ...application.committedOffsets, [partition]: next };
  if (!isCommitted) report('ERROR', `Cannot commit the offset of ${topic}-${partition}`);
  return isCommitted;
}
