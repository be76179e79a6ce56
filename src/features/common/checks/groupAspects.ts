import { coordinatorPartition } from '../../../base/jvm/murmur2';
import { hasOldEffect } from '../../../base/oldEffects';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Message } from '../../../base/text/phrase';
import type { Group } from '../../../sim/coordinators/groupLoader';
import { findGroup, groupStateOf, readableGroup } from '../../../sim/coordinators/groups';
import { hasActiveLeader } from '../../../sim/log/replication';
import { hasOldChecks } from '../../../sim/model/ledger';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { partitionLags } from '../command/cluster/partitionLags';
import { existenceStates, type SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';
import { requireKnownLog } from './partitionAspects';
import type { RealCommit, RealGroup, RealView } from './realView';

const groupStates = [
  'Empty',
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
  'Stable',
  'Dead',
] as const;

const groupNotFound = (id: string) =>
  new NotFoundError(['there is no group {0}', id], [['no consumer has joined it or committed an offset']]);

const noOffset = (id: string, partitionName: string): Message =>
  partitionName === ''
    ? ['group {0} has committed no offset', id]
    : ['group {0} has committed no offset of {1}', id, partitionName];

/** @throws NotFoundError if no coordinator can say whether the group exists */
function existingGroup(view: StoredCluster, id: string): Group | undefined {
  const group = findGroup(view, id);
  const topic = view.topic(offsetsTopic);
  const place = topic && view.partition(topic, coordinatorPartition(id, view.partitionCount(topic)));
  if (group || !place || hasActiveLeader(view, place) || hasOldChecks(view)) return group;
  const reason: Message = ['{0} has no working leader', partitionText(place)];
  throw new NotFoundError(['group {0} has no coordinator', id], [reason]);
}

function groupOf(view: StoredCluster, id: string): Group {
  const group = existingGroup(view, id);
  if (!group) throw groupNotFound(id);
  return group;
}

/** The offsets that the coordinator returns. The log also has commits that have failed or still wait. */
function offsetsOf(view: StoredCluster, id: string): Group['offsets'] {
  const { offsets } = groupOf(view, id);
  return hasOldChecks(view) ? offsets : (readableGroup(view, id)?.offsets ?? new Map());
}

/**
 * The lag of a group: the number of records between its committed offset and the high watermark. If `partitionName` is
 * '', it is the sum over all partitions with a committed offset.
 */
function lagOf(view: StoredCluster, id: string, partitionName: string): number {
  const offsets = [...offsetsOf(view, id).values()].filter((each) => ['', partitionText(each)].includes(partitionName));
  if (offsets.length === 0) throw new NotFoundError(noOffset(id, partitionName));
  const lags = partitionLags(view, offsets);
  for (const { partition } of lags) requireKnownLog(view, partition);
  if (lags.length === 0 && !hasOldEffect(view, 'deletedTopicHasNoLag'))
    throw new NotFoundError(['there is no partition {0}', partitionText(offsets[0]!)]);
  return lags.reduce((sum, { lag }) => sum + lag, 0);
}

async function realGroupOf(cluster: RealView, id: string): Promise<RealGroup> {
  const group = await cluster.group(id);
  if (!group) throw groupNotFound(id);
  return group;
}

/** The offsets that a group of a real cluster has committed, in one partition or in all (''). Never empty. */
async function committedOf(cluster: RealView, id: string, partitionName: string): Promise<readonly RealCommit[]> {
  await realGroupOf(cluster, id);
  const offsets = [...(await cluster.committedOffsets(id))].flatMap(([key, committed]) =>
    partitionName === '' || key === partitionName ? [committed] : [],
  );
  if (offsets.length === 0) throw new NotFoundError(noOffset(id, partitionName));
  return offsets;
}

/** What a check can read of a consumer group, by its id. */
export const groupChecks: SubjectKind<string> = {
  aspects: {
    existence: {
      kind: 'state',
      label: (id) => ['group {0}', id],
      read: (view, id) => (existingGroup(view, id) ? 'there' : 'gone'),
      notFoundError: (_view, id) => groupNotFound(id),
      readFromRealCluster: async (cluster, id) => ((await cluster.group(id)) ? 'there' : 'gone'),
    },
    state: {
      kind: 'text',
      words: groupStates,
      label: (id) => ['state of group {0}', id],
      read: (view, id) => groupStateOf(view, groupOf(view, id)),
      readFromRealCluster: async (cluster, id) => (await realGroupOf(cluster, id)).state,
    },
    members: {
      kind: 'number',
      label: (id) => ['number of members of group {0}', id],
      read: (view, id) => {
        const { metadata, consumer } = groupOf(view, id);
        // `metadata` is the last stored generation of a classic group. `consumer` is set if the group uses KIP-848.
        return metadata?.members.length ?? consumer?.members.size ?? 0;
      },
      readFromRealCluster: async (cluster, id) => (await realGroupOf(cluster, id)).members,
    },
    generation: {
      kind: 'number',
      label: (id) => ['generation of group {0}', id],
      read: (view, id) => groupOf(view, id).metadata?.generation ?? 0,
    },
    offset: {
      kind: 'number',
      argument: 'required', // In a check, a partition name such as "orders-0" follows the word "offset".
      label: (id, partitionName) => ['offset of {0} in group {1}', partitionName, id],
      read: (view, id, partitionName) => {
        const committed = offsetsOf(view, id).get(partitionName);
        if (!committed) throw new NotFoundError(noOffset(id, partitionName));
        return committed.offset;
      },
      readFromRealCluster: async (cluster, id, partitionName) =>
        (await committedOf(cluster, id, partitionName))[0]!.offset,
    },
    lag: {
      kind: 'number',
      argument: 'optional',
      label: (id, partitionName) =>
        partitionName === '' ? ['lag of group {0}', id] : ['lag of group {0} at {1}', id, partitionName],
      read: lagOf,
      readFromRealCluster: async (cluster, id, partitionName) => {
        let lag = 0;
        for (const committed of await committedOf(cluster, id, partitionName))
          lag += Math.max(0, (await cluster.offset(committed, 'high watermark')) - committed.offset);
        return lag;
      },
    },
  },
  states: existenceStates, // The short forms "group g exists" and "group g gone".
};
