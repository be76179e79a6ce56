import { hasOldEffect } from '../../base/oldEffects';
import type { Profile } from '../../base/profiles/profile';
import type { ScramCredential } from '../../base/protocol/security';
import { SmallCache } from '../../base/smallCache';
import type { Connection } from '../../host/interfaces/databases';
import type { ScheduledAction } from '../../sim/model/actions';
import { believedPartition, partitionInOldMetadata, type RememberedPast } from '../../sim/model/brokerBeliefs';
import type { ActiveController, ClusterNode, Partition, PartitionKey, Topic } from '../../sim/model/cluster';
import type {
  ClusterState,
  HistoryPart,
  PartitionCount,
  StoredZnodeAcl,
  UserZnode,
} from '../../sim/model/clusterState';
import type { Election } from '../../sim/model/elections';
import type { ForwardedRequest } from '../../sim/model/forwardedRequest';
import type { LoggedRecord, MigrationPhase, NodeProcessRecord, RecordType } from '../../sim/model/records';
import type { ClusterView, Controller } from '../../sim/model/turn';
import type { StoredConfigType } from '../../sim/model/unusedConfigs';
import { withoutZooKeeperSinceMs } from '../../sim/model/zooKeeperState';
import {
  lastProcessOffset,
  lastProcessRecord,
  partitionCounts,
  registrationAfter,
  startOffset,
} from './countsAndStarts';
import { EarlierPartitions } from './earlierPartitions';
import { lastOffsetBefore } from './history';
import { wholeRecord } from './historyRows';
import { withLinkEffects } from './linkEffects';
import { LogsView } from './logsView';
import { RecentElections } from './recentElections';
import { RecordCount } from './recordCount';
import { RecordWriter } from './recordWriter';
import { type NodeRow, nodeFromRow } from './rows';
import { readAcls, readQuotas, readScramCredentials, type StoredAcl } from './securityRows';

/** The configurations of up to this many resources are kept in memory. */
const maxCachedConfigs = 1000;

/** Reads the cluster's state from its file. The base classes read topics, disks, batches and logs. */
export class StateView extends LogsView implements ClusterView {
  private readonly cache: {
    nodes: readonly ClusterNode[] | undefined;
    /** The nodes with the effects of cut links, and the cached values from which they were computed. */
    linkedNodes?: { readonly inputs: readonly unknown[]; readonly nodes: readonly ClusterNode[] };
    controller: ActiveController | undefined;
    zooKeeper?: { readonly lostMs: number | undefined } | undefined;
    readonly configs: Map<string, ReadonlyMap<string, string>>;
  } = {
    nodes: undefined,
    controller: undefined,
    configs: new SmallCache(maxCachedConfigs),
  };
  /** The ids of the cached nodes that are outdated. */
  private readonly changedNodes = new Set<number>();
  nowMs = 0;
  /** Records of this turn that are not in the history yet. */
  readonly newRecords = new RecordWriter(this);
  private readonly earlierPartitions = new EarlierPartitions(this, () => this.newRecords.flush());
  private readonly recentElections = new RecentElections(this, () => this.newRecords.flush());
  private readonly rememberedPast: RememberedPast = {
    partitionAt: (current, timeMs, endOffset) => this.earlierPartitions.partition(current, timeMs, endOffset),
    lastIsr: (current, leaderEpoch) => this.earlierPartitions.lastIsr(current, leaderEpoch),
    startMs: (id) => {
      const start = this.startOffset(id);
      return start === -1 ? undefined : this.recordTimeMs(start);
    },
    registration: (id) => {
      this.newRecords.flush();
      return registrationAfter(this, id, this.startOffset(id));
    },
  };
  readonly recordCount = new RecordCount(this, {
    read: (name) => this.meta(name),
    write: (name, value) => this.writeMeta(name, value),
  });

  constructor(
    db: Connection,
    readonly profile: Profile,
    readonly controller: Controller,
    readonly clusterId: string,
  ) {
    super(db);
  }

