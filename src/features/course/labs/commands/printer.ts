import { profiles } from '../../../../base/profiles/profiles';
import { wrapCommand, wrapLine } from '../../../../base/text/columns';
import { keptWhole } from '../../../../base/text/fitLine';
import { translatorFor } from '../../../../base/text/language';
import { markdownLines } from '../../../../base/text/markdownLines';
import type { Paint } from '../../../../base/text/paint';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { fittedOutput } from '../../../../base/text/tabs';
import { stepRunsIn } from '../../../../storage/files/stepRuns';
import { type CheckResult, checkResultPhrase, checkResultText, countsLosses } from '../../../common/checks/check';
import type { CliContext } from '../../../common/command/context';
import { noteUncheckedOffer } from '../../../common/command/hints/lossWarning';
import { forLearner } from '../../../common/command/hints/promptWords';
import { ShownCommands } from '../../../common/command/hints/shownCommands';
import { isBesideGuide } from '../../../common/command/printing/guide';
import { proseColumns } from '../../../common/command/printing/proseColumns';
import { harmMessage, isFinal } from '../../../common/harm/harm';
import { lastingHarmSince } from '../../../common/harm/lastingHarm';
import { type AnswerResult, isGuess, isPrediction, isRightChoice } from '../attempt/answers';
import { isStillHidden } from '../attempt/hiddenBlocks';
import type { LabAttempt, StepResult } from '../attempt/labAttempt';
import type { QuestionPlace } from '../attempt/review';
import {
  blockFor,
  type ConsoleEntry,
  type ConsoleGroup,
  type Goal,
  type Hint,
  isReached,
  type Part,
  partsUpTo,
  type Question,
  questionsOf,
  type Step,
} from '../format/lab';
import { mistypedEdits } from '../operator/editNotes';
import { earlyStartNote, failedStartNote } from '../operator/starts';
import { outlineOf } from '../verdict/callShape';
import type { AdvisedCommand, StepCommand } from '../verdict/stepCommands';
import { momentOf } from '../verdict/stepMoment';
import { answerPlaceholder, withoutBackticksAndFullStop } from './askLearner';
import { printLabEnd } from './labEnd';
import { operatorSetUp } from './operatorShell';
import { printRecovery } from './recoveryAdvice';
import { hasLabSleep, withClockAdvance, withClockAdvanceInMarkdown } from './shownSleeps';

/** Prints the texts of the active lab: steps, questions, hints, and the results of checks. */
export class LabPrinter {
  /** Uses the lab's language. */
  readonly translate: Translator;
  private readonly columns: number;
  private readonly shown = new ShownCommands();
  /** In the page, the guide shows the lab's text and asks its questions. The terminal gets only results. */
  readonly isBesideGuide: boolean;
  /** Also print the hidden commands, the sample output and its explanation. A pipe always gets the last two. */
  showsAll = false;
  /** The block that the learner has come to. Undefined at the beginning of the step. */
  nextBlock: ConsoleGroup | undefined;

  constructor(
    protected readonly context: CliContext,
    readonly paint: Paint,
    readonly attempt: LabAttempt,
  ) {
    this.translate = forLearner(context, translatorFor(attempt.progress.language));
    this.isBesideGuide = isBesideGuide(context);
    this.columns = proseColumns(context);
  }

  printIntro(): void {
    const { frontMatter, intro } = this.attempt.lab;
    const { minutes, variants } = frontMatter;
    const { kafkaVersion, id } = profiles[this.attempt.progress.profile];
    const seed = this.attempt.progress.variant + 1; // `variant` counts from 0, but --seed counts from 1.
    this.print(
      this.paint.heading(frontMatter.title),
      variants.length > 1
        ? ['about {0} minutes. To get the same scenario again: --seed {1}', minutes, seed]
        : ['about {0} minutes', minutes],
      ['Commands now use the cluster of this lab: Kafka {0} ({1}).', kafkaVersion, id],
      '',
    );
    this.printParts(intro);
  }

