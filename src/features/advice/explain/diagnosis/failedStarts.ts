import { logFacts } from '../../../../base/profiles/logFacts';
import type { Phrase } from '../../../../base/text/phrase';
import { storedMeta } from '../../../../sim/cluster/servers/describedNode';
import type { FailedStart } from '../../../../sim/model/failedActions';
import { addressText } from '../../../../sim/model/listeners';
import { hasProcess } from '../../../../sim/model/liveness';
import { allDirsOf } from '../../../../sim/model/logDirs';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { unopenedListener } from '../../../../sim/nodeLogs/failedStarts';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { earlierIdText } from '../../../otherClusters/composeAdvice/idRepair';

/** The failed starts after which the node has not run, oldest first. */
export function failedStarts(view: StoredCluster): readonly FailedStart[] {
  return view.past.failedActions(1).flatMap(({ action, nextOffset }) => {
    if (action.kind !== 'start') return [];
    const node = view.node(action.nodeId);
    if (node && hasProcess(node)) return [];
    for (const { record } of view.past.records({ type: 'NodeProcessRecord', firstOffset: nextOffset }))
      if (
        record.type === 'NodeProcessRecord' &&
        hasProcess(record) &&
        (record.id === action.nodeId || action.nodeId < 0)
      )
        return [];
    return [action];
  });
}

/** Kafka's error for a failed start, if the failure has stored one. */
export function errorOf(failure: FailedStart): string | undefined {
  if (failure.reason === 'invalid-setting') return `${failure.exceptionClass}: ${failure.message}`;
  if (failure.reason === 'other-cluster') return 'INCONSISTENT_CLUSTER_ID';
  return 'message' in failure ? failure.message : undefined;
}

/** The last attempt to start a node, if it has failed. Its id may be that of a running node, or of none. */
export function lastStartIfFailed(view: StoredCluster): FailedStart | undefined {
  const last = view.past.failedActions(1).findLast(({ action }) => action.kind === 'start');
  if (last?.action.kind !== 'start') return undefined;
  for (const { record } of view.past.records({ type: 'NodeProcessRecord', firstOffset: last.nextOffset })) {
    if (record.type === 'NodeProcessRecord' && hasProcess(record)) return undefined;
  }
  return last.action;
}

export function failedStartText(view: StoredCluster, failure: FailedStart): Phrase {
  const [storedId, quoted] = [earlierId(view, failure), loggedError(view, failure)];
  const cause: Phrase = ['Cause: {0}.', startCause(view, failure)];
  const withLog: Phrase =
    failure.nodeId < 0
      ? cause
      : ['{0} {1}', cause, ['See: {0}', suggested`kafka-lab log ${failure.nodeId} --level ERROR`]];
  const reason = storedId === undefined ? (quoted ?? withLog) : earlierIdText(storedId, quoted);
  if (failure.nodeId < 0) return ['A start of a node has failed. {0}', reason];
  return ['A start of node {0} has failed. {1}', failure.nodeId, reason];
}

/** The error as the node's log has it, unless that is only a code. */
function loggedError({ profile }: StoredCluster, failure: FailedStart): string | undefined {
  if (failure.reason === 'other-owner' && !logFacts[profile.toolVersion].logsStoredOwnerError) return undefined;
  return failure.reason === 'other-cluster' ? undefined : errorOf(failure);
}

/** Why a start has failed, as the node's log tells it. It quotes only messages that the log has in every release. */
export function startCause({ profile }: StoredCluster, failure: FailedStart): Phrase {
  switch (failure.reason) {
    case 'invalid-setting':
    case 'wrong-storage':
      return failure.message.replace(/\.$/, '');
    case 'full-disk':
      return ['its disk was full'];
    case 'failed-dirs':
      return ['a log directory that it needs had failed'];
    case 'other-cluster':
      return ['its disk belonged to another cluster'];
    case 'other-owner':
      return failure.storedClusterId === undefined
        ? ['its disk belonged to broker {0}', failure.storedId]
        : ['its disk belonged to another cluster'];
    case 'id-taken':
      return ['another session still had its id'];
    case 'no-zookeeper':
      return ['it could not reach ZooKeeper'];
    case 'no-voters':
      return ['it lacked controller.quorum.voters, which a static quorum needs'];
    case 'dir-locked':
      return ['another process had locked {0}', failure.dir];
    case 'controller-port-taken':
      return ['another process had port {0}', failure.listener.port];
    case 'wrong-address': {
      const listener = unopenedListener(profile, failure);
      if (!listener) return ['another broker had registered its address'];
      return failure.isTaken
        ? ['another process had port {0}', listener.port]
        : ['it could not listen on {0}', addressText(listener)];
    }
  }
}

/** The other id that a failed process has found on its disk, unless that node runs. */
function earlierId(view: StoredCluster, { attempt }: FailedStart): number | undefined {
  if (!attempt) return undefined;
  const usedIds = [
    attempt.id,
    ...view
      .nodes()
      .filter(hasProcess)
      .map(({ id }) => id),
  ];
  return allDirsOf(attempt)
    .map((dir) => storedMeta(view, attempt, dir)?.nodeId)
    .find((id) => id !== undefined && !usedIds.includes(id));
}
