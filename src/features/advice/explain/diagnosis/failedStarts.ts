import type { Phrase } from '../../../../base/text/phrase';
import { storedMeta } from '../../../../sim/cluster/servers/describedNode';
import type { FailedStart } from '../../../../sim/model/failedActions';
import { hasProcess } from '../../../../sim/model/liveness';
import { allDirsOf } from '../../../../sim/model/logDirs';
import type { StoredCluster } from '../../../../sim/model/storedCluster';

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
  const error: Phrase = errorOf(failure) ?? ['See: kafka-lab log {0} --level ERROR', failure.nodeId];
  const storedId = earlierId(view, failure);
  const reason: Phrase =
    storedId === undefined
      ? error
      : ['Its disk has the id {0}. To keep the records, use that id again. Kafka says: {1}', storedId, error];
  if (failure.nodeId < 0) return ['A start of a node has failed. {0}', reason];
  return ['A start of node {0} has failed. {1}', failure.nodeId, reason];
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
