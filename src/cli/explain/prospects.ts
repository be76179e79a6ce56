import { lastElection } from '../../labs/checks/reasons';
import type { ClusterNode, Partition } from '../../model/cluster';
import { controllerConfig } from '../../model/effectiveConfig';
import { findPartition } from '../../model/findPartition';
import type { RecordCause } from '../../model/records';
import type { TopicPartition } from '../../protocol/topicPartition';
import type { TryOut } from './trials';

/** The next leader of a partition if the user does nothing. */
export interface NextLeader {
  readonly leader: number;
  /** Cluster time, ms. */
  readonly atMs: number;
  readonly cause: RecordCause | undefined;
}

/** Longest time that a restarted broker may take in a copy of the cluster until it leads, ms. */
export const joinMs = 120_000;

/** Finds a partition's next leader that is `wanted`. For that, it lets time pass in a copy of the cluster. */
export function nextLeader(
  tryOut: TryOut,
  name: Partition,
  wanted: (leader: number) => boolean,
): Promise<NextLeader | undefined> {
  return tryOut([], (session) => {
    const { view } = session;
    const intervalMs = Number(controllerConfig(view, 'leader.imbalance.check.interval.seconds')) * 1000;
    const isSo = () => {
      const partition = findPartition(view, name);
      return partition !== undefined && wanted(partition.leader);
    };
    if (!session.advanceUntil(isSo, 2 * intervalMs + joinMs)) return undefined;
    return session.read(() => {
      const partition = findPartition(view, name)!;
      return { leader: partition.leader, atMs: view.nowMs, cause: lastElection(view, partition) };
    });
  });
}

/** The words of the command that elects a partition's leader. It connects to the given node, which must run. */
export function electionCommand(
  { host, port }: ClusterNode,
  { topic, partition }: TopicPartition,
  type: 'PREFERRED' | 'UNCLEAN',
): readonly string[] {
  const what = ['--election-type', type, '--topic', topic, '--partition', String(partition)];
  return ['kafka-leader-election', '--bootstrap-server', `${host}:${port}`, ...what];
}

/** Brokers that may lead a partition without losing records. If there are none: its last known leader. */
export function mayLead({ isr, elr, lastKnownElr }: Partition): readonly number[] {
  const eligible = [...new Set([...isr, ...elr])];
  return eligible.length > 0 ? eligible : lastKnownElr;
}
