import type { ElectionType } from '../../../../../base/protocol/fields';
import { partitionText } from '../../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../../base/text/phrase';
import type { Partition } from '../../../../../sim/model/cluster';
import { findPartition } from '../../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { isElectionNeeded } from '../../../../../sim/rules/election';
import type { ToolRun } from '../../../../common/command/toolWatcher';

/** Why a tool's election has changed nothing. Undefined if a leader was elected, or if an election has failed. */
export function needlessElectionNote(view: StoredCluster, run: ToolRun): Phrase | undefined {
  const election = run.trace.all.find((entry) => entry.kind === 'exchange' && entry.apiKey === 'ElectLeaders');
  if (election?.response?.errorCode !== 'NONE') return undefined;
  const { electionType, topicPartitions } = election.request;
  const results = election.response.replicaElectionResults.flatMap(({ topic, partitionResult }) =>
    partitionResult.map(({ partitionId, errorCode }) => ({ topic, partition: partitionId, errorCode })),
  );
  if (results.some(({ errorCode }) => errorCode !== 'ELECTION_NOT_NEEDED')) return undefined;
  if (topicPartitions !== null && results.length === 0) return undefined;
  const only = results.length === 1 ? findPartition(view, results[0]!) : undefined;
  if (only) return noteOnPartition(only, electionType);
  return electionType === 'preferred'
    ? ['No election was needed: each selected partition is led by its preferred replica, the first in Replicas.']
    : ['No election was needed: each selected partition has a leader. An unclean election keeps it.'];
}

function noteOnPartition(partition: Partition, type: ElectionType): Phrase | undefined {
  // The leader may have changed since the response.
  if (isElectionNeeded(partition, type, () => true)) return undefined;
  const [name, { leader }] = [partitionText(partition), partition];
  return type === 'preferred'
    ? ['No election was needed: {0} already has its preferred leader, broker {1}, the first in Replicas.', name, leader]
    : [
        'No election was needed: broker {1} leads {0}. An unclean election is for a partition without a leader.',
        name,
        leader,
      ];
}
