import { fixedCommand } from '../../../../base/text/phrase';
import type { CallReader } from '../../../../base/typedCall';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { newStep, type Progress, type ReviewCard, type StepProgress } from '../../../../storage/files/labProgress';
import { resetStepRuns } from '../../../../storage/files/stepRuns';
import { type Check, type CheckResult, checkResultText, evaluateCheck } from '../../../common/checks/check';
import { writeBrokerLogs } from '../../../operations/servers/brokerLogs';
import { type ConsoleGroup, type Hint, type Lab, type Question, questionsOf, type Step } from '../format/lab';
import {
  type KeptFile,
  markOperatorFolder,
  restoreOperatorFiles,
  savedOperatorFiles,
  saveOperatorFiles,
} from '../operator/savedFiles';
import { createLabCluster } from '../running/labCluster';
import { commandsBefore, LabError, runSetup, type Setup } from '../running/preparation';
import { type SandboxHost, withShell } from '../running/sandbox';
import { namingLine } from '../running/shellRefusal';
import { StepCommands } from '../verdict/stepCommands';
import { type AnswerResult, gradeAnswers, isRightChoice, parseAnswer } from './answers';
import { blockNumberOf } from './hiddenBlocks';
import { nextHint } from './hints';
import { LabAdvisor, type Stuck } from './labAdvisor';
import { LabFolder } from './labFolder';
import { afterReview, cardsOfOldProgress, cardsToKeep, withMissed } from './review';
import { fromEarlierAttempts, hadHelp, maxPointsOf } from './score';

// A started lab has the folder labs/ID beside the user's cluster. It contains the lab's cluster, a copy of it from the
// beginning of each step, the lab's text as it was at the start, and the progress. While the file active-lab contains
// the id, every command uses the lab's cluster.

export type AttemptOptions = Pick<Progress, 'profile' | 'variant' | 'language'>;

/** A lab that a learner has started, with its folder and its cluster. */
export class LabAttempt {
  /** The learner's files that this command has replaced. */
  readonly keptFiles: KeptFile[] = [];

  private constructor(
    private readonly host: SandboxHost,
    readonly folder: LabFolder,
    readonly lab: Lab,
    public progress: Progress,
  ) {}

  /** The started lab with this id, if there is one. `home` is the folder of the learner's own cluster. */
  static find(host: SandboxHost, home: string, id: string): LabAttempt | undefined {
    const folder = new LabFolder(home, id);
    const { progress } = folder;
    const lab = progress && folder.lab(progress.language);
    if (!lab) return undefined;
    const review = progress.review ?? cardsOfOldProgress(lab, progress);
    return new LabAttempt(host, folder, lab, { ...progress, maxPoints: maxPointsOf(lab), review });
  }

  /**
   * Starts a lab: creates the cluster that its front matter describes, and begins the first step.
   * @param home the folder of the learner's own cluster
   * @param path the lab's file
   * @param allowShell whether the set-up runs with the user's rights, and not in a box
   * @throws LabError if the set-up fails
   */
  static async begin(
    host: SandboxHost,
    home: string,
    path: string,
    lab: Lab,
    options: AttemptOptions,
    allowShell: boolean,
  ): Promise<LabAttempt> {
    const { frontMatter, steps } = lab;
    const folder = new LabFolder(home, frontMatter.id);
    folder.requireNoUserFilesToOverwrite();
    const previous = LabAttempt.find(host, home, frontMatter.id);
    const cards = previous?.progress.review ?? [];
    const oldLab = folder.lab('en');
    // Make the cluster first. If the disk is full, the files of an earlier start stay as they are.
    createLabCluster(folder.cluster, frontMatter, options.profile, host.wallClock);
    folder.begin(path); // Copies the lab's file into the folder, and removes the files of an earlier start.
    const review = oldLab ? cardsToKeep(cards, oldLab, folder.lab('en')!) : [];
    const number = steps[0]!.number;
    const startedMs = host.wallClock();
    const initialState = { startedMs, finishedMs: null, step: number, steps: {}, maxPoints: maxPointsOf(lab), review };
    const progress: Progress = {
      version: 1,
      id: frontMatter.id,
      title: frontMatter.title,
      ...options,
      ...initialState,
      ...fromEarlierAttempts(previous?.progress ?? folder.progress),
    };
    const attempt = new LabAttempt(host, folder, folder.lab(options.language)!, progress);
    // Each variant of a lab is a list of set-up commands. `options.variant` is an index.
    const commands = frontMatter.variants[options.variant] ?? [];
    attempt.markPrepared(0);
    await attempt.setUp({ earlier: [], commands, mayFail: false }, allowShell);
    await attempt.beginStep(number, allowShell);
    return attempt;
  }

