import { groupBy } from '../../../base/protocol/perTopic';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { cordonedDirsOf } from '../../../sim/cluster/cordons';
import { parsePartitionList } from '../../../sim/cluster/zookeeper/reassignmentZnode';
import { bytesOfLog } from '../../../sim/log/segments';
import type { Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import { knowledgeOf, type SharedDisk } from '../../../sim/model/knowledge';
import { logDirsOf } from '../../../sim/model/logDirs';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Unknown } from '../../common/command/cluster/copyDoubts';
import { sizeText } from './layout';
import type { Follower } from './throttles';

// The disks of a simulated cluster have no size. A copy of a running cluster knows the room in each real directory.
// A broker deletes a replica only after its move, so what leaves a disk makes no room for what arrives.

/** The bytes that a replica still has to write to its broker's disk. */
export interface Arrival extends Follower {
  readonly bytes: number;
}

/** A replica for which a plan names a log directory. */
export interface PlacedReplica extends Follower {
  readonly dir: string;
}

interface Need {
  readonly broker: number;
  readonly bytes: number;
  /** Undefined if the broker chooses it. */
  readonly dir: string | undefined;
}

/** Whether a plan fits on the disks of a real cluster. */
export interface SpaceCheck {
  readonly risks: Phrase[];
  readonly unknowns: Unknown[];
  /** A real broker gets data, and has not reported its free space. */
  isUnchecked: boolean;
}

/** The replicas of a plan whose entry in `log_dirs` is not "any". */
export function placedReplicas(view: StoredCluster, plan: string): readonly PlacedReplica[] {
  const placed: PlacedReplica[] = [];
  for (const { json, ...name } of parsePartitionList(plan)) {
    const partition = findPartition(view, name);
    const [ids, dirs] = ['replicas', 'log_dirs'].map((key) =>
      json.kind === 'object' ? json.fields.get(key) : undefined,
    );
    if (!partition || ids?.kind !== 'array' || dirs?.kind !== 'array') continue;
    for (const [at, dir] of dirs.items.entries()) {
      const id = ids.items[at];
      if (id?.kind === 'number' && dir.kind === 'string' && dir.value !== 'any')
        placed.push({ partition, broker: Number(id.text), dir: dir.value });
    }
  }
  return placed;
}

export function checkSpace(
  view: StoredCluster,
  arrivals: readonly Arrival[],
  placed: readonly PlacedReplica[],
): SpaceCheck {
  const check: SpaceCheck = { risks: [], unknowns: [], isUnchecked: false };
  const knowledge = knowledgeOf(view);
  if (!knowledge) return check;
  const allNeeds = needsOf(view, arrivals, placed);
  for (const [broker, needs] of groupBy(allNeeds, (need) => need.broker)) {
    const freeByDir = freeBytesOf(view, broker);
    if (freeByDir.size === 0) check.isUnchecked = true;
    else addProblem(check, broker, needs, freeByDir, cordonedDirsOf(view, view.node(broker)!));
  }
  if (check.risks.length > 0) return check;
  for (const disk of knowledge.sharedDisks ?? []) check.unknowns.push(...sharedDiskUnknowns(view, disk, allNeeds));
  return check;
}

