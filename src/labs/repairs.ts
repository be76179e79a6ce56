import type { StoredCluster } from '../model/storedCluster';

/**
 * Commands that may put right what a learner did by mistake, each for itself. The simplest come first.
 * @param topics names of the topics that existed when the step began
 */
export function possibleRepairs(view: StoredCluster, topics: readonly string[]): readonly string[] {
  const down = view.nodes().filter(({ process }) => process === 'stopped' || process === 'killed');
  const added = view.topics().filter(({ name }) => !topics.includes(name));
  return [
    ...down.map(({ id, role }) => `kafka-lab ${role === 'controller' ? 'controller' : 'broker'} start ${id}`),
    'kafka-lab clock advance 20s',
    ...added.map(({ name }) => `kafka-topics --bootstrap-server localhost:9092 --delete --topic ${name}`),
  ];
}
