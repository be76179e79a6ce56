import { verdictData } from '../../labs/checks/check';
import { earlierHint } from '../../labs/hints';
import { blocksIn, questionsOf } from '../../labs/lab';
import { LabStop } from '../../labs/preparation';
import { type Checked, TakenLab } from '../../labs/takenLab';
import { solutionOf, writesFileFor } from '../../labs/wayOn';
import { activeLab, clusterIn, setActiveLab } from '../../runtime/clusterPlace';
import { isThere } from '../../store/clusterFile';
import { printEnvelope } from '../../text/envelope';
import { tellIn } from '../../text/language';
import { loadPaint } from '../../text/paint';
import type { Phrase } from '../../text/phrase';
import { type CliContext, CliRefusal, NotDone } from '../context';
import type { FormatOption } from '../format';
import { languageHere } from '../language';
import { answerPlace, askQuestion } from './askLearner';
import type { ConsentOptions } from './consent';
import { Page } from './page';

/** The active lab, and its pages. */
interface Desk {
  readonly taken: TakenLab;
  readonly page: Page;
}

/**
 * Returns the active lab.
 * @param id of another lab that was started
 * @throws CliRefusal if there is none
 */
export function requireTaken(context: CliContext, id = activeLab(context.home)): TakenLab {
  const taken = id === undefined ? undefined : TakenLab.find(context, context.home, id);
  if (!taken)
    throw refusal(context, ['No lab is active here. See them: kafka-lab lab list, then: kafka-lab lab start 1']);
  return taken;
}

/** Runs `action` with the active lab. If the lab cannot go on, the command is refused with one line. */
async function atDesk<T>(context: CliContext, action: (desk: Desk) => T | Promise<T>): Promise<T> {
  const taken = requireTaken(context);
  const page = new Page(context, await loadPaint(context.colour), taken);
  try {
    return await action({ taken, page });
  } catch (error) {
    throw error instanceof LabStop ? new CliRefusal(page.tell(error.says)) : error;
  }
}

/** `kafka-lab lab status`: shows the current step, and what to do. */
export function status(context: CliContext, { format }: FormatOption): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    if (format === 'json') return printTaken(context, taken);
    if (taken.isOver) return page.over();
    page.step();
    return ask(context, { taken, page });
  });
}

/** `kafka-lab lab check`: checks whether the step is done. @throws NotDone if it is not */
export function check(context: CliContext, { format }: FormatOption): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    const checked = await taken.check();
    if (format === 'json') printTaken(context, taken, checked);
    else {
      page.checked(checked);
      if (checked.isDone && !checked.isOver) page.say('', ['Go on: kafka-lab lab next']);
    }
    requireDone(checked);
  });
}

/** `kafka-lab lab next`: goes on to the next step if this one is done. @throws NotDone if it is not */
export function next(context: CliContext, { format, shell }: FormatOption & ConsentOptions): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    const before = taken.step;
    const checked = await taken.next(shell === true);
    if (format === 'json') printTaken(context, taken, checked);
    else {
      if (checked.verdicts.length > 0 || checked.outcomes.length > 0 || taken.step === before)
        page.checked(checked, before);
      if (taken.step !== before) page.step();
    }
    requireDone(checked);
    if (taken.step !== before && format !== 'json') await ask(context, { taken, page });
  });
}

/** `kafka-lab lab skip`: runs the solution of this step, and goes on to the next one. */
export function skip(context: CliContext, { format, shell }: FormatOption & ConsentOptions): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    const { step } = taken;
    const commands = await taken.skip(shell === true);
    if (format === 'json') return printTaken(context, taken);
    page.say(['Step {0} is skipped.', step.number]);
    // The solution ran in a scratch folder, so the learner does not have its files.
    const later = taken.lab.steps.flatMap((each) =>
      each.number > step.number ? solutionOf(each, taken.progress) : [],
    );
    const files = commands.filter((command) => writesFileFor(command, later));
    const others = commands.filter((command) => !files.includes(command));
    page.commands(['These commands were run for you:'], others);
    page.commands(['Later steps need these files. Write them yourself:'], files);
    if (taken.isOver) return page.over();
    page.step();
    return ask(context, { taken, page });
  });
}

/** `kafka-lab lab back`, `goto` and `reset`: go back to the beginning of a step. */
export function turnTo(context: CliContext, { format }: FormatOption, turn: (taken: TakenLab) => void): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    turn(taken);
    if (format === 'json') return printTaken(context, taken);
    page.step();
    return ask(context, { taken, page });
  });
}

