import { uuidText } from '../../../base/jvm/uuid';
import { currentPlatform } from '../../../base/platform';
import type { FailedStart, StartFailure } from '../../model/failedActions';
import { faultRecord } from '../../model/records';
import type { ClusterView, Turn } from '../../model/turn';
import { isZooKeeperEmptied, withoutZooKeeperSinceMs } from '../../model/zooKeeperState';

// A history describes one cluster. So an emptied ZooKeeper gets only what a broker writes before it exits.

/** This value of `view.meta` has the cluster time (ms) at which a broker first reached the emptied ZooKeeper. */
const newZnodesMeta = 'newZnodesMs';

/** ZooKeeper's process must have ended. */
export function loseZooKeeperData(turn: Turn): void {
  turn.setMeta(newZnodesMeta, undefined);
  if (isZooKeeperEmptied(turn)) return;
  turn.emit(faultRecord({ kind: 'zookeeper-emptied' }, withoutZooKeeperSinceMs(turn) ?? turn.nowMs));
}

/** ZooKeeper is about to start with the dataDir that has the cluster's znodes. */
export function regainZooKeeperData(turn: Turn): void {
  if (isZooKeeperEmptied(turn)) turn.emit(faultRecord({ kind: 'zookeeper-emptied' }, null));
}

/** The id that the first broker stores in the emptied ZooKeeper. A refused start cannot draw a random number. */
export function newClusterId({ clusterId }: ClusterView): string {
  return uuidText(currentPlatform().algorithms.hash('sha1').update(clusterId).digest().subarray(0, 16));
}

/** When a broker created Kafka's first znodes in the emptied ZooKeeper; undefined if none has. */
export function newZnodesMs(view: ClusterView): number | undefined {
  const text = view.meta(newZnodesMeta);
  return text === undefined ? undefined : Number(text);
}

/** Stores a failed start. A broker creates Kafka's first znodes before it compares the cluster ids. */
export function storeFailedStart(turn: Turn, start: Omit<FailedStart, 'kind'> & StartFailure): void {
  const findsNewId = start.reason === 'other-owner' && isZooKeeperEmptied(turn);
  if (findsNewId) turn.setMeta(newZnodesMeta, String(newZnodesMs(turn) ?? turn.nowMs));
  turn.storeFailure({ kind: 'start', ...start, ...(findsNewId && { clusterId: newClusterId(turn) }) });
}
