import type { Address } from '../../../../base/protocol/network';
import { partitionText, type TopicPartition } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import { controllerSetting } from '../../../../sim/model/effectiveConfig';
import { isOpenToClients } from '../../../../sim/model/linkedNodes';
import { isBroker, servingBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import { suggestedAddress } from '../../../common/command/hints/suggestedServer';

/** A wait of this length (ms) is worth a repair, even if it ends by itself. */
export const longWaitMs = 60_000;

/** A fix that ends an outage must be faster than waiting by this time, ms. */
export const noticeableMs = 1000;

/** Says which reassignment keeps the controller from electing any preferred leader by itself. */
export function rebalanceBlockers(view: ClusterView): readonly Phrase[] {
  if (!view.profile.reassignmentStopsRebalance || !controllerSetting(view, 'auto.leader.rebalance.enable')) return [];
  for (const [moving] of view.reassigningPartitions()) {
    if (moving)
      return [
        ['The controller moves no leader back while a reassignment runs, here that of {0}.', partitionText(moving)],
      ];
  }
  return [];
}

/** Says when the controller elects preferred leaders by itself. */
export function rebalanceRule(view: ClusterView): Phrase {
  if (!controllerSetting(view, 'auto.leader.rebalance.enable'))
    return ['The controller does not move leaders back, because of {0}.', 'auto.leader.rebalance.enable=false'];
  const [blocker] = rebalanceBlockers(view);
  if (blocker) return blocker;
  const [interval, share] = [
    'leader.imbalance.check.interval.seconds',
    'leader.imbalance.per.broker.percentage',
  ] as const;
  const check: Phrase = [
    'The controller moves leaders back at its periodic check ({0}).',
    `${interval}=${controllerSetting(view, interval)}`,
  ];
  if (view.controller.quorum.brokersUseKraft) return check;
  return [
    '{0} It skips a broker whose imbalance is not above {1}.',
    check,
    `${share}=${controllerSetting(view, share)}`,
  ];
}

/** The address of this broker, or of a running one if clients are cut off from this one. */
export function addressForElection(view: StoredCluster, brokerId: number): Address {
  const id = [brokerId, ...servingBrokerIds(view)].find((each) => isOpenToClients(view, each)) ?? brokerId;
  // A partition without a leader names no broker.
  const broker = view.node(id) ?? view.nodes().find(isBroker);
  return broker ? suggestedAddress(view, broker) : { host: 'localhost', port: 9092 };
}

/** The words of the command that elects a partition's leader. It connects to an address of a running broker. */
export function electionCommand(
  { host, port }: Address,
  { topic, partition }: TopicPartition,
  type: 'PREFERRED' | 'UNCLEAN',
): readonly string[] {
  const args = ['--election-type', type, '--topic', topic, '--partition', String(partition)];
  return ['kafka-leader-election', '--bootstrap-server', `${host}:${port}`, ...args];
}

/**
 * Brokers that a clean election may choose. If there are none, the result is `lastKnownElr`, in which
 * the controller stores the last known leader.
 */
export function leaderCandidates({ isr, elr, lastKnownElr }: Partition): readonly number[] {
  const eligible = [...new Set([...isr, ...elr])];
  return eligible.length > 0 ? eligible : lastKnownElr;
}
