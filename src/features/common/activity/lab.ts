import type { Message } from '../../../base/text/phrase';
import { fixedCommand } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost, fileSystem } from '../../../host/host';
import { basename, join } from '../../../host/paths';
import { type Progress, progressOfLab } from '../../../storage/files/labProgress';
import { clusterFileIn, labFolder } from '../../../storage/locations/clusterPaths';
import { operatorFolderOf } from '../../../storage/locations/operatorFolder';
import type { Activity, HelpRow } from './activity';
import { commandForAnswer } from './bareAnswer';
import { operatorParts } from './operator';

const help: readonly HelpRow[] = [
  ['goal', ['show the step again']],
  ['hint', ['get a hint']],
  ['answer', ['answer the open question']],
  ['check', ['check the step, and say what is missing']],
  ['next', ['go on to the next step']],
  ['skip', ['let kafka-lab do the step']],
  ['undo', ['take back the last change']],
  ['reset', ['begin the step again']],
];
const statusHelp: HelpRow = ['kafka-lab status', ['show the state of the cluster']];

/** The number of a built-in lab, or else its id. */
export function labName(id: string): string {
  const names = unlessFailed(() => fileSystem().list(join(currentHost().packageFolder, 'fixtures', 'labs')));
  const name = names?.find((each) => each.replace(/^\d+-/, '') === `${id}.md`);
  return /^0*(\d+)-/.exec(name ?? '')?.[1] ?? id;
}

/** A learner may go back to a step of a finished lab. */
const isAtEnd = ({ finishedMs, step, steps }: Progress): boolean =>
  finishedMs !== null && Object.keys(steps).every((each) => Number(each) <= step);

/** A skip saves the beginning of the next step again, and a done step stays done. */
function repairOf(path: string, id: string, reachedSteps: readonly number[]): Message {
  const step = /^step-(\d+)\.db$/.exec(basename(path))?.[1];
  if (step === undefined) return ['{0} is damaged. Begin the step again: {1}', path, fixedCommand`kafka-lab lab reset`];
  const before = reachedSteps.findLast((each) => each < Number(step));
  return before === undefined
    ? ['{0} is damaged. Repair it, or begin again: {1}', path, fixedCommand`kafka-lab lab start ${id} --again`]
    : [
        '{0} is damaged. Make it again from the step before: {1}, then {2}',
        path,
        fixedCommand`kafka-lab lab goto ${before}`,
        fixedCommand`kafka-lab lab skip`,
      ];
}

export function labActivity(home: string, id: string): Activity {
  const fromProgress = <T>(read: (progress: Progress) => T): T | undefined => {
    const progress = unlessFailed(() => progressOfLab(home, id));
    return progress && read(progress);
  };
  const folder = operatorFolderOf(clusterFileIn(labFolder(home, id)));
  return {
    activityKind: 'lab',
    clusterId: id,
    labId: id,
    place: () => ['lab {0}', labName(id) + (fromProgress(({ step }) => `.${step}`) ?? '')],
    language: () => fromProgress(({ language }) => language),
    clusterName: () => ['the cluster of lab {0}', labName(id)],
    isUnfinished: () => fromProgress(isAtEnd) === false,
    verbs: () => ({
      ...Object.fromEntries(
        ['hint', 'check', 'answer', 'next', 'skip', 'reset', 'solution'].map((verb) => [verb, `lab ${verb}`]),
      ),
      goal: 'lab status',
      undo: 'undo',
      redo: 'redo',
    }),
    answerCommand: (line) => commandForAnswer('lab answer', line),
    help: () => (folder === undefined ? [...help, statusHelp] : help),
    canReset: true,
    repairOf: (path) => repairOf(path, id, fromProgress(({ steps }) => Object.keys(steps).map(Number)) ?? []),
    ...(folder !== undefined && operatorParts(folder)),
  };
}
