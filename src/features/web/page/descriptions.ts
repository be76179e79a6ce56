import type { Phrase } from '../../../base/text/phrase';
import { brokersPhrase } from '../../../sim/story/basicEvents';
import type { Scene, ScenePartition, SceneRecord } from '../scene';

type Broker = Scene['brokers'][number];

/**
 * Whether the broker runs but has no session, because a link is cut. Its state is 'fenced' if it is still registered,
 * and 'gone' otherwise.
 */
export function isCutOff({ process, state }: Broker): boolean {
  return process === 'running' && (state === 'fenced' || state === 'gone');
}

/** The state of a node's process, in the words of `kafka-lab status`. */
export function processName({ process, hasExited }: Pick<Broker, 'process' | 'hasExited'>): Phrase {
  return [hasExited ? 'exited' : process];
}

function withExitHint(description: Phrase, id: number): Phrase {
  return ['{0} Its process ended itself with an error. Read why: kafka-lab log {1}', description, id];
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
export function describeReplica(partition: ScenePartition, broker: Broker): Phrase {
  const { topic, logs } = partition;
  const name = `${topic}-${partition.partition}`;
  const log = logs.find((each) => each.broker === broker.id);
  const roles: Readonly<Record<ReplicaRole, Phrase>> = {
    leader: ['Broker {0} leads {1}. Producers write here, and the followers copy from it.', broker.id, name],
    'in-sync': ['An in-sync follower of {0}. It can become the leader without losing committed records.', name],
    eligible: [
      'An eligible leader replica of {0}. It left the ISR, but it has every record up to the high watermark.',
      name,
    ],
    out: ['An out-of-sync follower of {0}. If it became the leader, acknowledged records could be lost.', name],
  };
  const role = roles[replicaRole(partition, broker.id)];
  if (!log) return role;
  return [
    '{0} Its log ends at offset {1}. The high watermark that it knows is {2}.',
    role,
    log.endOffset,
    log.highWatermark,
  ];
}

/** Describes a partition: its leader and its problems. */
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
      'Broker {1} leads {0}. {2} of {3} replicas are in sync.',
      name,
      leader ?? ['none'],
      isr.length,
      replicas.length,
    ];
    if (isr.length < minIsr)
      state = ['{0} That is fewer than min.insync.replicas ({1}), so writes with acks=all are refused.', state, minIsr];
  } else if (leader === null)
    state = ['{0} is offline: no replica can lead it. Clients can neither write nor read.', name];
  else state = ['{0} is offline: its leader {1} is gone. Clients can neither write nor read.', name, leader];
  return health.lostRecords > 0 ? ['{0} Acknowledged records lost: {1}.', state, health.lostRecords] : state;
}

/** The text for each `fate`, which says what has happened to a record. */
const statusTexts: Readonly<Record<SceneRecord['fate'], Phrase>> = {
  committed: ['It is on all in-sync replicas, so consumers can read it.'],
  waiting: ['It is not yet on all in-sync replicas, so consumers do not see it.'],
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
export function describeRecord({ offset, value, fate, heldBy, acknowledged }: SceneRecord): Phrase {
  const name = value === null ? String(offset) : `${offset} "${value}"`;
  const state: Phrase = [
    acknowledged ? 'Record {0}, acknowledged: {1}' : 'Record {0}, not acknowledged: {1}',
    name,
    statusTexts[fate],
  ];
  return heldBy.length > 0 ? ['{0} It is on {1}.', state, brokersPhrase(heldBy)] : state;
}

type ReplicaRole = 'leader' | 'in-sync' | 'eligible' | 'out';

/** The role of a broker's replica. It is also the name of a CSS class. */
export function replicaRole({ leader, isr, elr }: ScenePartition, id: number): ReplicaRole {
  if (leader === id) return 'leader';
  if (isr.includes(id)) return 'in-sync';
  return elr.includes(id) ? 'eligible' : 'out';
}

/** Describes a KRaft controller. */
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

/** A short statement about the cluster's health. `level` is also the name of a CSS class. */
export interface Finding {
  readonly level: 'good' | 'warning' | 'bad';
  readonly text: Phrase;
}

/** The cluster's problems, or the statement that it has none. */
export function healthOf(scene: Scene): readonly Finding[] {
  const { problems, lostRecords, brokers, controller, controllers, staleLeaders = [] } = scene;
  const { offline, underMinIsr, underReplicated } = problems;
  const findings: Finding[] = [];
  const add = (level: Finding['level'], text: Phrase) => findings.push({ level, text });
  const idList = (nodes: readonly { readonly id: number }[]) => nodes.map(({ id }) => id).join(', ');

  const lostBrokers = brokers.filter(({ state }) => state !== 'alive');
  if (lostBrokers.length > 0) add('warning', ['broker {0} unavailable', idList(lostBrokers)]);
  const lostControllers = controllers.filter(
    ({ id, process }) => process !== 'running' && !lostBrokers.some((broker) => broker.id === id),
  );
  if (lostControllers.length > 0) add('warning', ['controller {0} unavailable', idList(lostControllers)]);
  if (!controller.available) add('bad', ['no controller']);
  if (offline > 0) add('bad', ['{0} offline', offline]);
  // A stale leader still acts as the leader, although another broker was elected.
  const withTwoLeaders = [...new Set(staleLeaders.map(({ topic, partition }) => `${topic}-${partition}`))];
  if (withTwoLeaders.length > 0) add('bad', ['two leaders of {0}', withTwoLeaders.slice(0, 3).join(', ')]);
  if (lostRecords > 0) add('bad', ['{0} lost', lostRecords]);
  // The count `underMinIsr` includes the offline partitions.
  if (underMinIsr > offline) add('bad', ['{0} under min ISR', underMinIsr - offline]);
  if (underReplicated > 0) add('warning', ['{0} under-replicated', underReplicated]);
  return findings.length > 0 ? findings : [{ level: 'good', text: ['all is well'] }];
}
