import type { ClusterNode, Partition } from '../../sim/model/cluster';
import {
  type ActiveFault,
  type Cut,
  type Delay,
  type FaultKind,
  type FaultOf,
  parseFault,
} from '../../sim/model/faults';
import { allDirsOf } from '../../sim/model/logDirs';
import {
  type CopyProgress,
  dirTargetFormat,
  type FutureReplica,
  type ReplicaLocation,
} from '../../sim/model/replicaDirs';
import type { FormattedDir, QuorumVoter } from '../../sim/model/storage';
import { unfoundControllerAsCut, wrongAddressAsCut } from '../../sim/model/wrongAddresses';
import { TopicsView } from './topicsView';

/** Reads log directories, faults and voters from the cluster's file. */
export class DisksView extends TopicsView {
  /** Undefined means not read yet. */
  private readonly diskCache: {
    failed: ReadonlyMap<number, ReadonlySet<string>> | undefined;
    cuts: readonly Cut[] | undefined;
    delays: readonly Delay[] | undefined;
    voters: readonly QuorumVoter[] | null | undefined;
  } = { failed: undefined, cuts: undefined, delays: undefined, voters: undefined };

  override clearCache(): void {
    super.clearCache();
    this.diskCache.voters = undefined;
    this.invalidateFaults();
  }

  /** Call it when a fault begins or ends. */
  invalidateFaults(): void {
    this.diskCache.failed = undefined;
    this.diskCache.cuts = undefined;
    this.diskCache.delays = undefined;
  }

  /** The cut network links. A wrong advertised address counts as a cut link too. */
  cuts(): readonly Cut[] {
    this.diskCache.cuts ??= [
      ...this.readFaults('cut'),
      ...this.readFaults('wrong-address').map(wrongAddressAsCut),
      ...this.readFaults('unfound-controller').map(unfoundControllerAsCut),
    ];
    return this.diskCache.cuts;
  }

  delays(): readonly Delay[] {
    this.diskCache.delays ??= this.readFaults('delay');
    return this.diskCache.delays;
  }

  private readFaults<Kind extends FaultKind>(kind: Kind): readonly (FaultOf<Kind> & { readonly sinceMs: number })[] {
    const rows = this.sql('SELECT kind, target, since_ms AS sinceMs FROM fault WHERE kind = ?').all(kind);
    return (rows as ActiveFault[]).map((fault) => ({
      ...(parseFault(fault) as FaultOf<Kind>),
      sinceMs: fault.sinceMs,
    }));
  }

  failedDirs(brokerId: number): ReadonlySet<string> {
    return this.failedDirsByBroker().get(brokerId) ?? noDirs;
  }

  isOffline(partition: Pick<Partition, 'topicKey' | 'partition'>, brokerId: number): boolean {
    return (
      this.failedDirsByBroker()
        .get(brokerId)
        ?.has(this.replicaDir(partition, brokerId) ?? '') === true
    );
  }

  replicaDir({ topicKey, partition }: Pick<Partition, 'topicKey' | 'partition'>, brokerId: number): string | undefined {
    return this.sql('SELECT dir FROM replica_dir WHERE topic = ? AND partition = ? AND broker = ?')
      .pluck()
      .get(topicKey, partition, brokerId) as string | undefined;
  }

  replicaCountByDir(brokerId: number): ReadonlyMap<string, number> {
    const rows = this.sql(
      `SELECT dir, count(*) FROM replica_dir d JOIN replica r USING (broker, topic, partition) WHERE broker = ?
       GROUP BY dir`,
    );
    return new Map(rows.raw().all(brokerId) as [string, number][]);
  }

  replicaLocations(brokerId: number, topicId?: string): readonly ReplicaLocation[] {
    const rows = this.sql(
      `SELECT t.topic_id AS topicId, t.name AS topic, r.partition, d.dir, p.leader FROM replica r
         JOIN topic t ON t.key = r.topic
         JOIN partition p ON p.topic = r.topic AND p.partition = r.partition
         LEFT JOIN replica_dir d ON d.topic = r.topic AND d.partition = r.partition AND d.broker = r.broker
       WHERE r.broker = ? ${topicId === undefined ? '' : 'AND t.topic_id = ?'} ORDER BY r.topic, r.partition`,
    );
    return rows.all(brokerId, ...(topicId === undefined ? [] : [topicId])) as ReplicaLocation[];
  }

  futureReplicas(): readonly FutureReplica[] {
    // A topic's name and id never change, and its rows here are deleted with it.
    return this.cached('replica_dir', 'future', () => {
      const rows = this.sql(
        `SELECT d.broker AS brokerId, t.topic_id AS topicId, t.name AS topic, d.partition, d.future FROM replica_dir d
         JOIN topic t ON t.key = d.topic WHERE d.future IS NOT NULL ORDER BY d.broker, t.name, d.partition`,
      ).all() as (Omit<FutureReplica, keyof FutureColumn> & { readonly future: string })[];
      return rows.map(({ future, ...replica }) => ({ ...replica, ...(JSON.parse(future) as FutureColumn) }));
    });
  }

  /** Null for an empty disk that is not formatted yet. Undefined if nothing is stored about the path. */
  formattedDir(path: string): FormattedDir | null | undefined {
    const data = this.sql('SELECT data FROM formatted_dir WHERE path = ?').pluck().get(path) as string | undefined;
    return data === undefined ? undefined : (JSON.parse(data) as FormattedDir | null);
  }

  formattedDirs(): readonly FormattedDir[] {
    const rows = this.sql("SELECT data FROM formatted_dir WHERE data <> 'null' ORDER BY path").pluck().all();
    return (rows as string[]).map((data) => JSON.parse(data) as FormattedDir);
  }

  /** Null if all controllers vote, as in a static quorum. */
  quorumVoters(): readonly QuorumVoter[] | null {
    if (this.diskCache.voters !== undefined) return this.diskCache.voters;
    const data = this.sql('SELECT data FROM voters').pluck().get() as string | undefined;
    this.diskCache.voters = data === undefined ? null : (JSON.parse(data) as readonly QuorumVoter[]);
    return this.diskCache.voters;
  }

  private failedDirsByBroker(): ReadonlyMap<number, ReadonlySet<string>> {
    if (this.diskCache.failed) return this.diskCache.failed;
    const failed = new Map<number, Set<string>>();
    // 'failed-dir': the directory gives I/O errors. 'offline-dir': a write has failed because the disk was full.
    const query = "SELECT target FROM fault WHERE kind IN ('failed-dir', 'offline-dir')";
    const targets = this.sql(query).pluck().all() as string[];
    for (const { broker: brokerId, dir } of targets.map(dirTargetFormat.read))
      failed.set(brokerId, (failed.get(brokerId) ?? new Set()).add(dir));
    this.diskCache.failed = failed;
    return this.diskCache.failed;
  }
}

/** The SQL condition for a broker's logs in one directory. Its parameters are the broker's id and the directory. */
export const brokerAndDirCondition = `broker = ? AND (topic, partition, broker, ?) IN
  (SELECT topic, partition, broker, dir FROM replica_dir)`;

/** The directories that a node loses with a LogDirsLostRecord: all of them, or one. */
export function lostDirs(node: ClusterNode, dir: string | undefined): readonly string[] {
  return dir === undefined ? allDirsOf(node) : [dir];
}

/** The JSON in the column `replica_dir.future`: the directory that a replica moves to, and the progress. */
type FutureColumn = CopyProgress & Pick<FutureReplica, 'dir'>;

const noDirs: ReadonlySet<string> = new Set();