  /** The same lab in another language. Untranslated parts come from the original. */
  withLanguage(language: string): LabAttempt {
    if (language === this.progress.language) return this;
    const progress = { ...this.progress, language };
    this.folder.writeProgress(progress);
    return new LabAttempt(this.host, this.folder, this.folder.lab(language) ?? this.lab, progress);
  }

  get readCall(): CallReader {
    return this.host.readCall;
  }

  get step(): Step {
    const { step } = this.progress;
    return this.lab.steps.find(({ number }) => number === step) ?? this.lab.steps[0]!;
  }

  private get nextStep(): Step | undefined {
    return this.lab.steps[this.lab.steps.indexOf(this.step) + 1];
  }

  get stepProgress(): StepProgress {
    return this.progress.steps[this.step.number] ?? newStep(this.progress.startedMs);
  }

  /** All steps are done, and the last one is still the current step. */
  get isFinished(): boolean {
    return this.progress.finishedMs !== null && this.step === this.lab.steps.at(-1);
  }

  /** The learner has skipped the last step. Its checks pass, but that is the solution's work. */
  get endsWithSkip(): boolean {
    const { isSkipped, isRetried, doneMs } = this.stepProgress;
    return this.isFinished && isSkipped === true && !isRetried && doneMs === null;
  }

  /** The first question of the step that has no answer yet. */
  get unansweredQuestion(): Question | undefined {
    return questionsOf(this.step)[this.stepProgress.answers.length];
  }

  /**
   * Checks the step. It is done if all checks pass and the solutions of the later steps still work. If the learner can
   * no longer finish the lab, `stuck` in the result has the reason and advice. @throws LabError if a question is open
   */
  async check(): Promise<StepResult> {
    if (this.unansweredQuestion)
      throw new LabError(['There is a question to answer first: {0}', fixedCommand`kafka-lab lab answer`]);
    const checkResults = this.evaluate(this.step.checks);
    const passesAllChecks = checkResults.every(({ passed }) => passed);
    const stuck = await this.findDeadEnd();
    const isDone = passesAllChecks && !stuck;
    // In the progress file, `holds` is whether a check passed, and `says` is its message.
    const checks = checkResults.map((each) => ({ check: each.check, holds: each.passed, says: checkResultText(each) }));
    this.updateStep({ checks });
    if (!isDone) {
      this.countFailedCheck();
      return { checkResults, isDone, stuck, answerResults: [], isLastStep: false };
    }
    const answerResults = this.read((view) => gradeAnswers(view, this.step, this.stepProgress.answers));
    const nowMs = this.host.wallClock();
    const isLastStep = this.step === this.lab.steps.at(-1);
    if (this.stepProgress.doneMs === null && !this.endsWithSkip) this.markDone(answerResults, nowMs);
    if (isLastStep) this.save({ finishedMs: this.progress.finishedMs ?? nowMs });
    return { checkResults, isDone, stuck, answerResults, isLastStep };
  }

  /**
   * Begins the next step if this one is done. If the learner came back to a finished step and its checks fail now, the
   * cluster is restored to the saved beginning of the next step.
   * @returns the result of checking this step. If `isLastStep` is set, there is no next step
   */
  async next(allowShell: boolean): Promise<StepResult> {
    const { step, nextStep } = this;
    const isDoneAgain = this.stepProgress.doneMs !== null && this.passesAllChecks;
    const restoresNextStep = this.stepProgress.doneMs !== null && !isDoneAgain && (await this.canRestore(nextStep));
    // In an operator's lab, no trial shows whether the later steps work without this one.
    const wasDone = this.lab.frontMatter.operator ? isDoneAgain || restoresNextStep : this.stepProgress.doneMs !== null;
    const stuck =
      wasDone && !restoresNextStep
        ? await this.advisor.findDeadEnd(this.folder, step, /* passesAllChecks */ true)
        : undefined;
    const result: StepResult = wasDone
      ? { checkResults: [], isDone: !stuck, stuck, answerResults: [], isLastStep: !nextStep }
      : await this.check();
    if (!result.isDone || !nextStep) return result;
    if (restoresNextStep) this.goTo(nextStep.number);
    else await this.beginStep(nextStep.number, allowShell);
    return result;
  }

