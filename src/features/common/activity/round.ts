import { array, boolean, number, object, string } from 'valibot';
import type { Message } from '../../../base/text/phrase';
import { fixedCommand } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { StateFile } from '../../../storage/files/stateFile';
import { practiceFile, practiceLabId } from '../../../storage/locations/practiceFolder';
import type { Activity, HelpRow } from './activity';
import { commandForAnswer } from './bareAnswer';

/** The learner practises Kafka's tools, and our views would give answers away. A later command is closed too. */
const openCommands: readonly string[] = [
  ...['learn', 'practice', 'lab', 'drill', 'exam', 'open', 'shell', 'env', 'completion', 'complete', 'explain'],
  ...['broker stop', 'broker start', 'broker restart', 'broker kill'],
  ...['clock advance', 'clock show', 'settle', 'produce', 'undo', 'redo'],
];

/** @param names the words after `kafka-lab` */
export const isOpenInRound = (names: readonly string[]): boolean =>
  openCommands.includes(names[0] ?? '') || openCommands.includes(names.slice(0, 2).join(' '));

/** The verbs of a lab that also work on a round. */
export const roundVerbs: readonly string[] = [
  'status',
  'check',
  'answer',
  'hint',
  'solution',
  'skip',
  'next',
  'reset',
  'quit',
];

/** Turns `lab check` into `practice check`. */
function withPracticeForLab(argv: readonly string[]): readonly string[] {
  const [command, verb = '--'] = argv;
  if (command !== 'lab' || verb === '--help') return argv;
  if (verb.startsWith('--')) return ['practice', 'status', ...argv.slice(1)];
  return roundVerbs.includes(verb) ? argv.with(0, 'practice') : argv;
}

const help: readonly HelpRow[] = [
  ['goal', ['show the exercise again']],
  ['hint', ['get a hint']],
  ['answer', ['answer the open question']],
  ['undo', ['take back the last change']],
  ['reset', ['begin the exercise again']],
  ['skip', ['give up, and see the solution']],
  ['next', ['go on to the next exercise if this one is done']],
  ['quit', ['leave the round']],
];

const closedView: Message = [
  'During practice, only the tools of Kafka show the cluster. {0}',
  ['Stuck? {0}', fixedCommand`kafka-lab practice hint`],
];

export function roundActivity(home: string): Activity {
  const stored = () => {
    const round = object({ language: string(), position: number(), items: array(object({ isDone: boolean() })) });
    return unlessFailed(() => new StateFile(practiceFile(home), object({ round })).state?.round);
  };
  return {
    activityKind: 'round',
    clusterId: practiceLabId,
    place() {
      const round = stored();
      return round ? ['practice {0}/{1}', round.position + 1, round.items.length] : ['practice'];
    },
    clusterName: () => ['the cluster of the exercise'],
    isUnfinished: () => true,
    language: () => stored()?.language,
    verbs: () => ({
      ...Object.fromEntries(roundVerbs.map((verb) => [verb, `practice ${verb}`])),
      goal: 'practice status',
      undo: 'undo',
      redo: 'redo',
    }),
    help: () => help,
    waitsForEnter() {
      const round = stored();
      return round?.items[round.position]?.isDone === true;
    },
    answerCommand: (line) => commandForAnswer('practice answer', line),
    redirect: withPracticeForLab,
    canReset: true,
    repairOf: (path) => ['{0} is damaged. Begin the exercise again: {1}', path, fixedCommand`kafka-lab practice reset`],
    closedViews: { view: closedView, explain: closedView, picture: 'practice' },
    isFromMemory: true,
    refusalOf: (names) =>
      isOpenInRound(names)
        ? undefined
        : ['{0} is closed during practice. To leave: {1}', names.join(' '), fixedCommand`kafka-lab practice quit`],
    leaveFirst: ['A round of practice is running. Leave it first: {0}', fixedCommand`kafka-lab practice quit`],
  };
}
