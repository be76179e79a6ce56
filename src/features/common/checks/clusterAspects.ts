import { knowledgeOf } from '../../../sim/model/knowledge';
import type { SubjectKind } from './aspect';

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
  },
  states: { copied: { aspect: 'origin', value: 'a copy' } },
};
