import { unlessFailed } from '../../../base/unlessFailed';
import type { ByActivity } from '../../common/activity/activity';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { printWrapped } from '../../common/command/printing/output';
import { commandNames } from '../../common/commandsOnPath/links';
import { realToolOnPath } from '../../common/commandsOnPath/realTools';
import { activeAttempt } from './promptSteps';

async function isQuestionOpen(context: CliContext): Promise<boolean> {
  const activity = currentActivity();
  const tests: ByActivity<() => Promise<boolean>> = {
    lab: async () => activeAttempt(context)?.unansweredQuestion !== undefined,
    async round() {
      const { Round } = await import('../../course/practice/round/round');
      const { exercise, item } = Round.active(context);
      return exercise.answer !== undefined && !item.isDone;
    },
    exam: async () => 'answer' in activity.verbs(),
  };
  // The line may be the one that repairs a damaged file.
  return (await tests[activity.activityKind]?.().catch(() => false)) ?? false;
}

/** As programs, these would print nothing, or never end. */
const answerWord = /^(?:yes|no|true|false|none)$/i;

/**
 * Whether a line is a word that answers the open question, such as the name of a topic. Any other unknown word may be a
 * mistyped command, which must not count as a wrong answer.
 */
export async function isAnswerWord(context: CliContext, line: string): Promise<boolean> {
  if (!/^\w[\w.-]*$/.test(line) || !(await isQuestionOpen(context))) return false;
  if (answerWord.test(line)) return true;
  const isTopic = unlessFailed(() =>
    context.withCluster(context.path, (session) => session.read((view) => view.topic(line) !== undefined)),
  );
  return isTopic === true && !commandNames.includes(line) && realToolOnPath(context.invocation, line) === undefined;
}

/** Follows "command not found". A line with an option or a part of the shell's language was meant as a command. */
export async function hintAtAnswer(context: CliContext, line: string): Promise<void> {
  if (/^kafka| -|[|&;<>$/]/.test(line) || !(await isQuestionOpen(context))) return;
  printWrapped(context, ['If that is your answer, type: {0}', `answer ${line}`]);
}
