import { loadPaint, type Paint } from '../../../../base/text/paint';
import type { Phrase } from '../../../../base/text/phrase';
import { currentHost } from '../../../../host/host';
import { type CliContext, CliExit } from '../../../common/command/context';
import { isBesideGuide } from '../../../common/command/guide';
import { canOfferShell, shellOffer } from '../../../common/command/shellOffer';
import { isGuess } from '../attempt/answers';
import type { LabAttempt, StepResult } from '../attempt/labAttempt';
import { blocksIn, type ConsoleEntry, type Part, type Question, type Step } from '../format/lab';
import { heightOf, pagesOf, type ScreenSize, waitForNextPage } from './pages';
import { LabPrinter } from './printer';

/** The rows of a menu besides its choices: the prompt, "Answer later", a blank row and the keys. */
const menuRows = 4;

/** The printer that fits the command's streams. Call its `show` before the command asks a question or ends. */
export async function printerFor(context: CliContext, attempt: LabAttempt): Promise<LabPrinter> {
  const paint = await loadPaint(context.colour);
  if (!context.isInteractive || isBesideGuide(context)) return new LabPrinter(context, paint, attempt);
  const { columns = Number.POSITIVE_INFINITY, rows = Number.POSITIVE_INFINITY } = currentHost().terminal;
  return new ScreenPrinter(context, paint, attempt, { columns, rows });
}

/**
 * Prints a lab for a learner who should never have to scroll back. A long text comes in pages. The learner runs a
 * command before reading its output, its explanation, or a question about it.
 */
export class ScreenPrinter extends LabPrinter {
  private sections: string[][] = [[]];
  /** The text explains output above it, which the next section would push off the screen. */
  private explainsOutput = false;
  /** The commands that the learner should type now, and the line of the last section at which they begin. */
  private toType: { readonly commands: readonly string[]; readonly line: number } | undefined;
  private hidesSamples = false;

  constructor(
    context: CliContext,
    paint: Paint,
    attempt: LabAttempt,
    private readonly size: ScreenSize,
  ) {
    super(context, paint, attempt);
  }

  override print(...lines: readonly Phrase[]): void {
    this.lines.push(...lines.map(this.translate));
  }

  override async show(question?: Question): Promise<void> {
    const { size, context } = this;
    const choices = question?.choices.map(({ text }) => `> ${text}`) ?? [];
    const rowsBelow = choices.length > 0 ? menuRows + heightOf(choices, size) : 1;
    const sections = this.sections.filter((lines) => lines.length > 0);
    const isOnePage = !this.explainsOutput && heightOf(sections.flat(), size) + rowsBelow <= size.rows;
    const pages = isOnePage
      ? [sections.flat()]
      : sections.flatMap((lines, index) => pagesOf(lines, size, index === sections.length - 1 ? rowsBelow : 1));
    this.sections = [[]];
    this.explainsOutput = false;
    for (const [index, page] of pages.entries()) {
      if (index > 0 && Number.isFinite(size.rows) && !(await waitForNextPage(context, this.translate))) {
        context.out(this.translate(['Show the step again: kafka-lab lab status']));
        throw new CliExit(0);
      }
      for (const line of page) context.out(line);
    }
  }

  override get asksAtOnce(): boolean {
    const question = this.attempt.unansweredQuestion;
    const { parts } = this.attempt.step;
    return !question || this.showsAll || endOfCommands(parts.slice(0, parts.indexOf(question))) === undefined;
  }

  override printOpenQuestion(question: Question): void {
    const { parts } = this.attempt.step;
    const index = parts.indexOf(question);
    this.printParts(parts.slice(endOfCommands(parts.slice(0, index)) ?? index, index + 1));
    this.print('');
  }

  override hasTextAfter(step: Step): boolean {
    return explanationOf(step).length > 0 || step.shownWhenDone.length > 0;
  }

  /** Leaves out what the learner knows already, so that the output of the learner's commands stays on the screen. */
  override printChecks(result: StepResult, step: Step = this.attempt.step): void {
    if (!result.isDone) return super.printChecks(result, step);
    const answerResults = result.answerResults.filter(
      ({ question, isRight }) => question.query || !isRight || isGuess(step, question),
    );
    const shownWhenDone = [...explanationOf(step), ...step.shownWhenDone];
    this.explainsOutput = shownWhenDone.length > 0;
    return super.printChecks({ ...result, checkResults: [], answerResults }, { ...step, shownWhenDone });
  }

