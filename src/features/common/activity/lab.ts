import { unlessFailed } from '../../../base/unlessFailed';
import { progressOfLab } from '../../../storage/files/labProgress';
import type { Activity, HelpRow } from './activity';

const help: readonly HelpRow[] = [
  ['kafka-lab lab start 1', ['start the first lab']],
  ['kafka-lab lab', ['show the step again']],
  ['hint', ['get a hint']],
  ['answer', ['answer the open question']],
  ['check', ['check the step, and say what is missing']],
  ['next', ['go on to the next step']],
  ['undo', ['take back the last change']],
  ['kafka-lab status', ['show the state of the cluster']],
];

/** The user works on their own cluster, or has none. */
export const ownActivity: Activity = {
  activityKind: 'own',
  place: () => undefined,
  language: () => undefined,
  verbs: () => ({ answer: 'lab answer', check: 'lab check', hint: 'lab hint', next: 'lab next', undo: 'undo' }),
  help: () => help,
};

export function labActivity(home: string, id: string): Activity {
  const progress = () => unlessFailed(() => progressOfLab(home, id));
  return {
    ...ownActivity,
    activityKind: 'lab',
    clusterId: id,
    labId: id,
    place() {
      const step = progress()?.step;
      return step === undefined ? undefined : ['step {0}', step];
    },
    language: () => progress()?.language,
    canReset: true,
  };
}
