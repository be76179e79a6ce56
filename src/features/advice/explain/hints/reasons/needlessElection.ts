import type { ElectionType } from '../../../../../base/protocol/fields';
import { partitionText } from '../../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../../base/text/phrase';
import type { Partition, Topic } from '../../../../../sim/model/cluster';
import { findPartition } from '../../../../../sim/model/findPartition';
import { isBroker } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../../sim/model/topicNames';
import { isElectionNeeded } from '../../../../../sim/rules/election';
import { currentActivity } from '../../../../common/activity/current';
import type { ToolRun } from '../../../../common/command/toolRuns/toolWatcher';
import { explained, firstReason, inOneText, type Reason, reasonText } from './reason';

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
  const note = only ? noteOnPartition(only, electionType) : notesOnSeveral[electionType];
  if (!note || electionType !== 'preferred' || currentActivity().isFromMemory) return note;
  const topics = view
    .topics()
    .filter(({ name }) => (topicPartitions ? results.some(({ topic }) => topic === name) : !isInternalTopic(name)));
  const advice = reasonText(oneLeaderReason(view, topics));
  return advice ? inOneText([note, advice]) : note;
}

const notesOnSeveral: Readonly<Record<ElectionType, Phrase>> = {
  preferred: [
    'No election was needed: each selected partition is led by its preferred replica, the first in Replicas.',
  ],
  unclean: ['No election was needed: each selected partition has a leader. An unclean election keeps it.'],
};

/** Says so if one broker is the preferred leader of a whole topic, or of all these topics. */
function oneLeaderReason(view: StoredCluster, topics: readonly Topic[]): Reason | undefined {
  if (view.nodes().filter(isBroker).length < 2) return undefined;
  return firstReason([...topics.map((topic) => [topic]), topics], (group) => {
    const [id, ...others] = group.flatMap((topic) => view.partitions(topic).map(({ replicas }) => replicas[0]!));
    if (id === undefined || others.length === 0 || others.some((other) => other !== id)) return undefined;
    const fact: Phrase =
      group.length === 1
        ? ['Broker {0} is first in every partition of {1}.', id, group[0]!.name]
        : ['Broker {0} is first in every partition of these {1} topics.', id, group.length];
    const way: Phrase = [
      'To spread the leaders, put other brokers first with kafka-reassign-partitions, and elect again.',
    ];
    return explained(inOneText([fact, way]), 'reassignment');
  });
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
