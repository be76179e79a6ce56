import type { StoredCluster } from '../model/storedCluster';
import { answerIn, type Outcome, outcomesOf } from './answers';
import { judge, type Verdict, verdictText } from './checks/check';
import { nextHint } from './hints';
import { type Hint, type Lab, type Question, questionsOf, type Step } from './lab';
import { makeLabCluster } from './labCluster';
import { LabFolder } from './labFolder';
import { Outlook, type Stuck } from './outlook';
import { LabStop, prepare } from './preparation';
import { newStep, type Progress, type StepProgress, wasFinished } from './progress';
import type { Host } from './stage';

/** The result of checking the current step. */
export interface Checked {
  readonly verdicts: readonly Verdict[];
  readonly isDone: boolean;
  /** Why the lab's solutions do not work from here, and the way back. */
  readonly stuck: Stuck | undefined;
  /** The results of the questions, once the step is done. */
  readonly outcomes: readonly Outcome[];
  /** It was the last step. */
  readonly isOver: boolean;
}

/** The profile, variant and language in which a lab is taken. */
export type Taking = Pick<Progress, 'profile' | 'variant' | 'language'>;

/** A lab that a learner has started, with its folder and its cluster. */
export class TakenLab {
  private constructor(
    private readonly host: Host,
    readonly folder: LabFolder,
    readonly lab: Lab,
    public progress: Progress,
  ) {}

  /** The lab that was started under an id; undefined if there is none. */
  static find(host: Host, home: string, id: string): TakenLab | undefined {
    const folder = new LabFolder(home, id);
    const { progress } = folder;
    const lab = progress && folder.lab(progress.language);
    return lab && new TakenLab(host, folder, lab, progress);
  }

  /**
   * Starts a lab: makes and prepares its cluster, and begins its first step.
   * @param path of the lab's file
   * @param mayShell whether the set-up may run more than Kafka Lab's own tools
   * @throws LabStop if the set-up fails
   */
  static async begin(
    host: Host,
    home: string,
    path: string,
    { front, steps }: Lab,
    taking: Taking,
    mayShell: boolean,
  ): Promise<TakenLab> {
    const folder = new LabFolder(home, front.id);
    folder.requireFree();
    // Make the cluster first. If the disk is full, the files of an earlier start stay as they are.
    makeLabCluster(folder.cluster, front, taking.profile, host.wallClock, true);
    folder.begin(path);
    const number = steps[0]!.number;
    const startedMs = host.wallClock();
    const begun = { startedMs, finishedMs: null, step: number, steps: {}, hasFinished: wasFinished(folder.progress) };
    const progress: Progress = { version: 1, id: front.id, title: front.title, ...taking, ...begun };
    const taken = new TakenLab(host, folder, folder.lab(taking.language)!, progress);
    await prepare(host, folder.path, front.variants[taking.variant] ?? [], mayShell);
    await taken.enter(number, mayShell);
    return taken;
  }

  /** The same lab in another language, as far as it was translated. */
  speaking(language: string): TakenLab {
    if (language === this.progress.language) return this;
    const progress = { ...this.progress, language };
    this.folder.writeProgress(progress);
    return new TakenLab(this.host, this.folder, this.folder.lab(language) ?? this.lab, progress);
  }

  get step(): Step {
    const { step } = this.progress;
    return this.lab.steps.find(({ number }) => number === step) ?? this.lab.steps[0]!;
  }

  get stepProgress(): StepProgress {
    return this.progress.steps[this.step.number] ?? newStep(this.progress.startedMs);
  }

  /** All steps are done, and the last one is still the current step. */
  get isOver(): boolean {
    return this.progress.finishedMs !== null && this.step === this.lab.steps.at(-1);
  }

  /** The first question of the step that has no answer yet. */
  get openQuestion(): Question | undefined {
    return questionsOf(this.step)[this.stepProgress.answers.length];
  }

  /**
   * Checks the step. It is done if all checks hold, all questions are answered, and the solutions of the later steps
   * work from here.
   */
  async check(): Promise<Checked> {
    if (this.openQuestion) throw new LabStop(['There is a question to answer first: kafka-lab lab answer']);
    const verdicts = this.read((view) => this.step.checks.map((check) => judge(view, check)));
    const isPassed = verdicts.every(({ holds }) => holds);
    const stuck = await this.outlook.stuck(this.folder, this.step, isPassed);
    const isDone = isPassed && !stuck;
    this.note({
      checks: verdicts.map((verdict) => ({ check: verdict.check, holds: verdict.holds, says: verdictText(verdict) })),
    });
    if (!isDone) {
      this.note({ failedChecks: this.stepProgress.failedChecks + 1 });
      return { verdicts, isDone, stuck, outcomes: [], isOver: false };
    }
    const outcomes = this.read((view) => outcomesOf(view, this.step, this.stepProgress.answers));
    const nowMs = this.host.wallClock();
    const isOver = this.step === this.lab.steps.at(-1);
    this.note({
      doneMs: this.stepProgress.doneMs ?? nowMs,
      answers: outcomes.map(({ said, isRight }) => ({ text: said, isRight })),
    });
    if (isOver) this.save({ finishedMs: this.progress.finishedMs ?? nowMs });
    return { verdicts, isDone, stuck, outcomes, isOver };
  }