  protected override beginSection(): void {
    this.sections.push([]);
  }

  protected override printStepParts(parts: readonly Part[]): void {
    const { step, unansweredQuestion, progress } = this.attempt;
    this.toType = undefined;
    if (this.showsAll) return this.printParts(parts);
    const end = unansweredQuestion ? endOfCommands(parts.slice(0, -1)) : parts.length - explanationOf(step).length;
    const shown = parts.slice(0, end);
    const lastQuestion = shown.findLastIndex(({ kind }) => kind === 'question');
    const firstBlock = shown.findIndex(({ kind }, index) => kind === 'console' && index > lastQuestion);
    this.hidesSamples = true;
    this.printParts(firstBlock < 0 ? shown : shown.slice(0, firstBlock));
    if (firstBlock > 0) this.print('');
    if (firstBlock >= 0) {
      const rest = shown.slice(firstBlock);
      const commands = blocksIn(rest, progress).flatMap(({ entries }) => entries.map(({ command }) => command));
      this.toType = { commands, line: this.lines.length };
      this.printParts(rest);
    }
    this.hidesSamples = false;
    return undefined;
  }

  protected override sampleLines(entry: ConsoleEntry): readonly string[] {
    return this.hidesSamples ? [] : super.sampleLines(entry);
  }

  protected override printNextAction(): void {
    const { step, unansweredQuestion } = this.attempt;
    if (unansweredQuestion && this.asksAtOnce) return this.print('');
    let verb = step.checks.length > 0 || this.hasTextAfter(step) ? 'check' : 'next';
    if (unansweredQuestion) verb = 'answer';
    const command = this.paint.good(`kafka-lab lab ${verb}`);
    const ending = ['', ...(step === this.attempt.lab.steps[0] ? this.instructions(command) : this.reminder(command))];
    if (this.toType) this.repeatCommands(this.toType.commands, this.lines.slice(this.toType.line), ending);
    return this.print(...ending);
  }

  /** The first step says how a lab works. */
  private instructions(command: string): readonly string[] {
    const notes: Phrase[] = [['Stuck? kafka-lab lab hint    Sample output: kafka-lab lab status --full']];
    if (this.toType && this.toType.commands.length > 2)
      notes.push(['If the commands scroll away, show them again: kafka-lab lab status']);
    if (canOfferShell()) notes.unshift([shellOffer, 'kafka-lab shell']);
    let action: Phrase = ['When you are ready: {0}', command];
    if (this.attempt.unansweredQuestion)
      action = ['Type each command that follows a $. Then see the question: {0}', command];
    else if (this.toType) action = ['Type each command that follows a $. Then: {0}', command];
    return [...notes.map((note) => this.paint.faint(this.translate(note))), this.translate(action)];
  }

  /** A later step names only the command that goes on. `kafka-lab shell` runs the check by itself. */
  private reminder(command: string): readonly string[] {
    const { step, unansweredQuestion } = this.attempt;
    if (unansweredQuestion) return [this.translate(['Then see the question: {0}', command])];
    const endsByItself = !canOfferShell() && (step.checks.length > 0 || (this.toType && !step.solution));
    return endsByItself ? [] : [this.translate(['When you are ready: {0}', command])];
  }

  /** Lists the commands again if the text between them is too long, and if that brings all of them on the screen. */
  private repeatCommands(commands: readonly string[], text: readonly string[], ending: readonly string[]): void {
    const fits = (lines: readonly string[]) => heightOf([...lines, ...ending], this.size) < this.size.rows;
    const list = commands.flatMap((command) => this.commandLines(command));
    if (!fits(text) && fits(list)) this.print('', ['All commands of this step:'], ...list);
  }

  private get lines(): string[] {
    return this.sections.at(-1)!;
  }
}

/** The index after the last console block. Undefined if there is none, or if a question follows it. */
function endOfCommands(parts: readonly Part[]): number | undefined {
  const index = parts.findLastIndex(({ kind }) => kind !== 'prose');
  return parts[index]?.kind === 'console' ? index + 1 : undefined;
}

/** The text after a step's last commands. In a step with a section "Solution", that text sets the task instead. */
function explanationOf({ parts, solution }: Step): readonly Part[] {
  return solution ? [] : parts.slice(endOfCommands(parts) ?? parts.length);
}