  /** Prints the current step up to its first open question, and what to do next. */
  printStep(): void {
    const { attempt, translate, paint } = this;
    const { step, lab } = attempt;
    this.shown.allowNoteAgain();
    this.printKeptFiles();
    this.beginSection();
    const heading =
      paint.heading(`${step.number}. ${step.title}`) +
      paint.faint(`  (${translate(['step {0} of {1}', step.number, lab.steps.length])})`);
    if (this.isBesideGuide) return this.print(heading, paint.faint(translate(['The guide shows this step.'])));
    this.print('', heading, '');
    const setUp = operatorSetUp(attempt);
    this.printCommands(['This lab has a folder of its own, and sleep must move its clock. First run:'], setUp);
    if (setUp.length > 0) this.print('');
    this.printStepParts(partsUpTo(step, attempt.unansweredQuestion));
    return this.printNextAction();
  }

  /** Repeats the learner's answer. A value and a guess are graded when the step is done. */
  printAnswer(question: Question, answer: string): void {
    const isRight = isRightChoice(question, answer);
    if (isGuess(this.attempt.step, question))
      this.printSentence(
        this.translate([
          'Your guess: "{0}". The end of the step shows whether it is right.',
          withoutBackticksAndFullStop(answer),
        ]),
      );
    else if (isRight !== undefined) this.printVerdict(isRight, answer);
    else if (this.attempt.step.checks.length > 0)
      this.print(['Your answer: {0}. The result of the step shows whether it is right.', answer]);
    else if (!this.context.isInteractive || this.isBesideGuide) this.print(['Your answer: {0}', answer]);
    if (this.attempt.stepProgress.hasSolution)
      this.print(['This answer does not count, because you opened the solution first.']);
    this.print('');
  }

  printVerdict(isRight: boolean, answer: string): void {
    if (isRight) this.printSentence(this.paint.good(`✓ ${this.translate(['Right. {0}', answer])}`));
    else this.printSentence(this.paint.bad(`✗ ${this.translate(['Not right. You said: {0}', answer])}`));
  }

  /** Prints a question for the review, after the text that describes its situation. */
  printMissedQuestion(place: QuestionPlace, question: Question, situation: readonly Part[] = []): void {
    const { lab } = this.attempt;
    const step = lab.steps.find(({ number }) => number === place.step)!;
    this.print(this.paint.heading(lab.frontMatter.title), this.paint.faint(`${step.number}. ${step.title}`));
    this.printParagraph(situation);
    this.print('', ...this.questionLines(question), ...this.noteLines());
  }

  /** Prints the text after an answered question. If the step has nothing left to do, checks the step too. */
  async printAfterQuestion(question: Question): Promise<void> {
    const { attempt } = this;
    const { parts, checks } = attempt.step;
    const nextQuestion = attempt.unansweredQuestion;
    const rest = parts.slice(
      parts.indexOf(question) + 1,
      nextQuestion ? parts.indexOf(nextQuestion) + 1 : parts.length,
    );
    if (rest[0]?.kind === 'console' && !this.isBesideGuide) this.print(['Now try it:'], '');
    this.printStepParts(rest);
    if (nextQuestion || checks.length > 0 || rest.some(({ kind }) => kind === 'console')) return this.printNextAction();
    const result = await attempt.check();
    if (rest.length > 0) this.print('');
    this.printChecks(result);
    return result.isLastStep ? undefined : this.print('', ['Go on: {0}', fixedCommand`kafka-lab lab next`]);
  }

