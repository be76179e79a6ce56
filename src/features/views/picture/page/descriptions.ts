import { acksText } from '../../../../base/text/acksText';
import { countPhrase, fixedCommand, type Phrase } from '../../../../base/text/phrase';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import type { SceneBroker as Broker, Scene, ScenePartition, SceneRecord } from '../scene';
import { nameOf } from '../step';
import { recordText } from './captions';

/**
 * Whether the broker runs but has no session, because a link is cut. Its state is 'fenced' if it is still registered,
 * and 'gone' otherwise.
 */
export function isCutOff({ process, state }: Broker): boolean {
  return process === 'running' && (state === 'fenced' || state === 'gone');
}

/** The CSS class of a broker. 'joining': the process runs, but the cluster does not count it as alive. */
export function brokerStatus({ process, state }: Broker): Exclude<Broker['process'], 'running'> | 'alive' | 'joining' {
  if (process !== 'running') return process;
  return state === 'alive' ? 'alive' : 'joining';
}

/** The state of a node's process, in the words of `kafka-lab status`. */
export function processName({ process, hasExited }: Pick<Broker, 'process' | 'hasExited'>): Phrase {
  return [hasExited ? 'exited' : process];
}

function withExitHint(description: Phrase, id: number): Phrase {
  return ['{0} Its process ended itself with an error. Read why: {1}', description, fixedCommand`kafka-lab log ${id}`];
}

/** Describes a broker: its process, and its state in the cluster. */
export function describeBroker(broker: Broker): Phrase {
  const { id, address, state, sessionLeftMs, leaders, replicas } = broker;
  if (isCutOff(broker)) return ['{0} is running, but a cut link blocks its heartbeats', ['broker {0}', id]];
  const process = processName(broker);
  // A phrase is a sentence, followed by the values for its placeholders. A value in brackets is translated too.
  const notNoticed: Phrase = [
    'Broker {0} is {1}, but the cluster has not noticed yet. Clients get no answer from it.',
    id,
    process,
  ];
  const textByState: Readonly<Record<Broker['state'], Phrase>> = {
    alive: [
      'Broker {0} at {1} is alive. It leads {2} of the {3} partitions that it has.',
      id,
      address,
      leaders,
      replicas,
    ],
    // The broker sends no heartbeats, but still has its session. Null means that the session cannot expire now.
    silent:
      sessionLeftMs === null
        ? notNoticed
        : ['{0} Its session expires in {1} s.', notNoticed, Math.ceil(sessionLeftMs / 1000)],
    joining: ['Broker {0} has started. It registers and fetches the records that it missed.', id],
    fenced: ['Broker {0} is {1}. It is still registered, but it leads nothing.', id, process],
    gone: ['Broker {0} is {1}. Its records are on its disk, where clients cannot read them.', id, process],
  };
  return broker.hasExited ? withExitHint(textByState[state], id) : textByState[state];
}

/** Describes a replica: its role, and the end of its log. */
export function describeReplica(partition: ScenePartition, broker: Broker, isStale: boolean): Phrase {
  const { topic, logs } = partition;
  const name = `${topic}-${partition.partition}`;
  const log = logs.find((each) => each.broker === broker.id);
  const roles: Readonly<Record<ReplicaRole, Phrase>> = {
    leader: ['Broker {0} leads {1}. Producers write here, and the followers copy from it.', broker.id, name],
    'in-sync': ['A follower of {0} in the ISR. It can become the leader without losing committed records.', name],
    eligible: [
      'An eligible leader replica of {0}. It left the ISR, but it has every record up to the high watermark.',
      name,
    ],
    out: ['A follower of {0} outside the ISR. If it became the leader, acknowledged records could be lost.', name],
  };
  const lag = partition.lags.find((each) => each.broker === broker.id);
  const plainRole: Phrase = isStale
    ? ['Broker {0} has not heard of the election, so it still acts as the leader of {1}.', broker.id, name]
    : roles[replicaRole(partition, broker.id)];
  let role: Phrase = lag
    ? ['{0} It lacks {1} of the leader.', plainRole, countPhrase(lag.records, 'record')]
    : plainRole;
  if (!log) return role;
  if (lag?.differsFrom !== undefined && lag.differsFrom < log.endOffset)
    role = [
      "{0} From offset {1} on, its records are not the leader's, even if they look the same.",
      role,
      lag.differsFrom,
    ];
  return [
    '{0} Its log ends at offset {1}. The high watermark that it knows is {2}.',
    role,
    log.endOffset,
    log.highWatermark,
  ];
}

export function describePartition({
  topic,
  partition,
  leader,
  isr,
  replicas,
  minIsr,
  ...health
}: ScenePartition): Phrase {
  const name = `${topic}-${partition}`;
  let state: Phrase;
  if (!health.offline) {
    state = [
      'Broker {1} leads {0}. {2} of {3} replicas are in the ISR.',
      name,
      leader ?? ['none'],
      isr.length,
      replicas.length,
    ];
    if (isr.length < health.requiredIsr)
      state = ['{0} That is fewer than min.insync.replicas ({1}), so writes with acks=all are refused.', state, minIsr];
  } else state = describeOffline(name, leader);
  return health.lostRecords > 0 ? ['{0} Acknowledged records lost: {1}.', state, health.lostRecords] : state;
}

/** The text for each `fate`, which says what has happened to a record. */
const statusTexts: Readonly<Record<SceneRecord['fate'], Phrase>> = {
  committed: ['It is committed, so consumers can read it.'],
  waiting: ['It is not committed yet, so consumers do not see it.'],
  'never acknowledged': ['It is gone. Its producer got no acknowledgement.'],
  lost: ['It is LOST, although its producer got an acknowledgement.'],
  deleted: ['It was deleted by retention, or by kafka-delete-records.'],
  compacted: ['It is gone, because a later record has the same key.'],
  aborted: ['Its transaction was aborted.'],
};

