import { english, type Phrase } from '../../../base/text/phrase';
import { topicConfigDescriber } from '../../../sim/cluster/configs/describeTopicConfigs';
import { brokerConfigState, catalogOf, firstLiveBroker } from '../../../sim/cluster/nodeConfigs';
import type { Partition, Topic } from '../../../sim/model/cluster';
import { minInsyncReplicas } from '../../../sim/model/effectiveConfig';
import { aliveBrokerIds } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { type Aspect, existenceStates, type SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';
import { isTooHigh } from './pattern';
import { type RealPartition, realConfig, realTopicOf } from './realView';
import { topicNotFound, whyNotLeading, whyOutOfSync } from './reasons';

function topicOf(view: StoredCluster, name: string): Topic {
  const topic = view.topic(name);
  if (!topic) throw topicNotFound(view, name);
  return topic;
}

/** Facts that decide whether a partition is counted. */
interface CountContext {
  /** Broker ids. */
  readonly alive: ReadonlySet<number>;
  readonly minIsr: number;
}

/** Limits of `outOfSyncReasons`: the partitions that it examines, and the reasons that it returns. */
const maxPartitions = 20;
const maxReasons = 3;

/** Why replicas of these partitions are not in sync. A reason that applies to many partitions is listed once. */
function outOfSyncReasons(view: StoredCluster, partitions: readonly Partition[]): readonly Phrase[] {
  const reasons = new Map<string, Phrase>();
  const underReplicated = partitions.filter(({ isr, replicas }) => isr.length < replicas.length);
  for (const partition of underReplicated.slice(0, maxPartitions)) {
    const missing = partition.replicas.filter((id) => !partition.isr.includes(id));
    for (const why of whyOutOfSync(view, partition, missing)) reasons.set(english(why), why);
  }
  return [...reasons.values()].slice(0, maxReasons);
}

function preferredLeaderReasons(view: StoredCluster, partitions: readonly Partition[]): readonly Phrase[] {
  return partitions.slice(0, 1).flatMap((partition) => whyNotLeading(view, partition, partition.replicas[0]!));
}

type Title =
  | 'partitions'
  | 'offline partitions'
  | 'under-replicated partitions'
  | 'partitions under min ISR'
  | 'non-preferred leaders';

/** An aspect that counts the matching partitions of a topic, in the simulation or on a real cluster. */
function countAspect(
  title: Title,
  matches: (partition: RealPartition, context: CountContext) => boolean,
  reasonsFor = outOfSyncReasons,
): Aspect<string> {
  const matching = (view: StoredCluster, name: string) => {
    const topic = topicOf(view, name);
    const alive = aliveBrokerIds(view);
    const contextOf = (leader: number) => ({ alive, minIsr: minInsyncReplicas(view, topic.name, leader) });
    return view.partitions(topic).filter((partition) => matches(partition, contextOf(partition.leader)));
  };
  return {
    kind: 'number',
    label: (name) => [`number of ${title} of topic {0}`, name],
    read: (view, name) => matching(view, name).length,
    readFromRealCluster: async (cluster, name) => {
      const partitions = await realTopicOf(cluster, name);
      const minIsr = Number(await cluster.config('topic', name, 'min.insync.replicas'));
      const context = { alive: new Set(await cluster.aliveBrokers()), minIsr };
      return partitions.filter((partition) => matches(partition, context)).length;
    },
    explainFailure: (view, name, pattern) => {
      const partitions = matching(view, name);
      return title !== 'partitions' && isTooHigh(partitions.length, pattern) ? reasonsFor(view, partitions) : [];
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
    partitions: { ...countAspect('partitions', () => true), onlyGrows: true },
    'replication-factor': {
      kind: 'number',
      label: (name) => ['replication factor of topic {0}', name],
      read: (view, name) => view.partitions(topicOf(view, name))[0]?.replicas.length ?? 0,
      readFromRealCluster: async (cluster, name) => (await realTopicOf(cluster, name))[0]?.replicas.length ?? 0,
    },
    offline: countAspect('offline partitions', ({ leader }, { alive }) => !alive.has(leader)),
    'under-replicated': countAspect('under-replicated partitions', ({ isr, replicas }) => isr.length < replicas.length),
    'under-min-isr': countAspect('partitions under min ISR', ({ isr }, { minIsr }) => isr.length < minIsr),
    'not-preferred': countAspect(
      'non-preferred leaders',
      ({ leader, replicas }) => leader !== replicas[0],
      preferredLeaderReasons,
    ),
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