  override clearCache(): void {
    super.clearCache();
    this.cache.nodes = undefined;
    this.cache.controller = undefined;
    this.recordCount.clearCache();
    this.earlierPartitions.clearCache();
    this.recentElections.clearCache();
    this.invalidateConfigs();
  }

  /** Clears cached configurations and the values derived from them. @param changedName the changed setting, if known */
  invalidateConfigs(changedName = ''): void {
    // A reassignment sets throttles on hundreds of brokers. The values in `logCache` do not depend on them.
    if (!changedName.includes('.replication.throttled.')) this.logCache.clear();
    this.cache.configs.clear();
  }

  /** Marks only one cached node as outdated, because in a big cluster many nodes change one after the other. */
  invalidateNode(id: number): void {
    this.changedNodes.add(id);
  }

  override invalidateFaults(): void {
    super.invalidateFaults();
    this.cache.zooKeeper = undefined;
  }

  invalidateController(): void {
    this.cache.controller = undefined;
  }

  node(id: number): ClusterNode | undefined {
    return this.nodes().find((node) => node.id === id);
  }

  /** All nodes, with the effects of cut network links (`cuts`), such as a lost contact with the controller. */
  nodes(): readonly ClusterNode[] {
    const cuts = this.cuts();
    const isKraft = this.controller.quorum.brokersUseKraft;
    const zooKeeperLostMs = isKraft ? undefined : this.zooKeeperLostMs();
    const nodes = this.nodesAsStored();
    if (cuts.length === 0 && zooKeeperLostMs === undefined) return nodes;
    const active = this.activeController();
    const oldEffects = {
      laterCutRenewsMetadata: hasOldEffect(this, 'laterCutRenewsMetadata'),
      messagesShareLinks: hasOldEffect(this, 'messagesShareLinks'),
      decisionsOvertakeFaults: hasOldEffect(this, 'decisionsOvertakeFaults'),
    };
    const inputs = [cuts, nodes, active, zooKeeperLostMs, ...Object.values(oldEffects)];
    const cached = this.cache.linkedNodes;
    if (cached?.inputs.every((input, at) => input === inputs[at])) return cached.nodes;
    const result = withLinkEffects(this, nodes, { cuts, isKraft, zooKeeperLostMs, oldEffects });
    this.cache.linkedNodes = { inputs, nodes: result };
    return result;
  }

  private zooKeeperLostMs(): number | undefined {
    this.cache.zooKeeper ??= { lostMs: withoutZooKeeperSinceMs(this) };
    return this.cache.zooKeeper.lostMs;
  }

  partitionKnownTo(brokerId: number, partition: Partition): Partition | undefined {
    const broker = this.cutOffBroker(brokerId);
    return broker ? believedPartition(this, this.rememberedPast, broker, partition) : partition;
  }

  partitionInMetadataOf(brokerId: number, partition: Partition): Partition | undefined {
    const broker = this.cutOffBroker(brokerId);
    return broker ? partitionInOldMetadata(this, this.rememberedPast, broker, partition) : partition;
  }

  /** Undefined unless the broker misses the controller's decisions. */
  private cutOffBroker(id: number): ClusterNode | undefined {
    const broker = this.cuts().length === 0 ? undefined : this.node(id);
    return broker?.metadataCutSinceMs === undefined ? undefined : broker;
  }

  partitionAtFreezeOf(brokerId: number, partition: Partition): Partition | undefined {
    this.newRecords.flush();
    const endOffset = hasOldEffect(this, 'decisionsOvertakeFaults') ? undefined : lastProcessOffset(this, brokerId);
    return this.earlierPartitions.partition(partition, this.node(brokerId)!.processSinceMs, endOffset);
  }

  electionsSince(sinceMs: number): Iterable<Election> {
    return this.recentElections.since(sinceMs);
  }

  /** The cluster time at which the leader of an epoch wrote the record at an offset. */
  appendTimeMs(key: PartitionKey, leaderEpoch: number, offset: number): number | undefined {
    return this.valueOfAppend('time_ms', key, leaderEpoch, offset);
  }

