import { CliRefusal } from '../../../common/command/context';

/** The learner practises Kafka's tools, and our views would give answers away. A later command is closed too. */
const openCommands: readonly string[] = [
  ...['practice', 'lab', 'drill', 'exam', 'open', 'shell', 'env', 'completion', 'complete', 'explain'],
  ...['broker stop', 'broker start', 'broker kill', 'clock advance', 'clock show', 'settle', 'produce', 'undo', 'redo'],
];

/** @param names the words after `kafka-lab` */
export const isOpenInRound = (names: readonly string[]): boolean =>
  openCommands.includes(names[0] ?? '') || openCommands.includes(names.slice(0, 2).join(' '));

/** @throws CliRefusal */
export function requireOpenInRound(names: readonly string[]): void {
  if (isOpenInRound(names)) return;
  const sentence = '{0} is closed during practice. To leave: kafka-lab practice quit';
  throw new CliRefusal([sentence, names.join(' ')]);
}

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
export function withPracticeForLab(argv: readonly string[]): readonly string[] {
  const [command, verb = '--'] = argv;
  if (command !== 'lab' || verb === '--help') return argv;
  if (verb.startsWith('--')) return ['practice', 'status', ...argv.slice(1)];
  return roundVerbs.includes(verb) ? argv.with(0, 'practice') : argv;
}
