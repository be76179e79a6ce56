import { decodeGroupRecord, type GroupRecord } from '../coordinators/groupRecords';
import { coordinatorPartition } from '../jvm/murmur2';
import { batchesOf } from '../log/read';
import { bytesOfLog } from '../log/segments';
import type { GroupMetadata, JoiningMember } from '../model/groups';
import type { AppendRecord, RecordOf } from '../model/records';
import { offsetsTopic, transactionsTopic } from '../model/topicNames';
import { decodeRecords } from '../protocol/records';
import type { LoggedCluster } from './loggedCluster';
import type { Replica } from './state';

type Write = (passage: string, ...values: readonly object[]) => void;

/** A broker loads or unloads the groups of the internal partitions whose state it has just applied. */
export function moveCoordinators(cluster: LoggedCluster, replicas: readonly Replica[]): void {
  for (const replica of replicas) {
    const { topic } = replica.of;
    if (topic !== offsetsTopic && topic !== transactionsTopic) continue;
    const wasCoordinator = replica.isCoordinator;
    replica.isCoordinator = replica.known?.leader === replica.node.id;
    if (wasCoordinator && replica.isCoordinator) continue;
    if (topic === transactionsTopic) cluster.writeAbout(replica, 'transaction-coordinator');
    else if (cluster.prints(replica.node, 'coordinator-moves')) moveGroups(cluster, replica, wasCoordinator);
  }
}

function moveGroups(cluster: LoggedCluster, replica: Replica, wasCoordinator: boolean): void {
  cluster.writeAbout(replica, 'coordinator-moves', { wasCoordinator });
  const records = wasCoordinator || replica.isCoordinator ? groupRecords(cluster, replica) : [];
  const groups = new Map<string, object>();
  const offsets = new Set<string>();
  for (const record of records) {
    const { group } = record;
    if (record.kind === 'offset')
      offsets[record.value ? 'add' : 'delete'](`${group} ${record.topic} ${record.partition}`);
    if (record.kind !== 'group') continue;
    if (!record.value) groups.delete(group);
    else groups.set(group, { group, ...record.value, count: record.value.members.length });
    for (const member of replica.isCoordinator ? (record.value?.members ?? []) : [])
      cluster.writeAbout(replica, 'member-loaded', member, groups.get(group)!);
  }
  for (const group of groups.values()) cluster.writeAbout(replica, 'group-moves', group);
  const counts = { recordCount: records.length, offsetCount: offsets.size, groupCount: groups.size };
  const bytes = records.length === 0 ? 0 : bytesOfLog(cluster.view, replica.of, replica.log);
  cluster.writeAbout(replica, 'coordinator-moved', { wasCoordinator, bytes }, counts);
}

function groupRecords(cluster: LoggedCluster, { of, log }: Replica, fromOffset?: number): readonly GroupRecord[] {
  return [...batchesOf(cluster.view, of, log, fromOffset)]
    .filter(({ control }) => control === 'none')
    .flatMap((batch) => [...decodeRecords(batch)])
    .flatMap(({ key, value }) => (key && decodeGroupRecord(key, value)) ?? []);
}

/** Some events of a group are only in the records that its coordinator has just appended. */
export function logGroupRecords(append: AppendRecord, cluster: LoggedCluster): void {
  const partition = cluster.partitionOf(append);
  const replica = partition?.topic === offsetsTopic && cluster.nodes.get(append.leader)?.hosted.get(partition);
  if (!replica || !cluster.prints(replica.node, 'group-assigned')) return;
  const records = groupRecords(cluster, replica, append.baseOffset);
  for (const record of records) {
    const write: Write = (passage, ...values) => cluster.writeAbout(replica, passage, ...values, record);
    if ((record.kind === 'group' || record.kind === 'epoch') && !record.value) {
      const offsetCount = records.filter(({ kind }) => kind === 'offset').length;
      // A group that changes its protocol, or loses its last topic, gets a tombstone, too.
      if (cluster.rule === undefined && !cluster.removesTopic && records.every(({ value }) => !value))
        write('group-deleted', { offsetCount });
    } else if (record.kind === 'group' && cluster.groups.get(record.group)?.phase === 'CompletingRebalance') {
      const { members } = record.value!;
      const staticCount = members.filter(({ groupInstanceId }) => groupInstanceId !== null).length;
      if (!cluster.groups.get(record.group)!.written)
        write('group-assigned', record.value!, { count: members.length, staticCount });
    } else if (record.kind === 'epoch') write('group-epoch', record.value!, { metadataHash: 0 });
    else if (record.kind === 'member' && !record.value) write('consumer-leaves', { hasFailed: cluster.rule });
    else if (
      record.kind === 'member' &&
      !cluster.groups.get(record.group)?.members.some(({ memberId }) => memberId === record.member)
    )
      write('consumer-joins');
  }
}

/** The writer for the coordinator of a group or a transactional id. */
function coordinatorWriter(cluster: LoggedCluster, topic: string, key: string, shared: object): Write {
  const { partitions = [] } = [...cluster.topics.values()].find((each) => each.topic === topic) ?? {};
  const partition = partitions[coordinatorPartition(key, partitions.length)];
  return (passage, ...values) =>
    partition && cluster.write(cluster.nodes.get(partition.state.leader), passage, ...values, shared, partition);
}

/** Logs the difference between two states of a classic group. */
export function logGroup({ group, metadata: now }: RecordOf<'GroupMetadataRecord'>, cluster: LoggedCluster): void {
  const before = cluster.groups.get(group);
  if (now) cluster.groups.set(group, now);
  else cluster.groups.delete(group);
  if (!now || now.phase === 'Heard' || before?.phase === 'Heard' || cluster.rule === 'group-loaded') return;
  const phase = before?.written && before.phase === 'CompletingRebalance' ? 'Stable' : (before?.phase ?? 'Empty');
  const write = coordinatorWriter(cluster, offsetsTopic, group, { group, phase, generation: now.generation });
  for (const pending of missingIn(before?.pendingMembers, now.pendingMembers)) write('member-gets-id', pending);
  const begins = now.phase === 'PreparingRebalance' && phase !== 'PreparingRebalance';
  logMembers(cluster, before?.members ?? [], now, begins, write);
  if (before && now.generation > before.generation) write('generation-begins', { count: now.members.length });
}

function logMembers(
  cluster: LoggedCluster,
  before: readonly JoiningMember[],
  now: GroupMetadata,
  begins: boolean,
  write: Write,
): void {
  const [joined] = missingIn(before, now.members);
  const left = missingIn(now.members, before);
  if (joined && left[0]) write('member-replaced', joined, { oldMemberId: left[0].memberId, begins });
  else if (joined) write('member-joins', joined, { begins });
  else if (cluster.rule === 'members-missing' && left[0]) write('members-missing', { left });
  else if (left[0])
    for (const member of left)
      write(cluster.rule ? 'member-fails' : 'member-leaves', member, { begins: begins && member === left[0] });
  else if (begins) {
    const member = now.members.find(({ hasJoined }) => hasJoined);
    if (member) write('member-rejoins', member, { leads: member.memberId === now.leader });
  }
}

function missingIn<T extends { readonly memberId: string }>(known: readonly T[] = [], all: readonly T[] = []): T[] {
  return all.filter(({ memberId }) => !known.some((each) => each.memberId === memberId));
}
