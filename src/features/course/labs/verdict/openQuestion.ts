import type { LabAttempt } from '../attempt/labAttempt';
import { endOfCommands } from '../format/lab';
import type { StepCommands } from './stepCommands';

/**
 * Whether the step's next question still waits for the commands that it is about. The prompt and the page then show
 * the step only up to these commands. `kafka-lab lab answer` asks the question anyway.
 * @param commands what the learner has run. Undefined while the step's text is being printed
 */
export function isQuestionHeldBack(
  { step: { parts }, unansweredQuestion }: Pick<LabAttempt, 'step' | 'unansweredQuestion'>,
  commands?: StepCommands,
): boolean {
  if (!unansweredQuestion || endOfCommands(parts.slice(0, parts.indexOf(unansweredQuestion))) === undefined)
    return false;
  if (!commands) return true;
  if (commands.all.some(({ shape, state }) => shape.tool === 'kafka-server-start' && state === 'mistyped')) return true;
  const hasRunLast = commands.all.findLast(({ isAsked }) => isAsked)?.state === 'worked';
  return !hasRunLast && commands.ahead[0]?.isAsked === true;
}
