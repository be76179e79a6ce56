import type { Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic, transactionsTopic } from '../../../sim/model/topicNames';
import type { Aspect, SubjectKind } from './aspect';
import { healthAspect } from './health';
import { interruptionsAspect } from './interruptions';
import { topicFilter } from './knownNames';
import {
  countedPartitions,
  type PartitionCount,
  partitionCounts,
  realPartitionCount,
  whyCounted,
} from './partitionCounts';
import { isTooHigh } from './pattern';
import { throttleSettings } from './throttles';
import { unwritableTopics } from './unwritableTopics';

const maxReasons = 3;

/** An aspect that counts findings. If there are too many, the first ones are the reasons. */
function findingsAspect(
  label: (argument: string) => Phrase,
  find: (view: StoredCluster, argument: string) => readonly Phrase[],
): Aspect<undefined> {
  return {
    kind: 'number',
    label: (_subject, argument) => label(argument),
    read: (view, _subject, argument) => find(view, argument).length,
    explainFailure: (view, _subject, pattern, argument) => {
      const findings = find(view, argument);
      return isTooHigh(findings.length, pattern) ? findings.slice(0, maxReasons) : [];
    },
  };
}

/** Kafka's own topics count too, as in kafka-topics. */
function countAspect(count: PartitionCount): Aspect<undefined> {
  const counted = (view: StoredCluster) => countedPartitions(view, view.topics(), count);
  return {
    kind: 'number',
    label: () => [`number of ${count.title}`],
    read: (view) => counted(view).length,
    readFromRealCluster: async (cluster) => {
      let sum = 0;
      for (const topic of [...(await cluster.topics()), offsetsTopic, transactionsTopic]) {
        const partitions = await cluster.partitions(topic);
        if (partitions) sum += await realPartitionCount(cluster, topic, partitions, count);
      }
      return sum;
    },
    explainFailure: (view, _subject, pattern) => {
      const partitions = counted(view);
      if (!isTooHigh(partitions.length, pattern)) return [];
      return whyCounted(view, partitions, count);
    },
  };
}

/** The active faults, such as "slow-follower 3". They are sorted, so the order of the commands does not matter. */
export function faultNames(view: StoredCluster): readonly string[] {
  return view.faults().map(faultName).sort();
}

export const faultName = ({ kind, target }: ReturnType<StoredCluster['faults']>[number]): string =>
  `${kind} ${target}`.trim();

function unwritableLabel(topics: string): Phrase {
  return topics === ''
    ? ['number of topics that do not accept writes with acks=all']
    : ['number of topics among {0} that do not accept writes with acks=all', topics];
}

/** The properties of the whole cluster that a check can read. */
export const clusterChecks: SubjectKind<undefined> = {
  aspects: {
    health: healthAspect,
    offline: countAspect(partitionCounts.offline),
    'under-replicated': countAspect(partitionCounts['under-replicated']),
    'under-min-isr': countAspect(partitionCounts['under-min-isr']),
    'not-preferred': countAspect(partitionCounts['not-preferred']),
    origin: {
      kind: 'state',
      label: () => ['the cluster'],
      read: (view) => (knowledgeOf(view) ? 'a copy' : 'the original'),
    },
    sizes: {
      kind: 'state',
      label: () => ['the size of the replicas'],
      read: (view) => ((knowledgeOf(view)?.facts.logDirs ?? 'read') === 'read' ? 'known' : 'not known'),
      explainFailure: (view) =>
        knowledgeOf(view) ? [['an imported cluster gets the sizes from the output of kafka-log-dirs']] : [],
    },
    migration: {
      kind: 'text',
      label: () => ['the phase of the migration'],
      read: (view) => view.migration().phase,
    },
    faults: {
      kind: 'text',
      isPlural: true,
      label: () => ['active faults'],
      read: (view) => faultNames(view).join(', '),
    },
    interruptions: interruptionsAspect,
    throttles: findingsAspect(() => ['number of throttle settings'], throttleSettings),
    unwritable: {
      ...findingsAspect(unwritableLabel, (view, topics) => unwritableTopics(view, topicFilter(view, topics))),
      argument: 'optional',
    },
  },
  states: { healthy: { aspect: 'health', value: 'healthy' }, copied: { aspect: 'origin', value: 'a copy' } },
};
