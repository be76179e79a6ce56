import type { Message } from '../../base/text/phrase';
import { ClusterFileError } from '../../host/files/fileErrors';
import { baseHome, clusterHome } from '../../storage/locations/clusterPaths';
import { hasSitting, loadSitting } from './sitting';

/** These commands teach, show the answers of labs and drills, or grade a hand-in. */
const closedCommands: readonly string[] = ['explain', 'lab', 'tour', 'rehearse', 'drill start'];
const exceptions: readonly string[] = ['lab list', 'lab hand-in', 'lab quit'];

/**
 * Why a command of kafka-lab must not run now. Undefined if it may run, or if no question of an exam is open.
 * @param argv the words after `kafka-lab`
 */
export function refusalInExam(argv: readonly string[]): Message | undefined {
  const isCommand = (command: string) => command.split(' ').every((word, index) => argv[index] === word);
  const command = closedCommands.find(isCommand);
  if (command === undefined || exceptions.some(isCommand) || !isQuestionOpen()) return undefined;
  return [
    'kafka-lab {0} is closed during the questions of an exam. Go on with: kafka-lab exam. To end the exam: kafka-lab exam hand-in',
    command,
  ];
}

/** An opened link has a folder of its own, and must not hide an exam in the user's folder. */
function isQuestionOpen(): boolean {
  try {
    return [clusterHome(), baseHome()]
      .filter(hasSitting)
      .map(loadSitting)
      .some(({ tasks, current, isHandedIn }) => !isHandedIn && tasks[current]?.kind === 'question');
  } catch (error) {
    // A damaged exam cannot go on, so it closes nothing.
    if (error instanceof ClusterFileError) return false;
    throw error;
  }
}