function sharedDiskUnknowns(
  view: StoredCluster,
  { dirs, repeatedBytes }: SharedDisk,
  needs: readonly Need[],
): readonly Unknown[] {
  const mayArrive = (need: Need) =>
    dirs.some(({ broker, path }) => broker === need.broker && (need.dir ?? path) === path);
  const bytes = sum(needs.filter(mayArrive).map((need) => need.bytes));
  if (bytes === 0) return [];
  const free = Math.max(
    0,
    sum(dirs.map(({ broker, path }) => freeBytesOf(view, broker).get(path) ?? 0)) - repeatedBytes,
  );
  if (bytes <= free) return [];
  const text: Phrase = [
    'Brokers {0} have one host, and may share a disk. The plan needs {1} of it, but only {2} is free.',
    [...new Set(dirs.map(({ broker }) => broker))].join(', '),
    sizeText(bytes),
    sizeText(free),
  ];
  return [{ fact: 'freeSpace', text, commands: [] }];
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((total, each) => total + each, 0);

function needsOf(view: StoredCluster, arrivals: readonly Arrival[], placed: readonly PlacedReplica[]): readonly Need[] {
  const keyOf = ({ partition, broker }: Follower) => `${partitionText(partition)}-${broker}`;
  const dirs = new Map(placed.map((replica) => [keyOf(replica), replica.dir]));
  const movesBetweenDirs = placed.filter(
    ({ partition, broker, dir }) => partition.replicas.includes(broker) && dirOf(view, partition, broker) !== dir,
  );
  return [
    ...arrivals.map((arrival) => ({ ...arrival, dir: dirs.get(keyOf(arrival)) })),
    ...movesBetweenDirs.map(({ partition, broker, dir }) => ({ broker, dir, bytes: bytesOf(view, partition, broker) })),
  ];
}

function addProblem(
  { risks, unknowns }: SpaceCheck,
  broker: number,
  needs: readonly Need[],
  freeByDir: ReadonlyMap<string, number>,
  cordonedDirs: readonly string[],
): void {
  const bytesWhere = (isCounted: (dir: string | undefined) => boolean) =>
    sum(needs.filter(({ dir }) => isCounted(dir)).map(({ bytes }) => bytes));
  const shortage = (bytes: number, free: number): Phrase => [
    'Broker {0} needs {1} for this plan, but has only {2} of free space',
    broker,
    sizeText(bytes),
    sizeText(Math.max(0, free)),
  ];
  const [total, allFree] = [bytesWhere(() => true), sum(freeByDir.values())];
  const overfull = [...freeByDir].find(([path, free]) => bytesWhere((dir) => dir === path) > Math.max(0, free));
  if (total > Math.max(0, allFree)) risks.push(shortage(total, allFree));
  else if (overfull) {
    const [path, free] = overfull;
    risks.push([
      '{0} ({1})',
      shortage(
        bytesWhere((dir) => dir === path),
        free,
      ),
      path,
    ]);
  } else {
    const openDirs = [...freeByDir.keys()].filter((path) => !cordonedDirs.includes(path));
    const mayBeChosen = (path: string) => openDirs.length === 0 || openDirs.includes(path);
    // Directories with the same free space may be on one disk.
    const mayOverflow = ([path, free]: readonly [string, number]) =>
      bytesWhere((dir) => (dir === undefined ? mayBeChosen(path) : freeByDir.get(dir) === free)) > Math.max(0, free);
    const [path, free] = [...freeByDir].find(mayOverflow) ?? [];
    if (path === undefined) return;
    const text: Phrase = [
      '{0} of broker {1} has only {2} of free space, and may get more. Name a directory with room in log_dirs.',
      path,
      broker,
      sizeText(Math.max(0, free!)),
    ];
    unknowns.push({ fact: 'freeSpace', text, commands: [] });
  }
}

/** The free bytes in each working directory of a real broker, after all that has changed on the copy. */
function freeBytesOf(view: StoredCluster, broker: number): ReadonlyMap<string, number> {
  const freeByDir = new Map(Object.entries(knowledgeOf(view)?.dirCapacities?.[broker] ?? {}));
  if (freeByDir.size === 0) return freeByDir;
  for (const page of view.partitionsOnBroker(broker)) {
    for (const partition of page) {
      const dir = dirOf(view, partition, broker);
      if (dir && freeByDir.has(dir)) freeByDir.set(dir, freeByDir.get(dir)! - bytesOf(view, partition, broker));
    }
  }
  return freeByDir;
}

function dirOf(view: StoredCluster, partition: Partition, broker: number): string | undefined {
  const dirs = logDirsOf(view.node(broker)!);
  return dirs.length === 1 ? dirs[0] : (view.replicaDir(partition, broker) ?? undefined);
}

function bytesOf(view: StoredCluster, partition: Partition, broker: number): number {
  const log = view.replicaLogs(partition).get(broker);
  return log ? bytesOfLog(view, partition, log) : 0;
}
