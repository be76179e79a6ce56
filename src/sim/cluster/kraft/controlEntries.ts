import { encodeMessage } from '../../../base/protocol/flexibleMessage';
import { kraftVersion, kraftVoters, leaderChange } from '../../../base/protocol/metadataRecords';
import type { QuorumVoter } from '../../model/storage';
import type { ClusterView } from '../../model/turn';
import type { ControlRecord } from './controlBatch';
import { voters } from './quorum';
import type { MetadataEntry } from './readMetadataLog';
import { voterAddress } from './voterAddress';

/** An encoder for each type of entry that can be a Raft control record. */
const controlRecords: Readonly<Record<string, (view: ClusterView, entry: MetadataEntry) => ControlRecord>> = {
  // We do not simulate votes. The record lists the smallest majority, with the leader first.
  LeaderChangeMessage: (view, { fields, timeMs }) => {
    const leaderId = Number(fields.leaderId);
    const ids = votersAt(view, timeMs);
    const granting = [leaderId, ...ids.filter((id) => id !== leaderId)].slice(0, Math.floor(ids.length / 2) + 1);
    const toVoters = (each: readonly number[]) => each.map((voterId) => ({ voterId }));
    return [
      'LEADER_CHANGE',
      encodeMessage(leaderChange, { leaderId, voters: toVoters(ids), grantingVoters: toVoters(granting) }),
    ];
  },
  FeatureLevelRecord: (_, { fields }) => [
    'KRAFT_VERSION',
    encodeMessage(kraftVersion, { kRaftVersion: Number(fields.featureLevel) }),
  ],
  VotersRecord: (view, { fields }) => [
    'KRAFT_VOTERS',
    encodeMessage(kraftVoters, {
      voters: (JSON.parse(String(fields.voters)) as readonly VoterKey[]).map((key) => voterOf(view, key)),
    }),
  ],
};

/** Whether an entry of the metadata log is a control record. For kraft.version, this requires a dynamic quorum. */
export function isControlEntry(view: ClusterView, { type, fields, offset }: MetadataEntry): boolean {
  if (type === 'FeatureLevelRecord')
    // `quorumVoters` is null for a static quorum. In Kafka 3.9 a quorum can only be dynamic from its start. So that
    // release has this control record only at offset 1, directly after the first LeaderChangeMessage.
    return (
      fields.name === 'kraft.version' &&
      view.quorumVoters() !== null &&
      (view.profile.canMakeQuorumDynamic || offset === 1)
    );
  return type in controlRecords;
}

/** Converts an entry to a control record. `isControlEntry` must be true for it. */
export function controlRecordOf(view: ClusterView, entry: MetadataEntry): ControlRecord {
  return controlRecords[entry.type]!(view, entry);
}

/**
 * The ids of the voters at a time (ms). The first VotersRecord also counts for earlier times, because a dynamic quorum
 * writes it only after its first election.
 */
function votersAt(view: ClusterView, atMs: number): readonly number[] {
  let found: readonly QuorumVoter[] | undefined;
  for (const { record, timeMs } of view.history(['VotersRecord']))
    if (record.type === 'VotersRecord' && (!found || timeMs <= atMs)) found = record.voters;
  return (found ?? voters(view)).map(({ id }) => id);
}

interface VoterKey {
  readonly voterId: number;
  readonly voterDirectoryId: string;
}

function voterOf(view: ClusterView, key: VoterKey) {
  const node = view.node(key.voterId);
  return {
    ...key,
    endpoints: node ? [{ name: 'CONTROLLER', ...voterAddress(node) }] : [],
    kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
  };
}
