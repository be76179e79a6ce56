import type { ClusterPlan } from '../../model/clusterPlan';
import type { PlainRecord } from '../../model/records';
import type { Turn } from '../../model/turn';
import { filled, firstBrokerPort, initialConfigs, nodeUp, plannedPlaces, upSinceMs } from '../newNodes';
import { zxidOf } from './zxids';

/** The first broker becomes controller before the others start, unless the plan names another one. */
export function* zooKeeperBirth(turn: Turn, plan: ClusterPlan): Iterable<PlainRecord> {
  const sinceMs = upSinceMs(plan);
  const brokers = plannedPlaces(plan, firstBrokerPort);
  for (const [index, broker] of brokers.entries()) {
    const lines = plan.plannedBrokers?.[index]?.properties ?? turn.profile.serverProperties;
    const properties = filled({ ...lines, ...plan.brokerConfigs }, broker, '');
    yield* nodeUp(broker, 'broker', properties, sinceMs);
    yield { type: 'RegisterBrokerRecord', brokerId: broker.id, brokerEpoch: zxidOf(turn.nextOffset()), fenced: false };
    if (broker.id === (plan.control?.activeId ?? brokers[0]!.id))
      yield { type: 'ControllerChangeRecord', controllerId: broker.id, epoch: 1, sinceMs };
  }
  yield* initialConfigs(turn, plan);
}
