import type { StoredCluster } from '../model/storedCluster';
import { shellText } from '../text/shell';

/** Gives the cluster time to notice a dead broker. */
export const waiting = 'kafka-lab clock advance 20s';

const server = '--bootstrap-server localhost:9092';

/**
 * For each stopped node, fault, topic and setting of a cluster, the command that takes it away. The commands that are
 * new since the beginning of a step may correct a learner's mistake.
 */
export function reversals(view: StoredCluster): readonly string[] {
  const ofNodes = view.nodes().flatMap(({ id, role, process }) => {
    if (process === 'running') return [];
    if (process === 'paused') return [`kafka-lab fault resume ${id}`];
    return [`kafka-lab ${role === 'controller' ? 'controller' : 'broker'} start ${id}`];
  });
  const ofFaults = view.faults().map(({ kind, target }) => {
    if (kind === 'stepwise') return 'kafka-lab replication settled';
    return kind === 'slow-follower' ? `kafka-lab fault clear ${target}` : 'kafka-lab fault clear';
  });
  const ofSettings = (['topic', 'broker'] as const).flatMap((type) =>
    view.configuredResources(type).flatMap((name) => {
      const entity = `--entity-type ${type}s ${name === '' ? '--entity-default' : `--entity-name ${name}`}`;
      return [...view.configs(type, name).keys()].map(
        (key) => `kafka-configs ${server} --alter ${entity} --delete-config ${shellText([key])}`,
      );
    }),
  );
  const ofTopics = view
    .topics()
    .filter(({ name }) => !name.startsWith('__'))
    .map(({ name }) => `kafka-topics ${server} --delete --topic ${name}`);
  return [...new Set([...ofNodes, ...ofFaults, ...ofSettings, ...ofTopics])];
}
