import { fileSystem } from '../../../../host/host';
import type { ClusterView } from '../../../../sim/model/turn';

/** With more partitions, a trial takes too long. */
const maxTrialPartitions = 5000;

/** The number of partitions in all topics. */
export function partitionTotal(view: ClusterView): number {
  return view.topics().reduce((sum, each) => sum + view.partitionCount(each), 0);
}

/** Whether the cluster is small enough for trials. */
export function allowsTrials(view: ClusterView): boolean {
  return partitionTotal(view) <= maxTrialPartitions;
}

/** To copy a larger file takes too long for a text that the user has not asked for. */
const maxCopiedBytes = 100 * 1024 * 1024;

/** Like `allowsTrials`, for a hint or a report. @param path the cluster's file */
export function allowsQuickTrial(view: ClusterView, path: string): boolean {
  return allowsTrials(view) && fileSystem().status(path).size <= maxCopiedBytes;
}