  /**
   * Prints the results of the checks. If the step is done, the text after the step follows. If the lab is done, its
   * last text follows too.
   */
  printChecks(
    { checkResults, isDone, stuck, answerResults, isLastStep }: StepResult,
    step: Step = this.attempt.step,
  ): void {
    const { translate, paint, attempt } = this;
    // The page's terminal is short, and passed checks would push the result of the learner's command out of it.
    let shownResults = checkResults.filter(({ passed }) => !passed || !this.isBesideGuide);
    if (this.showsGoalsOf(step) && checkResults.length > 0) {
      const failedChecks = checkResults.filter(({ passed }) => !passed).map(({ check }) => check);
      for (const goal of step.goals) this.printGoal(goal, isReached(goal, failedChecks));
      // An operator has no other way to learn which command did the harm.
      shownResults = attempt.lab.frontMatter.operator && stuck ? [...momentOf(attempt).brokenChecks] : [];
    }
    // After a mistake, omit the reasons: their advice could contradict the recovery command.
    const textOf = (verdict: CheckResult) =>
      verdict.passed || stuck?.mistake ? verdict.message : checkResultPhrase(verdict);
    const lines = shownResults.map(
      (verdict) => `${verdict.passed ? paint.good('✓') : paint.bad('✗')} ${translate(textOf(verdict))}`,
    );
    // If a topic is missing, several checks give the same line. Print it once.
    for (const line of new Set(lines)) this.print(...wrapLine(line, this.columns));
    if (!stuck?.harms) this.printDeletionBeside(checkResults, step);
    // Otherwise the lab's solution still works, and a loss is its lesson.
    if (stuck && !stuck.repair && !stuck.harms) noteUncheckedOffer(this.context, shownResults.map(textOf));
    if (isDone && this.isBesideGuide && step === attempt.step)
      return this.print(paint.good(translate(['Step {0} is done.', step.number])));
    if (!isDone) {
      this.printSilentSlips();
      if (stuck && !stuck.harms && !stuck.files && checkResults.every(({ passed }) => passed))
        this.print(['All checks pass, but step {0} would not work with the cluster as it is now.', stuck.step]);
      if (stuck) printRecovery(this, stuck);
      else this.print(['The step is not done yet. {0}', ['Stuck? {0}', fixedCommand`kafka-lab lab hint`]]);
      return;
    }
    this.printAnswerResults(answerResults);
    this.print(paint.good(translate(['Step {0} is done.', step.number])));
    this.printConclusion(step.shownWhenDone);
    if (!isLastStep) return;
    this.beginSection();
    this.printParagraph(attempt.lab.closing);
    this.printEnd();
  }

  /** Prints the first goals that are not reached, each with its failed checks. */
  printOpenGoals(maxCount: number): void {
    const { attempt, translate } = this;
    const open = attempt.step.goals
      .map((goal) => ({ goal, failed: attempt.evaluate(goal.checks).filter(({ passed }) => !passed) }))
      .filter(({ failed }) => failed.length > 0);
    for (const { goal, failed } of open.slice(0, maxCount)) {
      this.printGoal(goal, false);
      for (const text of new Set(failed.map((each) => checkResultText(each, translate))))
        this.print(...wrapLine(text, this.columns - codeIndent.length).map((line) => codeIndent + line));
    }
    if (open.length > 0 && maxCount > 0) this.print('');
  }

  protected showsGoalsOf({ goals }: Step): boolean {
    return goals.length > 0;
  }

  private printGoal({ markdown }: Goal, hasPassed: boolean): void {
    const mark = hasPassed ? this.paint.good('✓') : this.paint.bad('✗');
    // A goal is worded as a fact, so it would contradict the cross.
    const text = hasPassed ? markdown : this.translate(['Not reached: {0}', markdown]);
    const lines = markdownLines(text, this.columns - '✓ '.length, this.paint);
    this.print(...lines.map((line, at) => `${at === 0 ? mark : ' '} ${line}`));
  }

  /** For a step that the learner leaves without its conclusion. */
  printPredictions(step: Step, answerResults: readonly AnswerResult[]): void {
    this.printAnswerResults(answerResults.filter(({ question }) => isPrediction(step, question)));
  }

