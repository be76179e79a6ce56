import { nodePhrase, offeredCommand } from '../../base/text/phrase';
import type { SimulatedDir } from '../cluster/disks/tree';
import { dirsWithFault, endDirFaults } from '../cluster/fullDisks';
import { cancelMovesOfDir, failDir } from '../cluster/replicaDirs';
import type { DiskOptions } from '../model/actions';
import type { ClusterNode } from '../model/cluster';
import { hasProcess } from '../model/liveness';
import { allDirsOf, logDirsOf, metadataDirOf, reportedDir } from '../model/logDirs';
import { faultRecord, type LogDirsLostRecord } from '../model/records';
import type { Turn } from '../model/turn';
import { existingBroker, RefusedOperation } from './operation';

/** Empties all disks of a stopped broker, or only `dir`. A running broker needs `dir`; that directory fails. */
export function loseDisk(turn: Turn, id: number, { dir: typedDir, unformatted }: DiskOptions): void {
  const broker = existingBroker(turn, id);
  const dirs = logDirsOf(broker);
  const dir = typedDir === undefined ? undefined : existingDir(id, dirs, typedDir);
  if (unformatted && metadataDirOf(broker) === undefined)
    throw new RefusedOperation([
      'broker {0} needs no kafka-storage format: with ZooKeeper it formats its disk when it starts',
      id,
    ]);
  if (hasProcess(broker)) {
    if (dir === undefined || unformatted)
      throw new RefusedOperation([
        'Broker {0} is running. Kill it first, then take its disk away: {1}',
        id,
        offeredCommand('outage', ['broker', 'kill', id]),
      ]);
    if (turn.failedDirs(id).has(dir)) throw new RefusedOperation(['{0} of broker {1} has failed already', dir, id]);
    failDir(turn, broker, dir);
    return;
  }
  endDirFaults(turn, ['failed-dir', 'full-disk', 'offline-dir'], broker, dir);
  if (dir !== undefined) cancelMovesOfDir(turn, id, dir);
  turn.emit({
    type: 'LogDirsLostRecord',
    brokerId: id,
    ...(dir !== undefined && dirs.length > 1 && { dir, lacksCleanMarker: true }),
    ...(unformatted && { unformatted }),
  });
}

/** Removes directories with their meta.properties. It ignores ZooKeeper's. */
export function removeKafkaDirs(turn: Turn, dirs: readonly SimulatedDir[]): void {
  for (const node of turn.nodes()) {
    const paths = dirs.filter((dir) => dir.node?.id === node.id).map(({ path }) => path);
    if (paths.length > 0) removeDirsOf(turn, node, paths);
  }
  for (const { path, node, meta } of dirs) {
    if (node || !meta) continue;
    // Without the mark, a KRaft node whose settings name the directory would still count as formatted.
    const isNamed = turn.nodes().some((each) => metadataDirOf(each) !== undefined && allDirsOf(each).includes(path));
    turn.emit({ type: 'LogDirsLostRecord', brokerId: meta.nodeId, dir: path, ...(isNamed && { unformatted: true }) });
  }
}

function removeDirsOf(turn: Turn, node: ClusterNode, paths: readonly string[]): void {
  const { id, role } = node;
  if (hasProcess(node)) {
    const stop = offeredCommand('outage', [role === 'controller' ? 'controller' : 'broker', 'stop', id]);
    throw new RefusedOperation(['{0} is running, and uses {1}. First run: {2}', nodePhrase(role, id), paths[0]!, stop]);
  }
  const isUnformatted = metadataDirOf(node) !== undefined;
  const lost: LogDirsLostRecord = {
    type: 'LogDirsLostRecord',
    brokerId: id,
    ...(isUnformatted && { unformatted: true }),
  };
  for (const dir of paths) {
    endDirFaults(turn, ['failed-dir', 'full-disk', 'offline-dir'], node, dir);
    cancelMovesOfDir(turn, id, dir);
  }
  const dataDirs = logDirsOf(node);
  const kept = allDirsOf(node).filter((dir) => !paths.includes(dir));
  if (kept.length === 0) turn.emit(lost);
  // The directory of each replica is stored only for a broker with several. So the record must name no directory.
  else if (dataDirs.length === 1 && paths.includes(dataDirs[0]!) && role !== 'controller')
    throw new RefusedOperation(['kafka-lab cannot remove {0} without {1}', dataDirs[0]!, kept[0]!]);
  else for (const dir of paths) turn.emit({ ...lost, dir, ...(dataDirs.includes(dir) && { lacksCleanMarker: true }) });
}

/** Fills all disks of the broker, or only the disk of `onlyDir`. */
export function fillDisk(turn: Turn, broker: ClusterNode, onlyDir: string | undefined): undefined {
  const { id } = broker;
  const dirs = allDirsOf(broker);
  const chosenDirs = onlyDir === undefined ? dirs : [existingDir(id, dirs, onlyDir)];
  const fullDirs = dirsWithFault(turn, 'full-disk', broker);
  const freeDirs = chosenDirs.filter((dir) => !fullDirs.includes(dir));
  if (freeDirs.length === 0)
    throw new RefusedOperation(['{0} of broker {1} is full already', onlyDir ?? ['every disk'], id]);
  for (const dir of freeDirs) turn.emit(faultRecord({ kind: 'full-disk', broker: id, dir }, turn.nowMs));
}

/** The directory in the spelling of the broker's settings. */
function existingDir(id: number, dirs: readonly string[], typed: string): string {
  const dir = dirs.find((each) => reportedDir(each) === reportedDir(typed));
  if (dir !== undefined) return dir;
  throw new RefusedOperation(['broker {0} has no log directory {1}; it has {2}', id, typed, dirs.join(', ')]);
}
