import type { Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Aspect, SubjectKind } from './aspect';
import { interruptionsAspect } from './interruptions';
import { topicFilter } from './knownNames';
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

function unwritableLabel(topics: string): Phrase {
  return topics === ''
    ? ['number of topics that do not accept writes with acks=all']
    : ['number of topics among {0} that do not accept writes with acks=all', topics];
}

/** The properties of the whole cluster that a check can read. */
export const clusterChecks: SubjectKind<undefined> = {
  aspects: {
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
        knowledgeOf(view) ? [['a copy gets the sizes from the output of kafka-log-dirs']] : [],
    },
    migration: {
      kind: 'text',
      label: () => ['the phase of the migration'],
      read: (view) => view.migration().phase,
    },
    interruptions: interruptionsAspect,
    throttles: findingsAspect(() => ['number of throttle settings'], throttleSettings),
    unwritable: {
      ...findingsAspect(unwritableLabel, (view, topics) => unwritableTopics(view, topicFilter(view, topics))),
      argument: 'optional',
    },
  },
  states: { copied: { aspect: 'origin', value: 'a copy' } },
};
