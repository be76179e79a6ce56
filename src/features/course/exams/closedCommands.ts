import { fixedCommand } from '../../../base/text/phrase';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { baseHome, clusterHome } from '../../../storage/locations/clusterPaths';
import { hasSitting } from '../../../storage/locations/drillFolder';
import { CliRefusal } from '../../common/command/context';
import { loadSitting } from './sitting';

/** These commands teach, show the answers of labs and drills, or grade a hand-in. */
const closedCommands: readonly string[] = [
  'explain',
  'lab',
  'practice',
  'tour',
  'rehearse',
  'tolerance',
  'drill start',
];
const exceptions: readonly string[] = ['lab list', 'lab hand-in', 'lab quit'];

/**
 * @param names the names of a command of kafka-lab and of its subcommand
 * @throws CliRefusal if the command could give away the answer to the open question of an exam
 */
export function refuseIfClosedByExam(names: readonly string[]): void {
  if (!isClosedByExam(names)) return;
  throw new CliRefusal([
    "{0} is closed during an exam's questions. Go on with: {1}. To end it: {2}",
    ['kafka-lab', ...names].join(' '),
    fixedCommand`kafka-lab exam`,
    fixedCommand`kafka-lab exam hand-in`,
  ]);
}

export function isClosedByExam(names: readonly string[]): boolean {
  const isCommand = (command: string) => command.split(' ').every((name, index) => names[index] === name);
  return closedCommands.some(isCommand) && !exceptions.some(isCommand) && isQuestionOpen();
}

/** An opened link has a folder of its own, and must not hide an exam in the user's folder. */
export function isQuestionOpen(): boolean {
  try {
    return [...new Set([clusterHome(), baseHome()])]
      .filter(hasSitting)
      .map(loadSitting)
      .some(({ tasks, current, isHandedIn }) => !isHandedIn && tasks[current]?.kind === 'question');
  } catch (error) {
    // A damaged exam cannot go on, so it closes nothing.
    if (error instanceof ClusterFileError) return false;
    throw error;
  }
}
