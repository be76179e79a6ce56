import type { Message, Phrase } from '../../base/text/phrase';
import type { ClusterNode, ProcessState } from '../model/cluster';
import { isHeartbeating, isSameIncarnation } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import { isZooKeeperEmptied, withoutZooKeeperSinceMs, zooKeeperProcess } from '../model/zooKeeperState';

/** A ZooKeeper that serves no broker. `status --format json` prints these fields. */
export interface ZooKeeperFailure {
  /** An ensemble without a majority counts as 'stopped'. */
  readonly process: ProcessState;
  readonly isEmptied: boolean;
}

/** Undefined if ZooKeeper works, if it was stopped without brokers, or if the cluster has none. */
export function zooKeeperFailureOf(view: ClusterView): ZooKeeperFailure | undefined {
  if (withoutZooKeeperSinceMs(view) === undefined) return undefined;
  return { process: zooKeeperProcess(view), isEmptied: isZooKeeperEmptied(view) };
}

/** A clause such as "ZooKeeper is down". */
export function zooKeeperProblem({ process, isEmptied }: ZooKeeperFailure): Message {
  if (isEmptied) return ['ZooKeeper has lost its data'];
  return [process === 'paused' ? 'ZooKeeper is paused' : 'ZooKeeper is down'];
}

export function zooKeeperFailureText(failure: ZooKeeperFailure): Phrase {
  const effect: Phrase = [
    '{0}. Running leaders go on, but no leader, ISR or topic can change.',
    zooKeeperProblem(failure),
  ];
  if (!failure.isEmptied) return effect;
  return ['{0} There is no safe fix without a backup. Do not restart a broker: it cannot start again.', effect];
}

/** `zooKeeperFailureText` for the present cluster. Empty without a failure. */
export function zooKeeperNotes(view: ClusterView): readonly Phrase[] {
  const failure = zooKeeperFailureOf(view);
  return failure ? [zooKeeperFailureText(failure)] : [];
}

/** The command that brings back the process of a failed ZooKeeper. The result has at most one entry. */
export function zooKeeperReturn(view: ClusterView): readonly (readonly string[])[] {
  const process = zooKeeperFailureOf(view)?.process ?? 'running';
  if (process === 'running') return [];
  return [process === 'paused' ? ['kafka-lab', 'fault', 'resume', 'zookeeper'] : ['kafka-lab', 'zookeeper', 'start']];
}

/** Whether a broker's heartbeats are missing because of its process or its links, and not because of ZooKeeper. */
export function isSilent(view: ClusterView, broker: ClusterNode): boolean {
  return !isHeartbeating(broker) && !(isSameIncarnation(broker) && zooKeeperFailureOf(view));
}
