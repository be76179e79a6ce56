import { topicConfigDescriber } from '../../../sim/cluster/configs/describeTopicConfigs';
import { brokerConfigState, catalogOf, firstLiveBroker } from '../../../sim/cluster/nodeConfigs';
import type { Topic } from '../../../sim/model/cluster';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { type Aspect, existenceStates, type SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';
import {
  countedPartitions,
  type PartitionCount,
  partitionCounts,
  realPartitionCount,
  whyCounted,
} from './partitionCounts';
import { isTooHigh } from './pattern';
import { realConfig, realTopicOf } from './realView';
import { topicNotFound } from './reasons';

function topicOf(view: StoredCluster, name: string): Topic {
  const topic = view.topic(name);
  if (!topic) throw topicNotFound(view, name);
  return topic;
}

function countAspect(count: PartitionCount): Aspect<string> {
  const counted = (view: StoredCluster, name: string) => countedPartitions(view, [topicOf(view, name)], count);
  return {
    kind: 'number',
    label: (name) => [`number of ${count.title} of topic {0}`, name],
    read: (view, name) => counted(view, name).length,
    readFromRealCluster: async (cluster, name) =>
      realPartitionCount(cluster, name, await realTopicOf(cluster, name), count),
    explainFailure: (view, name, pattern) => {
      const partitions = counted(view, name);
      return isTooHigh(partitions.length, pattern) ? whyCounted(view, partitions, count) : [];
    },
  };
}

function configOf(view: StoredCluster, name: string, config: string): string {
  const overrides = view.configs('topic', topicOf(view, name).name);
  const describe = topicConfigDescriber(catalogOf(view), brokerConfigState(view, firstLiveBroker(view)));
  const found = describe(overrides).find((each) => each.name === config);
  if (!found) throw new NotFoundError(['topics have no setting {0}', config]);
  return found.value ?? '';
}

/** With -1, Kafka keeps the records for ever. */
function retentionOf(text: string): number {
  return text === '-1' ? Number.POSITIVE_INFINITY : Number(text);
}

/** A setting as a number, so that a check can use "at least" and "at most". */
function numberSettingAspect(config: string, parse: (text: string) => number): Aspect<string> {
  return {
    kind: 'number',
    label: (name) => ['{0} of topic {1}', config, name],
    read: (view, name) => parse(configOf(view, name, config)),
    readFromRealCluster: async (cluster, name) => {
      await realTopicOf(cluster, name);
      return parse(await realConfig(cluster, 'topic', name, config));
    },
  };
}

/**
 * The properties (aspects) of a topic that a check can read. The subject is the topic's name. `read` gets the value
 * from the simulated cluster, and `readFromRealCluster` gets it from a real Kafka cluster.
 */
export const topicChecks: SubjectKind<string> = {
  aspects: {
    existence: {
      kind: 'state',
      label: (name) => ['topic {0}', name],
      read: (view, name) => {
        const topic = view.topic(name);
        if (!topic) return 'gone';
        return topic.deleting ? 'marked for deletion' : 'there';
      },
      readFromRealCluster: async (cluster, name) => ((await cluster.partitions(name)) ? 'there' : 'gone'),
      notFoundError: topicNotFound, // Reported if the check fails because the topic does not exist.
    },
    partitions: {
      kind: 'number',
      onlyGrows: true,
      label: (name) => ['number of partitions of topic {0}', name],
      read: (view, name) => view.partitionCount(topicOf(view, name)),
      readFromRealCluster: async (cluster, name) => (await realTopicOf(cluster, name)).length,
    },
    'replication-factor': {
      kind: 'number',
      label: (name) => ['replication factor of topic {0}', name],
      read: (view, name) => view.partitions(topicOf(view, name))[0]?.replicas.length ?? 0,
      readFromRealCluster: async (cluster, name) => (await realTopicOf(cluster, name))[0]?.replicas.length ?? 0,
    },
    offline: countAspect(partitionCounts.offline),
    'under-replicated': countAspect(partitionCounts['under-replicated']),
    'under-min-isr': countAspect(partitionCounts['under-min-isr']),
    'not-preferred': countAspect(partitionCounts['not-preferred']),
    config: {
      kind: 'text',
      // The argument is the configuration's name, as in "topic orders config retention.ms 1000".
      argument: 'required',
      label: (name, config) => ['{0} of topic {1}', config, name],
      read: configOf,
      readFromRealCluster: async (cluster, name, config) => {
        await realTopicOf(cluster, name);
        return realConfig(cluster, 'topic', name, config);
      },
    },
    'retention-ms': numberSettingAspect('retention.ms', retentionOf),
    'min-isr': numberSettingAspect('min.insync.replicas', Number),
    overrides: {
      kind: 'text',
      isPlural: true,
      label: (name) => ['own settings of topic {0}', name],
      read: (view, name) =>
        Array.from(view.configs('topic', topicOf(view, name).name), (entry) => entry.join('='))
          .sort()
          .join(),
    },
  },
  // The short checks "topic orders exists" and "topic orders gone".
  states: existenceStates,
};
