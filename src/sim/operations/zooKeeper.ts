import type { Message } from '../../base/text/phrase';
import { loseZooKeeperData, setZooKeeperProcess } from '../cluster/zookeeper/process';
import type { ZooKeeperChange } from '../model/actions';
import type { ProcessState } from '../model/cluster';
import { hasProcess } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';
import { zooKeeperProcess } from '../model/zooKeeperState';
import { RefusedOperation } from './operation';

const processAfter = { stop: 'stopped', kill: 'killed', start: 'running', pause: 'paused', resume: 'running' } as const;

/** @throws RefusedOperation if ZooKeeper's state does not allow the change */
export function changeZooKeeper(turn: Turn, change: ZooKeeperChange): void {
  requireZooKeeper(turn);
  const problem = stateProblem(zooKeeperProcess(turn), change);
  if (problem) throw new RefusedOperation(problem);
  if (change === 'lose-disk') loseZooKeeperData(turn);
  else setZooKeeperProcess(turn, processAfter[change]);
}

/** @throws RefusedOperation unless the cluster has a ZooKeeper that can fail */
export function requireZooKeeper(view: ClusterView): void {
  const { phase } = view.migration();
  if (phase !== 'not-started' && phase !== 'finalised')
    throw new RefusedOperation(['kafka-lab cannot let ZooKeeper fail while the cluster migrates']);
  if (view.controller.quorum.brokersUseKraft) throw new RefusedOperation(['this cluster has no ZooKeeper']);
}

function stateProblem(process: ProcessState, change: ZooKeeperChange): Message | undefined {
  const name = 'ZooKeeper';
  if (change === 'resume') return process === 'paused' ? undefined : ['{0} is not frozen', name];
  const needsProcess = change !== 'start' && change !== 'lose-disk';
  if (!hasProcess({ process })) return needsProcess ? ['{0} is not running', name] : undefined;
  if (change === 'kill') return undefined;
  if (change === 'lose-disk') return ['ZooKeeper uses its disk. Kill it first: kafka-lab zookeeper kill'];
  if (process === 'paused')
    return ['ZooKeeper is frozen: kafka-lab fault resume zookeeper, or kafka-lab zookeeper kill'];
  return change === 'start' ? ['{0} is already running', name] : undefined;
}
