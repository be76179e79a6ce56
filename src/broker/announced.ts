import type { Topic } from '../model/cluster';
import type { ClusterView } from '../model/turn';

/** The topics that brokers know. They no longer know a topic that waits for deletion. */
export function announcedTopics(view: ClusterView): readonly Topic[] {
  const unannounced = view.controller.topics.unannounced(view);
  return view.topics().filter((topic) => {
    const hiddenPartitions = unannounced.get(topic.topicId);
    return !topic.deleting && (!hiddenPartitions || hiddenPartitions.size !== view.partitionCount(topic));
  });
}