  appendingLeader(key: PartitionKey, leaderEpoch: number, offset: number): number | undefined {
    return this.valueOfAppend("data ->> 'leader'", key, leaderEpoch, offset);
  }

  /** @param value SQL for a number in the row of the AppendRecord */
  private valueOfAppend(
    value: string,
    { topicKey, partition }: PartitionKey,
    leaderEpoch: number,
    offset: number,
  ): number | undefined {
    this.newRecords.flush();
    const row = this.sql(
      `SELECT ${value} FROM record WHERE offset = (SELECT record FROM batch
         WHERE topic = ? AND partition = ? AND leader_epoch = ? AND base_offset <= ?
         ORDER BY base_offset DESC LIMIT 1)`,
    );
    return row.pluck().get(topicKey, partition, leaderEpoch, offset) as number | undefined;
  }

  /** Nodes without the effects of cut links. */
  private nodesAsStored(): readonly ClusterNode[] {
    const { cache, changedNodes } = this;
    if (cache.nodes && changedNodes.size > 0) {
      const changed = [...changedNodes].map((id) => this.sql('SELECT * FROM node WHERE id = ?').get(id));
      const unchanged = cache.nodes.filter(({ id }) => !changedNodes.has(id));
      const rows = changed.filter((row) => row !== undefined) as NodeRow[];
      cache.nodes = [...unchanged, ...rows.map(nodeFromRow)].sort((a, b) => a.id - b.id);
    }
    // Clearing an empty set takes time too, and each step of the simulation comes here.
    if (changedNodes.size > 0) changedNodes.clear();
    cache.nodes ??= this.readNodes();
    return cache.nodes;
  }

  /** The views of a held file share the connection's cache, so only the first of them reads the table. */
  private readNodes(): readonly ClusterNode[] {
    const read = () => (this.sql('SELECT * FROM node ORDER BY id').all() as NodeRow[]).map(nodeFromRow);
    return this.cached('node', 'all', read);
  }

  /**
   * Two fields are only for KRaft. `lostSinceMs` is the time at which the leader lost its majority or stopped.
   * `unlisted` counts the records up to `sinceMs` that a real metadata log has, but the history does not store, such
   * as NoOpRecords.
   */
  activeController(): ActiveController {
    this.cache.controller ??= this.sql(
      'SELECT id, epoch, since_ms AS sinceMs, lost_since_ms AS lostSinceMs, unlisted FROM controller',
    ).get() as ActiveController;
    return this.cache.controller;
  }

  features(): ReadonlyMap<string, number> {
    const rows = this.sql('SELECT name, level FROM feature').all() as { name: string; level: number }[];
    return new Map(rows.map(({ name, level }) => [name, level]));
  }

  countRecords(types: ReadonlySet<string>, untilMs: number): number {
    this.newRecords.flush();
    return this.recordCount.upTo(types, untilMs);
  }

  partitionCounts(topic: Pick<Topic, 'name' | 'topicId'>): readonly PartitionCount[] {
    return partitionCounts(this, topic);
  }

  lastProcessRecord(nodeId: number): NodeProcessRecord | undefined {
    return lastProcessRecord(this, nodeId);
  }

  startOffset(nodeId: number): number {
    return startOffset(this, nodeId);
  }

  /** Since when (ms) some partition does not have its preferred leader; null if all partitions have it. */
  imbalancedSinceMs(): number | null {
    return (this.sql('SELECT imbalanced_since_ms AS ms FROM controller').get() as { ms: number | null }).ms;
  }

  configs(type: StoredConfigType, name: string): ReadonlyMap<string, string> {
    const { configs } = this.cache;
    const key = `${type} ${name}`;
    const cached = configs.get(key);
    if (cached) return cached;
    const rows = this.sql('SELECT name, value FROM config WHERE type = ? AND resource = ?').raw().all(type, name);
    const found = new Map(rows as [string, string][]);
    configs.set(key, found);
    return found;
  }

  forwardedRequests(): readonly ForwardedRequest[] {
    const read = () =>
      this.sql('SELECT data FROM forwarded_request WHERE until_ms > ? ORDER BY id').pluck().all(this.nowMs);
    const rows = this.cached('forwarded_request', String(this.nowMs), read);
    return (rows as string[]).map((data) => JSON.parse(data) as ForwardedRequest);
  }