  /**
   * Goes on if this step is done. If it was done earlier but is not now, restores the next step's saved beginning.
   * @returns the result of checking this step. If `isOver` is set, there is no next step
   */
  async next(mayShell: boolean): Promise<Checked> {
    const { step } = this;
    const following = this.lab.steps[this.lab.steps.indexOf(step) + 1];
    const wasDone = this.stepProgress.doneMs !== null;
    const isBack = wasDone && !this.isPassed && following !== undefined && this.folder.hasBeginning(following.number);
    const stuck = wasDone && !isBack ? await this.outlook.stuck(this.folder, step, true) : undefined;
    const checked = wasDone
      ? { verdicts: [], isDone: !stuck, stuck, outcomes: [], isOver: !following }
      : await this.check();
    if (!checked.isDone || !following) return checked;
    if (isBack) this.goTo(following.number);
    else await this.enter(following.number, mayShell);
    return checked;
  }

  /**
   * Skips the step: plays its solution from its beginning, then begins the next step.
   * @returns the commands that were run
   * @throws LabStop if the solution runs more than Kafka Lab's tools, and the user did not allow that
   */
  async skip(mayShell: boolean): Promise<readonly string[]> {
    const { step, folder } = this;
    const following = this.lab.steps[this.lab.steps.indexOf(step) + 1];
    const commands = await this.outlook.playSolution(folder.beginningOf(step.number), folder.cluster, step, mayShell);
    this.note({ isSkipped: true });
    if (following) await this.enter(following.number, mayShell);
    else this.save({ finishedMs: this.progress.finishedMs ?? this.host.wallClock() });
    return commands;
  }

  /** Goes back to the beginning of a step that was reached before. @throws LabStop if it was not reached */
  goTo(number: number): void {
    if (!this.lab.steps.some((step) => step.number === number)) throw new LabStop(['There is no step {0}', number]);
    if (!this.folder.hasBeginning(number))
      throw new LabStop(['Step {0} was not reached yet. Go on with: kafka-lab lab next', number]);
    this.folder.bringBack(number);
    this.save({ step: number });
  }

  /** Restores the beginning of the step. */
  reset(): void {
    this.goTo(this.step.number);
    this.note({ resets: this.stepProgress.resets + 1 });
  }

  /** Goes back to the previous step. @throws LabStop if there is none */
  back(): void {
    const before = this.lab.steps[this.lab.steps.indexOf(this.step) - 1];
    if (!before) throw new LabStop(['This is the first step']);
    this.goTo(before.number);
  }

  /** The next hint that applies; undefined if there is none. After a mistake it is one about that mistake. */
  hint(isStuck: boolean): Hint | undefined {
    const { hints } = this.stepProgress;
    const index = this.read((view) => nextHint(view, this.step, hints, isStuck));
    const hint = this.step.hints[index];
    if (!hint) return undefined;
    this.note({ hints: [...hints, index] });
    return hint;
  }

  /** Why the solution of the step does not work from here, if it does not, and what helps. */
  stuck(): Promise<Stuck | undefined> {
    return this.outlook.stuck(this.folder, this.step, this.isPassed);
  }

  /** All checks of the step hold now. */
  get isPassed(): boolean {
    return this.read((view) => this.step.checks.every((check) => judge(view, check).holds));
  }

  /** Records that the learner has seen the solution. */
  noteSolution(): void {
    this.note({ hasSolution: true });
  }

  /**
   * Stores the answer to the open question: the number or text of a choice, or a value.
   * @returns the full answer
   * @throws LabStop if the text cannot be an answer
   */
  answer(text: string): string {
    const answer = answerIn(this.openQuestion, text);
    this.note({ answers: [...this.stepProgress.answers, { text: answer, isRight: null }] });
    return answer;
  }

  /** Reads the lab's cluster. */
  read<T>(action: (view: StoredCluster) => T): T {
    return this.host.at(this.folder.cluster, (session) => session.read(action));
  }

  get outlook(): Outlook {
    return new Outlook(this.host, this.lab, this.progress);
  }

  /** Begins a step: runs its set-up, and saves its beginning. */
  private async enter(number: number, mayShell: boolean): Promise<void> {
    const setup = this.lab.steps.find((step) => step.number === number)!.setup;
    await prepare(this.host, this.folder.path, setup, mayShell, number !== this.lab.steps[0]!.number);
    this.save({ step: number });
    this.folder.keepBeginning(number);
    const known = this.progress.steps[number];
    this.save({ steps: { ...this.progress.steps, [number]: known ?? newStep(this.host.wallClock()) } });
  }

  private note(changed: Partial<StepProgress>): void {
    const { number } = this.step;
    this.save({ steps: { ...this.progress.steps, [number]: { ...this.stepProgress, ...changed } } });
  }

  private save(changed: Partial<Progress>): void {
    this.progress = { ...this.progress, ...changed };
    this.folder.writeProgress(this.progress);
  }
}