  /** Whether the beginning of a step was saved, and has no damaged file. */
  private async canRestore(step: Step | undefined): Promise<boolean> {
    if (!step || !this.folder.hasStepStart(step.number)) return false;
    const files = this.lab.frontMatter.operator ? savedOperatorFiles(this.folder.path, step.number) : undefined;
    return !files || !(await this.advisor.findDamagedFiles(this.folder, step, files));
  }

  /** Whether the learner has done the step's work, so that there is nothing left to skip. */
  async hasReachedGoal(): Promise<boolean> {
    if (this.unansweredQuestion || !this.passesAllChecks) return false;
    if (this.step.checks.length === 0 && this.stepProgress.doneMs === null) return false;
    return (await this.findDeadEnd()) === undefined;
  }

  /**
   * Skips the step: runs its solution from its beginning, then begins the next step. A done step stays done.
   * @returns the commands that were run, and the results of the answers. These are not stored, and earn no point
   * @throws LabError if the solution needs --shell
   */
  async skip(allowShell: boolean): Promise<SkippedStep> {
    const { step, nextStep, folder } = this;
    const { commands, keptFiles } = await this.namingLine(this.advisor.runSolution(folder, step, allowShell));
    this.keptFiles.push(...keptFiles);
    this.markPrepared(this.readStepStart(({ past }) => past.nextOffset())!);
    const { doneMs, answers } = this.stepProgress;
    const answerResults = doneMs === null ? this.read((view) => gradeAnswers(view, step, answers)) : [];
    if (doneMs === null) this.updateStep({ isSkipped: true, ...(this.stepProgress.isRetried && { isRetried: false }) });
    if (nextStep) await this.beginStep(nextStep.number, allowShell);
    else this.save({ finishedMs: this.progress.finishedMs ?? this.host.wallClock() });
    return { commands, answerResults };
  }

  /** Whether this is a later step that the learner has never reached. */
  isAhead(number: number): boolean {
    const { steps } = this.lab;
    const isLater = steps.findIndex((step) => step.number === number) > steps.indexOf(this.step);
    return isLater && !this.folder.hasStepStart(number);
  }

  /** Goes back to the beginning of a step that was reached before. @throws LabError if it was not reached */
  goTo(number: number): void {
    if (!this.lab.steps.some((step) => step.number === number)) throw new LabError(['There is no step {0}', number]);
    if (!this.folder.hasStepStart(number))
      throw new LabError([
        'You have not reached step {0} yet. Finish this step, or run: {1}',
        number,
        fixedCommand`kafka-lab lab skip`,
      ]);
    this.folder.restoreStep(number);
    if (this.lab.frontMatter.operator) this.keptFiles.push(...restoreOperatorFiles(this.folder.path, number));
    this.enterStep(number);
  }

  /** Restores the cluster to the beginning of the step. */
  reset(): void {
    this.goTo(this.step.number);
    this.updateStep({ resets: this.stepProgress.resets + 1 });
  }

  /** @throws LabError if there is no previous step */
  back(): void {
    const previousStep = this.lab.steps[this.lab.steps.indexOf(this.step) - 1];
    if (!previousStep) throw new LabError(['This is the first step']);
    this.goTo(previousStep.number);
  }

  countFailedCheck(): void {
    this.updateStep({ failedChecks: this.stepProgress.failedChecks + 1 });
  }