  scheduledActions(): readonly ScheduledAction[] {
    return this.cached('scheduled_action', '', () => {
      const rows = this.sql('SELECT data FROM scheduled_action ORDER BY at_ms, id').pluck().all() as string[];
      return rows.map((data) => JSON.parse(data) as ScheduledAction);
    });
  }

  pendingActions(): readonly ScheduledAction[] {
    return this.scheduledActions().filter(({ problem }) => !problem);
  }

  configuredResources(type: StoredConfigType): readonly string[] {
    const query = 'SELECT DISTINCT resource FROM config WHERE type = ? ORDER BY resource';
    return this.cached('config', type, () => this.sql(query).pluck().all(type) as string[]);
  }

  clientQuotas(): ReturnType<ClusterState['clientQuotas']> {
    return readQuotas(this);
  }

  scramCredentials(): readonly ScramCredential[] {
    return readScramCredentials(this);
  }

  acls(): readonly StoredAcl[] {
    return readAcls(this);
  }

  migration(): { readonly phase: MigrationPhase; readonly metadataOffset: number } {
    const read = () => this.sql('SELECT phase, metadata_offset AS metadataOffset FROM migration').get();
    const row = this.cached('migration', '', read) as { phase: MigrationPhase; metadataOffset: number } | undefined;
    return row ?? { phase: 'not-started', metadataOffset: -1 };
  }

  userCreatedZnodes(): readonly UserZnode[] {
    const all = 'SELECT path, data, session, expires_ms AS expiresMs FROM znode ORDER BY path';
    return this.cached('znode', '', () => this.sql(all).all() as UserZnode[]);
  }

  znodeAcl(path: string): StoredZnodeAcl | undefined {
    const data = this.sql('SELECT data FROM znode_acl WHERE path = ?').pluck().get(path) as string | undefined;
    return data === undefined ? undefined : (JSON.parse(data) as StoredZnodeAcl);
  }

  *history(types: readonly RecordType[], { sinceMs, topicId }: HistoryPart = {}): Iterable<LoggedRecord> {
    this.newRecords.flush();
    const afterOffset = sinceMs === undefined ? -1 : lastOffsetBefore(this, sinceMs);
    // Settings name their topic, so the removal of an earlier topic with that name matters too.
    const ofTopic =
      topicId === undefined
        ? ''
        : `AND (instr(data, ?) OR NOT instr(data, '"topicId":') OR type = 'RemoveTopicRecord')`;
    const rows = this.sql(
      `SELECT offset, time_ms, data, cause FROM record WHERE offset > ? AND type IN (${types.map(() => '?').join()})
       ${ofTopic} ORDER BY offset`,
    ).iterate(afterOffset, ...types, ...(topicId === undefined ? [] : [topicId])) as Iterable<{
      offset: number;
      time_ms: number;
      data: string;
      cause: number;
    }>;
    for (const row of rows)
      yield {
        offset: row.offset,
        timeMs: row.time_ms,
        record: wholeRecord(JSON.parse(row.data)),
        cause: row.cause,
      };
  }

  recordTimeMs(offset: number): number | undefined {
    this.newRecords.flush();
    return this.sql('SELECT time_ms FROM record WHERE offset = ?').pluck().get(offset) as number | undefined;
  }

  meta(name: string): string | undefined {
    const read = () => this.sql('SELECT value FROM meta WHERE name = ?').pluck().get(name) as string | undefined;
    return this.cached('meta', name, read);
  }

  /** Writes a value of the whole cluster, such as its clock. The history has no record of this write. */
  writeMeta(name: string, value: string): void {
    // `sql` comes first, because the counted work must not depend on whether the real time has changed.
    const write = this.sql('INSERT OR REPLACE INTO meta (name, value) VALUES (?, ?)', /* updatesCache */ true);
    if (this.meta(name) === value) return;
    write.run(name, value);
    this.reads.set('meta', name, value);
  }
}
