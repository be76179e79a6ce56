import type { Phrase } from '../../../../base/text/phrase';
import type { Scene, SceneBroker, ScenePartition } from '../scene';
import { nameOf } from '../step';
import { brokerStatus, describeReplica, replicaRole } from './descriptions';
import type { PartitionProps } from './log';
import { type Shown, withLastEvent } from './story';

/** The band around the ISR is red if the partition refuses writes with acks=all. */
export function bandClass({ isr, requiredIsr, offline }: ScenePartition): string {
  return offline || isr.length < requiredIsr ? 'band small' : 'band';
}

/** The brokers that still act as the partition's leader, although they have lost that role. */
export function staleLeadersOf({ staleLeaders = [] }: Scene, partition: ScenePartition): readonly number[] {
  const ids = staleLeaders.filter((each) => nameOf(each) === nameOf(partition)).map(({ broker }) => broker);
  return partition.replicas.filter((id) => ids.includes(id) && id !== partition.leader);
}

const roleLabels = {
  leader: 'leader',
  'in-sync': 'follower',
  eligible: 'not in ISR, may lead',
  out: 'not in ISR',
} as const;

/** What a lane and its small form have in common: the role, the state of the broker, and the step that happens. */
export function replicaOf(
  { partition, shown, isQuestionOpen, hidesStaleLeaders }: PartitionProps,
  broker: SceneBroker,
) {
  const name = nameOf(partition);
  const trueRole = replicaRole(partition, broker.id);
  const role = isQuestionOpen && trueRole === 'eligible' ? 'out' : trueRole;
  const step = shown.beat.find((each) => each.partition === name && each.broker === broker.id);
  const isStale = !hidesStaleLeaders && staleLeadersOf(shown.scene, partition).includes(broker.id);
  let label: Phrase = [roleLabels[role]];
  // Without a leader, no replica follows.
  if (role === 'in-sync' && partition.leader === null) label = ['in ISR'];
  if (isStale) label = ['★ still leads'];
  const hint = withLastEvent(describeReplica(partition, broker, isStale), shown, ({ subject }) => subject === name);
  // A state is never a class, because it could have the name of an element, such as the step 'watermark'.
  const state = {
    'data-replica': `${name}@${broker.id}`,
    'data-role': role,
    'data-leads': role === 'leader' || isStale,
    'data-status': brokerStatus(broker),
    'data-step': step?.kind,
  };
  return { label, hint, state, isStale };
}

export function brokersOf({ scene }: Shown, ids: readonly number[]): readonly SceneBroker[] {
  return ids.map((id) => scene.brokers.find((broker) => broker.id === id) ?? unknownBroker(id));
}

/** A replica can stay assigned to a broker that the cluster no longer knows. */
function unknownBroker(id: number): SceneBroker {
  return {
    id,
    address: '',
    rack: null,
    process: 'stopped',
    state: 'gone',
    sessionLeftMs: null,
    leaders: 0,
    preferred: 0,
    inSync: 0,
    replicas: 0,
  };
}