  /** Returns the next hint, if any, and records it as shown. */
  hint({ onlyAboutMistakes }: { readonly onlyAboutMistakes: boolean }): Hint | undefined {
    const { hints } = this.stepProgress;
    const index = this.read((view) => nextHint(view, this.step, hints, onlyAboutMistakes));
    const hint = this.step.hints[index];
    if (!hint) return undefined;
    this.updateStep({ hints: [...hints, index] });
    return hint;
  }

  countHintAbout(block: ConsoleGroup): void {
    this.updateStep({ blockHints: [...(this.stepProgress.blockHints ?? []), blockNumberOf(this.step, block)] });
  }

  /** Returns advice after lasting harm, or if the lab's solutions fail from here, also in the learner's own order. */
  async findDeadEnd(): Promise<Stuck | undefined> {
    const { advisor, folder, step, passesAllChecks } = this;
    const harm = passesAllChecks ? await this.findHarm() : undefined;
    if (harm) return harm;
    const stuck = await advisor.findDeadEnd(folder, step, passesAllChecks);
    if (!stuck || passesAllChecks || this.lab.frontMatter.operator) return stuck;
    const commands = await StepCommands.of(this);
    const hasOwnOrder = commands.all.some(({ state }, at) => state === 'worked' && commands.skippedBefore(at));
    const pending = commands.pending.map(({ text }) => text);
    return hasOwnOrder && (await advisor.canFinishWith(folder, step, pending)) ? undefined : stuck;
  }

  /** Call it only if the step's checks pass, because it may run the step's solutions. */
  async findHarm(): Promise<Stuck | undefined> {
    const harms = await this.advisor.forbiddenHarm(this.folder, this.step);
    if (harms.length === 0) return undefined;
    const deadEnd = this.advisor.findOperatorsDeadEnd(this.folder, this.step);
    if (deadEnd) return { ...deadEnd, harms, isBeyondRepair: true };
    return { step: this.step.number, wayBack: 'kafka-lab lab reset', harms };
  }

  evaluate(checks: readonly Check[]): readonly CheckResult[] {
    const results = this.read((view) => checks.map((check) => evaluateCheck(view, check)));
    return this.lab.frontMatter.reasons ? results : results.map((result) => ({ ...result, reasons: [] }));
  }

  get passesAllChecks(): boolean {
    return this.read((view) => this.step.checks.every((check) => evaluateCheck(view, check).passed));
  }

  /** The stored field `hasSolution` means that the learner has seen the step's solution. */
  markSolutionSeen(): void {
    const { stepProgress } = this;
    if (stepProgress.hasSolution) return;
    // Progress of an earlier release does not say that its answers and its done step came before the solution.
    const answers = stepProgress.answers.map((answer) => ({ ...answer, isAfterSolution: false }));
    const isDoneAlone = stepProgress.isDoneAlone ?? (stepProgress.doneMs !== null && !hadHelp(stepProgress));
    this.updateStep({ hasSolution: true, answers, ...(isDoneAlone && { isDoneAlone }) });
  }

  /**
   * Stores the answer to the open question: the number or text of a choice, or a value.
   * @returns the text of the selected choice, or the value
   * @throws LabError if the text cannot be an answer
   */
  answer(text: string): string {
    const question = this.unansweredQuestion;
    const answer = parseAnswer(question, text);
    const { answers, hasSolution } = this.stepProgress;
    const isRight = isRightChoice(question!, answer) ?? null;
    this.updateStep({ answers: [...answers, { text: answer, isRight, isAfterSolution: hasSolution }] });
    if (isRight === false || (isRight && hasSolution)) this.markMissed(answers.length);
    return answer;
  }

  /** Stores the answer to a missed question. Returns its new card, or undefined if the learner has learned it. */
  recordReview(card: ReviewCard, isRight: boolean): ReviewCard | undefined {
    const newCard = afterReview(card, isRight, this.host.wallClock());
    const others = (this.progress.review ?? []).filter((each) => each !== card);
    this.save({ review: newCard ? [...others, newCard] : others });
    return newCard;
  }

  read<T>(action: (view: StoredCluster) => T): T {
    return this.host.withCluster(this.folder.cluster, (session) => session.read(action));
  }