  private printAnswerResults(answerResults: readonly AnswerResult[]): void {
    const { translate, paint } = this;
    for (const { givenAnswer, isRight, rightAnswer } of answerResults)
      this.printSentence(
        `${translate(['You said "{0}".', withoutBackticksAndFullStop(givenAnswer)])} ` +
          (isRight
            ? paint.good(translate(['That is right.']))
            : paint.warning(translate(['The right answer is "{0}".', withoutBackticksAndFullStop(rightAnswer)]))),
      );
  }

  /** Whether the commands that solve the step cost the learner no point. */
  get mayShowSolution(): boolean {
    const { step, unansweredQuestion, stepProgress } = this.attempt;
    // Without a section "Solution", the step's own text has the commands. An open question may hide a part of it.
    return stepProgress.hasSolution || (!step.solution && !unansweredQuestion);
  }

  private printKeptFiles(): void {
    for (const { name, keptAs } of this.attempt.keptFiles.splice(0))
      this.print(['{0} is replaced. Your version is kept as {1}', name, keptAs]);
  }

  /** Like other harm that has ended, it only gets a remark. @param firstOffset by default the step's */
  printEarlyStart(firstOffset?: number): void {
    const { attempt } = this;
    if (!attempt.lab.frontMatter.operator) return;
    const from = firstOffset ?? attempt.readStepStart((view) => view.past.nextOffset()) ?? 0;
    const note = attempt.read((view) => earlyStartNote(view, from, stepRunsIn(attempt.folder.path) ?? []));
    if (note) this.print(note);
  }

  /** A lab is a place to try things. So an ended outage or a risky setting only gets a remark. */
  async printWarnings(step: Step): Promise<void> {
    this.printEarlyStart();
    const { advisor, folder } = this.attempt;
    this.print(...(await advisor.warnings(folder, step)));
  }

  /** A check of lost records does not count deleted ones, so its tick could mislead. */
  private printDeletionBeside(results: readonly CheckResult[], step: Step): void {
    const { advisor, folder } = this.attempt;
    const passedTexts = results.filter(({ passed }) => passed).map(({ check }) => check);
    const hasTick = step.checks.some((check) => countsLosses(check) && passedTexts.includes(check.text));
    if (!hasTick || step !== this.attempt.step) return;
    const deletion = advisor
      .harmOfStep(folder, step, lastingHarmSince)
      .find((harm) => isFinal(harm) && harm.kind !== 'records-lost' && harm.kind !== 'more-partitions');
    if (deletion) this.print(['Deleted records do not count as lost, but {0}', harmMessage(deletion)]);
  }

  get hidesCommands(): boolean {
    return this.attempt.step.parts.some((part) => this.hides(part));
  }

  hides(part: Part): boolean {
    return !this.showsAll && isStillHidden(this.attempt, part);
  }

  printMistake(what: Phrase, hint: Hint | undefined): void {
    this.printSentence(this.paint.bad(`✗ ${this.translate(what)}`));
    for (const part of hint?.parts ?? []) this.print(...this.linesOf(part));
  }

  printLeftOut(commands: readonly string[]): void {
    this.printPastCommands(['The explanation is about the output of commands that you did not run:'], commands);
  }

  printUnfinished({ message }: CheckResult): void {
    this.printSentence(
      this.translate(['The step is not done yet: {0}. {1}', message, ['Stuck? {0}', fixedCommand`kafka-lab lab hint`]]),
    );
  }

  /** Warns about slips for which Kafka prints no error: a mistyped name, and a failed start with -daemon. */
  printSilentSlips(): void {
    const { attempt } = this;
    this.print(...attempt.advisor.typos(attempt.folder, attempt.step), ...mistypedEdits(attempt));
    const failedStart = attempt.read(failedStartNote);
    if (failedStart) this.print(failedStart);
  }

  printHint({ parts }: Pick<Hint, 'parts'>): void {
    if (this.isBesideGuide) return this.print(['The guide shows the hint.']);
    this.printSection(['Hint'], parts);
    return this.print('');
  }

