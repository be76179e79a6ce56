import { printEnvelope } from '../../../../base/text/envelope';
import { english } from '../../../../base/text/phrase';
import { operatorFolderOf } from '../../../../storage/locations/operatorFolder';
import { checkResultJson } from '../../../common/checks/check';
import type { CliContext } from '../../../common/command/context';
import { type Harm, harmMessage, isFinal } from '../../../common/harm/harm';
import { isStillHidden } from '../attempt/hiddenBlocks';
import type { Stuck } from '../attempt/labAdvisor';
import type { LabAttempt, StepResult } from '../attempt/labAttempt';
import { outcomeOf } from '../attempt/score';
import { questionsOf } from '../format/lab';
import { commandsIn } from '../running/solutions';

/**
 * Prints the active lab as JSON.
 * @param result the result of checking the step. Its `stuck` is set if the lab's solution no longer works
 */
export function printLabJson(context: CliContext, attempt: LabAttempt, result?: StepResult): void {
  const { lab, progress, step, unansweredQuestion } = attempt;
  const hiddenBlocks = step.parts.filter((part) => isStillHidden(attempt, part));
  printEnvelope(context.print, 'lab', {
    lab: lab.frontMatter.id,
    title: lab.frontMatter.title,
    profile: progress.profile,
    ...(lab.frontMatter.operator && { folder: operatorFolderOf(attempt.folder.cluster) }),
    ...(attempt.keptFiles.length > 0 && { keptFiles: attempt.keptFiles }),
    steps: lab.steps.length,
    finished: progress.finishedMs !== null,
    ...outcomeOf(progress),
    step: {
      number: step.number,
      title: step.title,
      done: attempt.stepProgress.doneMs !== null,
      // While a question has no answer, the text after it and all commands of the step are hidden.
      text: textOf(
        step.parts.slice(0, unansweredQuestion ? step.parts.indexOf(unansweredQuestion) : step.parts.length),
      ),
      commands: unansweredQuestion ? [] : commandsIn(step.parts, progress),
      ...(hiddenBlocks.length > 0 && !unansweredQuestion && { hiddenCommands: commandsIn(hiddenBlocks, progress) }),
      question: unansweredQuestion
        ? { text: unansweredQuestion.markdown.trim(), choices: unansweredQuestion.choices.map(({ text }) => text) }
        : null,
      questions: questionsOf(step).length,
      ...attempt.stepProgress,
    },
    ...(result && {
      checks: result.checkResults.map(checkResultJson),
      stuck: result.stuck ? stuckJson(result.stuck) : null,
      answers: result.answerResults.map(({ givenAnswer, isRight, rightAnswer }) => ({
        said: givenAnswer,
        isRight,
        value: rightAnswer,
      })),
    }),
  });
}

function stuckJson(stuck: Stuck): object {
  const files = stuck.files?.map(({ name, what }) => ({ name, says: english(what) }));
  return { ...stuck, harms: stuck.harms?.map(harmJson), files };
}

function harmJson(harm: Harm): object {
  const { kind, topic, repair } = harm;
  return { kind, topic, says: english(harmMessage(harm)), isFinalInKafka: isFinal(harm), repair: repair ?? null };
}

/** The prose of a lab's parts, as Markdown. */
export function textOf(parts: LabAttempt['lab']['intro']): string {
  return parts.flatMap((part) => (part.kind === 'prose' ? [part.markdown.trim()] : [])).join('\n\n');
}