/** `kafka-lab lab hint`: shows the next hint. */
export function hint(context: CliContext, { format }: FormatOption): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    const stuck = await taken.stuck();
    const isReached = !stuck && !taken.openQuestion && taken.step.checks.length > 0 && taken.isPassed;
    const found = isReached ? undefined : taken.hint(stuck !== undefined);
    if (format === 'json')
      return printEnvelope(context.print, 'lab-hint', {
        step: taken.step.number,
        hint: found ? textOf(found.parts) : null,
        repair: stuck?.repair ?? null,
      });
    if (isReached) return page.say(['You have reached the goal of this step. Go on: kafka-lab lab next']);
    page.typos();
    if (found) page.hint(found);
    if (stuck) return page.wayOut(stuck);
    if (found) return page.say(['Still stuck? kafka-lab lab hint']);
    const remaining = page.showsSolution ? await taken.outlook.remaining(taken.folder, taken.step) : undefined;
    if (remaining?.length) return page.commands(['These commands finish the step from here:'], remaining);
    const earlier = taken.read((view) => earlierHint(view, taken.step, taken.stepProgress.hints));
    if (earlier) page.hint(earlier);
    if (taken.openQuestion) return page.say(['There is a question to answer first: kafka-lab lab answer']);
    return page.say([
      'No other hint now. Show the solution: kafka-lab lab solution    Start the step again: kafka-lab lab reset',
    ]);
  });
}

/** `kafka-lab lab solution`: shows the solution of the step. */
export function solution(context: CliContext, { format }: FormatOption): Promise<void> {
  return atDesk(context, ({ taken, page }) => {
    const { step, progress } = taken;
    taken.noteSolution();
    const parts = step.solution ?? step.parts.filter(({ kind }) => kind === 'console');
    if (format !== 'json') return page.section(['Solution'], parts);
    const commands = solutionOf(step, progress);
    return printEnvelope(context.print, 'lab-solution', { step: step.number, text: textOf(parts), commands });
  });
}

/** `kafka-lab lab answer`: answers the open question. */
export function answer(context: CliContext, words: readonly string[], { format }: FormatOption): Promise<void> {
  return atDesk(context, async ({ taken, page }) => {
    if (words.length === 0 && taken.openQuestion && context.canAsk && format !== 'json')
      return ask(context, { taken, page });
    const question = taken.openQuestion;
    if (words.length === 0) throw new LabStop(['Add your answer: kafka-lab lab answer {0}', answerPlace(question)]);
    const given = taken.answer(words.join(' '));
    if (format === 'json') return printTaken(context, taken);
    page.answered(question!, given);
    await page.rest(question!);
    return ask(context, { taken, page });
  });
}

/** `kafka-lab lab quit`: returns to the learner's own cluster. */
export function quit(context: CliContext, { format }: FormatOption): void {
  const { home } = context;
  const id = activeLab(home);
  if (id === undefined) throw refusal(context, ['No lab is active here']);
  const tell = tellIn(languageHere(context));
  setActiveLab(home, undefined);
  if (format === 'json') return printEnvelope(context.print, 'lab-quit', { lab: id });
  context.out(
    tell([
      isThere(clusterIn(home))
        ? 'Your own cluster is back. Go on with the lab: kafka-lab lab start {0}'
        : 'The lab is paused. Continue it: kafka-lab lab start {0}',
      id,
    ]),
  );
  return undefined;
}

/** Asks the learner the open question, if the command runs on a terminal. */
export async function ask(context: CliContext, { taken, page }: Desk): Promise<void> {
  const question = taken.openQuestion;
  if (!question || !context.canAsk) return;
  const said = await askQuestion(
    context,
    question,
    page.tell([question.choices.length > 0 ? 'Your answer' : 'Your answer (press Enter to answer later)']),
  );
  if (said === undefined) return page.say(['The question stays open. Answer it when you like: kafka-lab lab answer']);
  page.answered(question, taken.answer(said));
  await page.rest(question);
  return ask(context, { taken, page });
}

/** A refusal, by default in the user's language. */
export function refusal(context: CliContext, phrase: Phrase, language = languageHere(context)): CliRefusal {
  return new CliRefusal(tellIn(language)(phrase));
}

function requireDone({ verdicts, stuck }: Checked): void {
  if (stuck || verdicts.some(({ holds }) => !holds)) throw new NotDone();
}

/** Prints the active lab as JSON. */
export function printTaken(context: CliContext, taken: TakenLab, checked?: Checked): void {
  const { lab, progress, step, openQuestion } = taken;
  printEnvelope(context.print, 'lab', {
    lab: lab.front.id,
    title: lab.front.title,
    profile: progress.profile,
    steps: lab.steps.length,
    finished: progress.finishedMs !== null,
    step: {
      number: step.number,
      title: step.title,
      done: taken.stepProgress.doneMs !== null,
      text: textOf(step.parts.slice(0, openQuestion ? step.parts.indexOf(openQuestion) : step.parts.length)),
      commands: openQuestion
        ? []
        : blocksIn(step.parts, progress).flatMap(({ entries }) => entries.map(({ command }) => command)),
      question: openQuestion
        ? { text: openQuestion.markdown.trim(), choices: openQuestion.choices.map(({ text }) => text) }
        : null,
      questions: questionsOf(step).length,
      ...taken.stepProgress,
    },
    ...(checked && {
      checks: checked.verdicts.map(verdictData),
      stuck: checked.stuck ?? null,
      answers: checked.outcomes.map(({ said, isRight, value }) => ({ said, isRight, value })),
    }),
  });
}

function textOf(parts: TakenLab['lab']['intro']): string {
  return parts.flatMap((part) => (part.kind === 'prose' ? [part.markdown.trim()] : [])).join('\n\n');
}
