import { loadPaint, type Paint } from '../../../../base/text/paint';
import type { Phrase } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { currentHost } from '../../../../host/host';
import { type CliContext, CliExit } from '../../../common/command/context';
import { canOfferShell, isAtCoursePrompt, shellOffer } from '../../../common/command/hints/shellOffer';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { isBesideGuide } from '../../../common/command/printing/guide';
import { isPrediction } from '../attempt/answers';
import type { LabAttempt, StepResult } from '../attempt/labAttempt';
import {
  type ConsoleEntry,
  type ConsoleGroup,
  consoleGroupsOf,
  endOfCommands,
  type Part,
  partsUpTo,
  type Question,
  type Step,
} from '../format/lab';
import { isQuestionHeldBack } from '../verdict/openQuestion';
import { heightOf, pagesOf, type ScreenSize, showPages } from './pages';
import { inPortions } from './portions';
import { LabPrinter } from './printer';

/** The rows of a menu besides its choices: the prompt, "Answer later", a blank row and the keys. */
const menuRows = 4;
/** A blank row, the footer and the prompt. */
const footerRows = 3;
/** A blank row, the progress, the offer, its keys and the prompt. */
const offerRows = 5;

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
  /** The prompt of the course prints its next offer below the text. */
  private precedesOffer = false;
  private hidesSamples = false;
  private hasFurtherPortion = false;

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
    const promptRows = this.precedesOffer ? offerRows : 1;
    const rowsBelow = choices.length > 0 ? menuRows + heightOf(choices, size) : promptRows;
    const sections = this.sections.filter((lines) => lines.length > 0);
    const isOnePage = !this.explainsOutput && heightOf(sections.flat(), size) + rowsBelow <= size.rows;
    const pages = isOnePage
      ? [sections.flat()]
      : sections.flatMap((lines, index) => pagesOf(lines, size, index === sections.length - 1 ? rowsBelow : 1));
    this.sections = [[]];
    this.explainsOutput = false;
    this.precedesOffer = false;
    if (await showPages(context, Number.isFinite(size.rows) ? pages : [pages.flat()], this.translate)) return;
    context.out(this.translate(['Show the step again: {0}', fixedCommand`kafka-lab lab status`]));
    throw new CliExit(0);
  }

  override printIntro(): void {
    super.printIntro();
    if (canOfferShell()) this.print('', this.paint.faint(this.translate([shellOffer, 'kafka-lab shell'])));
  }

  override get asksAtOnce(): boolean {
    return this.showsAll || !isQuestionHeldBack(this.attempt);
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
      ({ question, isRight }) => !isRight || isPrediction(step, question),
    );
    const shownWhenDone = [...explanationOf(step), ...step.shownWhenDone];
    const checkResults = this.showsGoalsOf(step) ? result.checkResults : [];
    // Our prompt checks the step at once, so the learner has not read the last command's output before the lab's end.
    this.explainsOutput = shownWhenDone.length > 0 || (result.isLastStep && !canOfferShell());
    this.precedesOffer = result.isLastStep && isAtCoursePrompt();
    return super.printChecks({ ...result, checkResults, answerResults }, { ...step, shownWhenDone });
  }

  /** Our prompt checks the step at once. A long conclusion would push away the output that the learner has not read. */
  protected override printConclusion(parts: readonly Part[]): void {
    const rows = heightOf(
      parts.flatMap((part) => ['', ...this.linesOf(part)]),
      this.size,
    );
    if (!canOfferShell() && rows > this.size.rows / 2) this.beginSection();
    super.printConclusion(parts);
  }

  protected override beginSection(): void {
    this.sections.push([]);
  }

  protected override printStepParts(parts: readonly Part[]): void {
    if (this.showsAll) return this.printParts(parts);
    const portions = this.portionsOf(parts);
    const current = portions.find((each) => this.nextBlock && each.includes(this.nextBlock)) ?? portions[0]!;
    this.hasFurtherPortion = current !== portions.at(-1);
    return this.withoutSamples(() => this.printParts(current));
  }

  override printPortionAt(block: ConsoleGroup): boolean {
    const { step, unansweredQuestion } = this.attempt;
    const later = this.portionsOf(partsUpTo(step, unansweredQuestion)).slice(1);
    const portion = later.find((each) => consoleGroupsOf(each)[0] === block);
    if (!portion) return false;
    this.print('');
    this.withoutSamples(() => this.printParts(portion));
    return true;
  }

  /** What the learner reads before typing. If the commands do not fit one screen, they come in portions that do. */
  private portionsOf(parts: readonly Part[]): readonly (readonly Part[])[] {
    const { step, unansweredQuestion, progress } = this.attempt;
    const end = unansweredQuestion ? endOfCommands(parts.slice(0, -1)) : parts.length - explanationOf(step).length;
    const rowsOf = (part: Part): number =>
      1 +
      heightOf(
        this.withoutSamples(() => this.linesOf(part)),
        this.size,
      );
    return inPortions(parts.slice(0, end), progress, { rowsOf, maxRows: this.size.rows - footerRows });
  }

  private withoutSamples<T>(action: () => T): T {
    this.hidesSamples = true;
    const result = action();
    this.hidesSamples = false;
    return result;
  }

  protected override sampleLines(entry: ConsoleEntry): readonly string[] {
    return this.hidesSamples ? [] : super.sampleLines(entry);
  }

  protected override printNextAction(): void {
    const { step, unansweredQuestion } = this.attempt;
    if (unansweredQuestion && this.asksAtOnce) return this.print('');
    const offersHint = step === this.attempt.lab.steps[0] || step.solution !== undefined || this.hidesCommands;
    const help = offersHint ? this.paint.faint(this.translate(['Stuck? {0}', fixedCommand`kafka-lab lab hint`])) : '';
    const footer = [help, this.translate(this.wayOn())].filter((text) => text !== '').join('    ');
    return footer === '' ? this.print('') : this.print('', footer);
  }

  /** Empty if `kafka-lab shell` runs the check by itself. */
  private wayOn(): Phrase {
    const { step, unansweredQuestion } = this.attempt;
    const command = (verb: string): string => this.paint.good(this.translate(suggested`kafka-lab lab ${verb}`));
    if (this.hasFurtherPortion) return canOfferShell() ? ['Then read on: {0}', command('status')] : '';
    if (unansweredQuestion) return ['Then see the question: {0}', command('answer')];
    // The prompt does not check a step to which the learner has come back.
    if (this.attempt.stepProgress.doneMs !== null) return ['When you are ready: {0}', command('next')];
    const endsWithCommands = endOfCommands(step.parts) !== undefined && !step.solution;
    if (!canOfferShell() && (step.checks.length > 0 || endsWithCommands)) return '';
    return ['When you are ready: {0}', command(step.checks.length > 0 || this.hasTextAfter(step) ? 'check' : 'next')];
  }

  private get lines(): string[] {
    return this.sections.at(-1)!;
  }
}

/** The text after a step's last commands. In a step with a section "Solution", that text sets the task instead. */
function explanationOf({ parts, solution }: Step): readonly Part[] {
  return solution ? [] : parts.slice(endOfCommands(parts) ?? parts.length);
}