/** What has happened to a record, in the words of `kafka-lab ledger`. */
export function fateName({ fate }: SceneRecord): Phrase {
  return [fate === 'never acknowledged' ? 'gone' : fate];
}

/** Describes a record: whether it is committed, acknowledged or lost. */
export function describeRecord(record: SceneRecord): Phrase {
  const { offset, key, value, fate, heldBy, acknowledged } = record;
  const name = (key ?? value) === null ? String(offset) : `${offset} "${recordText(record)}"`;
  const state: Phrase = [
    acknowledged ? 'Record {0}, acknowledged: {1}' : 'Record {0}, not acknowledged: {1}',
    name,
    statusTexts[fate],
  ];
  return heldBy.length > 0 ? ['{0} It is on {1}.', state, brokersPhrase(heldBy)] : state;
}

export function copiesPhrase({ heldBy }: SceneRecord): Phrase {
  return heldBy.length === 1 ? ['1 copy'] : ['{0} copies', heldBy.length];
}

/** A sentence below a partition. */
export interface PartitionNote {
  readonly level: 'lost' | 'bad' | 'warning';
  readonly text: Phrase;
  readonly lost?: readonly SceneRecord[];
}

/** What a reader must know about a partition: lost records and their cause, refused writes, and single copies. */
export function partitionNotes(partition: ScenePartition): readonly PartitionNote[] {
  const { records, lostRecords, offline, leader, isr, minIsr, requiredIsr, replicas } = partition;
  const notes: PartitionNote[] = [];
  if (lostRecords > 0) {
    const lost = records.filter(({ fate }) => fate === 'lost');
    notes.push({ level: 'lost', lost, text: describeLoss(lost, offline) });
  }
  if (offline) notes.push({ level: 'bad', text: describeOffline(nameOf(partition), leader) });
  else if (isr.length < requiredIsr)
    notes.push({
      level: 'bad',
      text: ['The ISR is smaller than min.insync.replicas ({0}), so writes with acks=all are refused.', minIsr],
    });
  const single = records.filter(
    ({ fate, heldBy, acknowledged }) =>
      acknowledged && heldBy.length === 1 && (fate === 'committed' || fate === 'waiting'),
  );
  if (single.length > 0 && replicas.length > 1) {
    const holders = brokersPhrase([...new Set(single.flatMap(({ heldBy }) => heldBy))]);
    notes.push({
      level: 'warning',
      text: ['Acknowledged, but on only one replica: {0} on {1}.', countPhrase(single.length, 'record'), holders],
    });
  }
  return notes;
}

function describeLoss(lost: readonly SceneRecord[], isOffline: boolean): Phrase {
  const distinct = (texts: readonly string[]) => [...new Set(texts)].join(', ');
  const acks = distinct(lost.map((record) => `acks=${acksText(record.acks)}`));
  const loss: Phrase = [
    isOffline
      ? 'Acknowledged{0}, but missing on every possible leader.'
      : 'Acknowledged{0}, but missing on the leader.',
    acks && ` (${acks})`,
  ];
  const causes = distinct(lost.flatMap(({ lostBy }) => lostBy ?? []));
  return causes === '' ? ['{0} Find the cause with kafka-lab ledger.', loss] : ['{0} Cause: {1}.', loss, causes];
}

function describeOffline(name: string, leader: number | null): Phrase {
  return leader === null
    ? ['{0} is offline: no replica can lead it. Clients can neither write nor read.', name]
    : ['{0} is offline: its leader {1} is gone. Clients can neither write nor read.', name, leader];
}

type ReplicaRole = 'leader' | 'in-sync' | 'eligible' | 'out';

/** The role of a broker's replica. It is also the name of a CSS class. */
export function replicaRole({ leader, isr, elr }: ScenePartition, id: number): ReplicaRole {
  if (leader === id) return 'leader';
  if (isr.includes(id)) return 'in-sync';
  return elr.includes(id) ? 'eligible' : 'out';
}

/** How far a group is behind. The cluster knows only what the group has committed, not what it has read. */
export function describeGroupLag(
  { lag, offsets, hasUnknownLag }: Scene['groups'][number],
  partitions: readonly ScenePartition[],
): Phrase {
  if (offsets.length === 0) return ['no committed offset'];
  const lacksOffset = ({ topic, partition, logs }: ScenePartition) =>
    logs.some(({ startOffset, endOffset }) => endOffset > startOffset) &&
    offsets.some((each) => each.topic === topic) &&
    !offsets.some((each) => each.topic === topic && each.partition === partition);
  const known: Phrase = hasUnknownLag && lag === 0 ? ['lag unknown'] : ['lag {0}', lag];
  const count = partitions.filter(lacksOffset).length;
  return count === 0 ? known : ['{0}, no committed offset in {1}', known, countPhrase(count, 'partition')];
}

export function describeController(node: Scene['controllers'][number], isActive: boolean): Phrase {
  const { id, process, votes, hasExited } = node;
  if (isActive)
    return ['Controller {0} is active. It decides who leads each partition and writes it into the metadata log.', id];
  if (process !== 'running') {
    const state: Phrase = ['Controller {0} is {1}.', id, processName(node)];
    return hasExited ? withExitHint(state, id) : state;
  }
  return votes
    ? ['Controller {0} is a voter. It copies the metadata log.', id]
    : ['Controller {0} is an observer. It copies the metadata log.', id];
}