  /** Reads the cluster as it was at the beginning of the step. Undefined if that was not saved. */
  readStepStart<T>(action: (view: StoredCluster) => T): T | undefined {
    const { folder, step } = this;
    if (!folder.hasStepStart(step.number)) return undefined;
    return this.host.withCluster(folder.stepStartPath(step.number), (session) => session.read(action));
  }

  get advisor(): LabAdvisor {
    return new LabAdvisor(this.host, this.lab, this.progress);
  }

  /** Runs the step's set-up, and saves a copy of the cluster for `goTo`. */
  private async beginStep(number: number, allowShell: boolean): Promise<void> {
    const step = this.lab.steps.find((each) => each.number === number)!;
    const mayFail = number !== this.lab.steps[0]!.number; // The learner may have run these commands already.
    await this.setUp(
      { earlier: commandsBefore(this.lab, this.progress, step), commands: step.setup, mayFail },
      allowShell,
    );
    this.enterStep(number);
    this.folder.saveStepStart(number);
    if (this.lab.frontMatter.operator) saveOperatorFiles(this.folder.path, number);
    const savedProgress = this.progress.steps[number];
    this.save({ steps: { ...this.progress.steps, [number]: savedProgress ?? newStep(this.host.wallClock()) } });
  }

  private async setUp(setup: Setup, allowShell: boolean): Promise<void> {
    if (setup.commands.length === 0) return;
    const { folder, lab, progress } = this;
    const firstOffset = this.read(({ past }) => past.nextOffset());
    await this.namingLine(runSetup(withShell(this.host, allowShell), { folder, lab, scenario: progress }, setup));
    this.markPrepared(firstOffset);
  }

  private markPrepared(firstOffset: number): void {
    this.host.withCluster(this.folder.cluster, (session) => session.markPrepared(firstOffset));
  }

  private namingLine<T>(work: Promise<T>): Promise<T> {
    return namingLine(work, { path: this.folder.markdownPath, readText: () => this.folder.text }, LabError);
  }

  private enterStep(number: number): void {
    this.save({ step: number });
    if (this.stepProgress.isSkipped && !this.nextStep) this.updateStep({ isRetried: true });
    resetStepRuns(this.folder.path);
    if (!this.lab.frontMatter.operator) return;
    // The learner may have deleted the folder.
    markOperatorFolder(this.folder.path, true);
    writeBrokerLogs(this.host, this.folder.cluster);
  }

  private markDone(answerResults: readonly AnswerResult[], nowMs: number): void {
    const { stepProgress } = this;
    const answers = answerResults.map(({ isRight }, index) => ({ ...stepProgress.answers[index]!, isRight }));
    this.updateStep({ doneMs: nowMs, isDoneAlone: !hadHelp(stepProgress), answers });
    for (const [index, { question, isRight, rightAnswer }] of answerResults.entries()) {
      const isMissed = !isRight || answers[index]!.isAfterSolution;
      if (question.query && isMissed && rightAnswer !== '') this.markMissed(index, rightAnswer);
    }
  }

  /** Adds a question of this step to the review. `value` is the right answer if the question asks for a value. */
  private markMissed(index: number, value?: string): void {
    const missed = { step: this.step.number, index, value };
    this.save({ review: withMissed(this.progress.review ?? [], missed, this.host.wallClock()) });
  }

  private updateStep(changes: Partial<StepProgress>): void {
    const { number } = this.step;
    this.save({ steps: { ...this.progress.steps, [number]: { ...this.stepProgress, ...changes } } });
  }

  private save(changes: Partial<Progress>): void {
    this.progress = { ...this.progress, ...changes };
    this.folder.writeProgress(this.progress);
  }
}

interface SkippedStep {
  readonly commands: readonly string[];
  readonly answerResults: readonly AnswerResult[];
}

/** The result of checking the current step. */
export interface StepResult {
  readonly checkResults: readonly CheckResult[];
  readonly isDone: boolean;
  /** Set if the lab's solutions no longer work in the cluster's present state. It says how the learner can recover. */
  readonly stuck: Stuck | undefined;
  /** The results of the questions, once the step is done. */
  readonly answerResults: readonly AnswerResult[];
  /** The checked step is done and is the lab's last one. */
  readonly isLastStep: boolean;
}
