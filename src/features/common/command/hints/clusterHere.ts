import { fixedCommand, type Phrase } from '../../../../base/text/phrase';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { pathExists } from '../../../../storage/store/clusterFile';
import { currentActivity } from '../../activity/current';
import { mayShow } from '../../activity/mayShow';
import type { CliContext } from '../context';

export const hasCluster = ({ path }: CliContext): boolean => pathExists(path);

export function whereClusterIs(context: CliContext): Phrase {
  if (!hasCluster(context)) return ['This folder has no cluster. Create one: {0}', fixedCommand`kafka-lab init`];
  return ['Commands here use {0}: {1}', currentActivity().clusterName(), context.path];
}

/** The nodes that a hint may name. Empty if the learner must find out about them. */
export function nodesForHint(context: CliContext): readonly ClusterNode[] {
  if (!mayShow('causes') || !hasCluster(context)) return [];
  return context.withCluster(context.path, ({ view }) => view.nodes());
}