  printSolution(parts: readonly Part[]): void {
    if (this.isBesideGuide) this.print(['The guide shows the solution.']);
    else this.printSection(['Solution'], parts);
  }

  /** Prints commands that the learner need not type. */
  printPastCommands(title: Phrase, commands: readonly string[]): void {
    if (commands.length === 0) return;
    this.print(title, ...commands.flatMap((command) => bashLines(command, this.columns, this.paint)));
  }

  printCommands(title: Phrase, commands: readonly AdvisedCommand[]): void {
    if (commands.length === 0) return;
    const lines = commands.flatMap((command) => {
      if (typeof command === 'string') return this.commandLines(command);
      const { tool } = outlineOf(command.text, this.context.readCall);
      if (!command.isHidden || tool === command.text) return this.commandLines(command.text);
      return [this.placeholderLine(['{0} … (write it yourself, or: {1})', tool, fixedCommand`kafka-lab lab hint`])];
    });
    this.print(title, ...lines, ...this.noteLines());
  }

  /** For a hidden command, it repeats the paragraph that asks for it. A whole file would push the output away. */
  printNextCommand({ text, block, isHidden }: StepCommand): void {
    if (!isHidden && !text.includes('<<')) return this.printCommands(["The step's next command:"], [text]);
    const { parts } = this.attempt.step;
    const request = parts[parts.indexOf(block) - 1];
    if (!isHidden || request?.kind !== 'prose')
      return this.print(['Show the step again: {0}', fixedCommand`kafka-lab lab status`]);
    const lines = this.linesOf(request);
    return this.print(['Go on with the step:'], ...lines.slice(lines.lastIndexOf('') + 1));
  }

  printEnd(): void {
    this.printKeptFiles();
    printLabEnd(this, this.context);
  }

  printSection(title: Phrase, parts: readonly Part[]): void {
    this.print(this.paint.heading(this.translate(title)));
    this.printParts(parts);
  }

  print(...lines: readonly Phrase[]): void {
    for (const line of lines) this.context.out(this.translate(line));
  }

  /** Writes the lines that the printer has held back. `question` is the one that the learner is asked next. */
  async show(_question?: Question): Promise<void> {}

  /** Whether the open question is asked now. A terminal asks it unless the learner must run commands first. */
  get asksAtOnce(): boolean {
    return false;
  }

  /** Prints what the learner needs to see above the menu of `kafka-lab lab answer`. */
  printOpenQuestion(question: Question): void {
    this.print(...this.questionLines(question), '');
  }

  /** Prints the next portion of a long step, if that begins with this block. Returns whether it does. */
  printPortionAt(_block: ConsoleGroup): boolean {
    return false;
  }

  /** Whether `kafka-lab lab next` prints the end of this step even without checks and questions. */
  hasTextAfter(_step: Step): boolean {
    return false;
  }

  protected printConclusion(parts: readonly Part[]): void {
    this.printParagraph(parts);
  }

  /** Marks a place at which a new page may begin. */
  protected beginSection(): void {}

  protected printStepParts(parts: readonly Part[]): void {
    this.printParts(parts);
  }

  protected sampleLines(entry: ConsoleEntry): readonly string[] {
    const lines = entry.expectedOutput.split('\n').slice(0, -1);
    return lines
      .flatMap((line) => fittedOutput(line, this.columns - codeIndent.length))
      .map((line) => codeIndent + line);
  }

  printSentence(text: string): void {
    this.print(...(this.context.isInteractive ? wrapLine(text, this.columns) : [text]));
  }

  private printParagraph(parts: readonly Part[]): void {
    if (parts.length === 0 || this.isBesideGuide) return;
    this.print('');
    this.printParts(parts);
  }

  protected printParts(parts: readonly Part[]): void {
    if (this.isBesideGuide) return;
    for (const [index, part] of parts.entries()) {
      if (index > 0) this.print('');
      const lines = this.linesOf(part);
      const note = this.noteLines();
      // The learner should read the note before typing a block.
      this.print(...(part.kind === 'console' ? [...note, ...lines] : [...lines, ...note]));
    }
  }

