import { byRules } from '../../../../base/orderedRules';
import { missingBytes } from '../../../../sim/log/partialCopy';
import { hasActiveLeader } from '../../../../sim/log/replication';
import { throttledFetchRate } from '../../../../sim/log/replicationThrottle';
import type { Partition } from '../../../../sim/model/cluster';
import { throttledReplicasConfigs } from '../../../../sim/model/knowledge';
import { isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { unmeetableSizeLimit } from '../../../common/obstacles/blockedWrites';
import type { Words } from '../diagnosis/trials';
import { serverOptions } from './reassignmentPlans';

// The repairs that change a setting, in every topic that it holds back.

/** More commands would fill the screen. The outcome of the trial then counts what is left. */
const maxTopics = 10;
const rateSettings = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];
const defaultSizeLimit = 'max.message.bytes=1048588';

/** The command that changes the settings of a partition's topic. */
export function alterTopic(view: StoredCluster, { topic, leader }: Partition, ...change: Words): Words {
  return ['kafka-configs', ...serverOptions(view, leader), '--alter', '--topic', topic, ...change];
}

/** The topic of `first`, and then the others that have such a partition. */
function topicsWith(
  view: StoredCluster,
  first: Partition,
  isAffected: (each: Partition) => boolean,
): readonly string[] {
  const isListed = (each: Partition): boolean => hasActiveLeader(view, each) && isAffected(each);
  return view
    .topics()
    .filter((topic) => topic.name === first.topic || (!topic.deleting && view.partitions(topic).some(isListed)))
    .map(({ name }) => name)
    .sort(byRules((name) => name !== first.topic));
}

/** The replicas that lack records and must copy them under a throttle. */
export function throttledCopies(view: StoredCluster, partition: Partition): readonly number[] {
  return partition.replicas.filter(
    (id) =>
      view.node(id) && throttledFetchRate(view, partition, id) !== undefined && missingBytes(view, partition, id) > 0,
  );
}

/** A throttle needs a topic's list and a broker's rate. So it deletes the one that takes fewer commands. */
export function throttleRemoval(view: StoredCluster, first: Partition): readonly Words[] {
  const deletion = (type: 'topic' | 'broker', name: string, settings: readonly string[], entity: Words): Words[] => {
    const present = settings.filter((setting) => view.configs(type, name).has(setting));
    const tool = ['kafka-configs', ...serverOptions(view, first.leader), '--alter'];
    return present.length > 0 ? [[...tool, ...entity, '--delete-config', present.join()]] : [];
  };
  const topics = topicsWith(view, first, (each) => throttledCopies(view, each).length > 0);
  const ofTopics = topics.flatMap((name) => deletion('topic', name, throttledReplicasConfigs, ['--topic', name]));
  const brokers = view.nodes().filter(isBroker);
  const ofBrokers = [
    ...deletion('broker', '', rateSettings, ['--broker-defaults']),
    ...brokers.flatMap(({ id }) => deletion('broker', String(id), rateSettings, ['--broker', String(id)])),
  ];
  // The tool changes a broker's own setting only while that broker answers.
  const canChangeRates = brokers.every(({ process }) => process === 'running');
  return canChangeRates && ofBrokers.length < ofTopics.length ? ofBrokers : ofTopics.slice(0, maxTopics);
}

export function sizeLimitRepair(view: StoredCluster, first: Partition): readonly Words[] {
  return topicsWith(view, first, (each) => unmeetableSizeLimit(view, each) !== undefined)
    .slice(0, maxTopics)
    .map((topic) => alterTopic(view, { ...first, topic }, '--add-config', defaultSizeLimit));
}
