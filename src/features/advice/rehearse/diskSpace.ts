import { groupBy } from '../../../base/protocol/perTopic';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { parsePartitionList } from '../../../sim/cluster/zookeeper/reassignmentZnode';
import { bytesOfLog } from '../../../sim/log/segments';
import type { Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { logDirsOf } from '../../../sim/model/logDirs';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { sizeText } from './layout';
import type { Follower } from './throttles';

// The disks of a simulated cluster have no size. A copy of a running cluster knows the room in each real directory.
// A broker deletes a replica only after its move, so what leaves a disk makes no room for what arrives.

/** The bytes that a replica still has to write to its broker's disk. */
export interface Arrival extends Follower {
  readonly bytes: number;
}

/** A replica for which a plan names a log directory. */
interface PlacedReplica extends Follower {
  readonly dir: string;
}

interface Need {
  readonly broker: number;
  readonly bytes: number;
  /** Undefined if the broker chooses it. */
  readonly dir: string | undefined;
}

/** The replicas of a plan whose entry in `log_dirs` is not "any". */
function placedReplicas(view: StoredCluster, plan: string): readonly PlacedReplica[] {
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

/** The brokers on whose disks a plan does not fit. */
export function spaceRisks(view: StoredCluster, arrivals: readonly Arrival[], plan: string): readonly Phrase[] {
  if (!knowledgeOf(view)?.dirCapacities) return [];
  const needsByBroker = groupBy(needsOf(view, arrivals, placedReplicas(view, plan)), (need) => need.broker);
  return [...needsByBroker]
    .map(([broker, needs]) => shortageOf(broker, needs, freeBytesOf(view, broker)))
    .filter((risk) => risk !== undefined);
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

/** @param freeByDir empty if the broker has not reported its free space */
function shortageOf(
  broker: number,
  needs: readonly Need[],
  freeByDir: ReadonlyMap<string, number>,
): Phrase | undefined {
  if (freeByDir.size === 0) return undefined;
  const shortage = (some: readonly Need[], freeBytes: number): Phrase | undefined => {
    const [needed, free] = [sum(some.map(({ bytes }) => bytes)), Math.max(0, freeBytes)];
    if (needed <= free) return undefined;
    const sentence = 'Broker {0} needs {1} for this plan, but has only {2} of free space';
    return [sentence, broker, sizeText(needed), sizeText(free)];
  };
  const ofBroker = shortage(needs, sum(freeByDir.values()));
  if (ofBroker) return ofBroker;
  for (const [path, freeBytes] of freeByDir) {
    const inDir = needs.filter(({ dir }) => dir === path);
    const ofDir = shortage(inDir, freeBytes);
    if (ofDir) return ['{0} ({1})', ofDir, path];
  }
  return undefined;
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