  private noteLines(): readonly string[] {
    return this.shown.takeNote().map((note) => this.paint.warning(this.translate(note)));
  }

  private markdownLines(markdown: string): readonly string[] {
    const text = hasLabSleep(this.context.invocation, this.attempt.lab)
      ? markdown
      : withClockAdvanceInMarkdown(markdown);
    return markdownLines(this.translate(this.shown.inMarkdown(text)), this.columns, this.paint);
  }

  protected commandLines(written: string): readonly string[] {
    // At a prompt, the translator gives the command's short word.
    const command = this.translate(
      hasLabSleep(this.context.invocation, this.attempt.lab) ? written : withClockAdvance(written),
    );
    const line = this.shown.forWindows(command);
    if (line === undefined) return bashLines(command, this.columns, this.paint);
    return [`${codeIndent}${this.paint.good('$')} ${line}`];
  }

  private placeholderLine(text: Phrase): string {
    return `${codeIndent}${this.paint.good('$')} ${this.paint.faint(this.translate(text))}`;
  }

  protected linesOf(part: Part): readonly string[] {
    if (part.kind === 'prose') return this.markdownLines(part.markdown);
    if (part.kind === 'console') {
      const block = blockFor(part, this.attempt.progress); // The commands for this attempt's profile and variant.
      const entries = block?.entries ?? [];
      if (this.hides(part) && entries.length === 1) return [this.placeholderLine(['… (write this command yourself)'])];
      if (this.hides(part) && entries.length > 1)
        return [this.placeholderLine(['… (write these {0} commands yourself)', entries.length])];
      return entries.flatMap((entry) => [...this.commandLines(entry.command), ...this.sampleLines(entry)]);
    }
    const given = this.attempt.stepProgress.answers[questionsOf(this.attempt.step).indexOf(part)];
    if (given)
      return [
        ...this.markdownLines(part.markdown),
        this.translate(['You said "{0}".', withoutBackticksAndFullStop(given.text)]),
      ];
    return [this.paint.warning(this.translate(['Before you go on:'])), ...this.questionLines(part)];
  }

  private questionLines(part: Question): readonly string[] {
    const { paint, columns } = this;
    return [
      ...this.markdownLines(part.markdown),
      // On a terminal, the learner sees the choices in a menu.
      ...(this.context.isInteractive ? [] : part.choices).flatMap(({ text }, index) =>
        markdownLines(`${index + 1}. ${text}`, columns, paint),
      ),
    ];
  }

  protected printNextAction(): void {
    if (this.isBesideGuide) return;
    const { attempt, paint } = this;
    const faint = (phrase: Phrase) => this.print(paint.faint(this.translate(phrase)));
    const question = attempt.unansweredQuestion;
    this.print('');
    if (question) faint(['Answer: {1} {0}', answerPlaceholder(question), fixedCommand`kafka-lab lab answer`]);
    else if (attempt.step.checks.length === 0) faint(['Go on: {0}', fixedCommand`kafka-lab lab next`]);
    else
      faint([
        '{0}    {1}',
        ['Done? {0}', fixedCommand`kafka-lab lab check`],
        ['Stuck? {0}', fixedCommand`kafka-lab lab hint`],
      ]);
  }
}

const codeIndent = '    ';

/**
 * Formats a command so that the learner can copy it into bash. A here-document or a quote of several lines is not
 * indented, because the indent would become part of its text.
 */
function bashLines(command: string, columns: number, paint: Paint): readonly string[] {
  const hasLineBreakInText = /(?<! \\)\n/.test(command);
  if (hasLineBreakInText) return command.split('\n').map(keptWhole);
  const width = columns - codeIndent.length - '$ '.length;
  const lines = command.includes('\n') ? command.split('\n') : wrapCommand(command, width);
  return lines.map((line, at) => `${codeIndent}${at === 0 ? paint.good('$') : ' '} ${line}`);
}
