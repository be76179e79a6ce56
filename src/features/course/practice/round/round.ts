import { fixedCommand } from '../../../../base/text/phrase';
import { makeTrustedFolder } from '../../../../storage/files/createCluster';
import { restoreCluster } from '../../../../storage/files/savedClusters';
import { resetStepRuns, stepRunsIn } from '../../../../storage/files/stepRuns';
import { activeLab, clusterFileIn, setActiveLab } from '../../../../storage/locations/clusterPaths';
import { isPractising, practiceFolder, practiceLabId } from '../../../../storage/locations/practiceFolder';
import { keepBrokenCluster } from '../../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { userLanguage } from '../../../common/command/language';
import { Sandbox } from '../../labs/running/sandbox';
import { type CallShape, callOf, plainShapesOf } from '../../labs/verdict/callShape';
import { isSameCall } from '../../labs/verdict/slips';
import { type Exercise, readExercise } from '../format/exercise';
import { filled } from '../format/variation';
import { type Verdict, verdictOn } from '../verdict/verdict';
import { type Card, type Item, readPractice, type StoredRound, writePractice } from './practiceFile';
import { cardAfter, type Progress, progressOf } from './schedule';
import { setUp } from './setUp';

/** The hints name the tool, then the options and the hard part, and then the command. */
export const lastHint = 3;

export const exerciseOf = ({ text, id, values }: Item): Exercise => filled(readExercise(text, id), values);

/** An unfinished round. Each method that changes it also stores it. */
export class Round {
  private constructor(
    private readonly context: CliContext,
    private readonly home: string,
    private readonly stored: StoredRound,
    public cards: Card[],
  ) {}

  /** It also finds a round that the learner has left. */
  static find(context: CliContext): Round | undefined {
    const { home } = context;
    const { round, cards } = readPractice(home);
    return round && new Round(context, home, round, cards);
  }

  /** @throws CliRefusal unless the commands use the cluster of a round */
  static active(context: CliContext): Round {
    const round = isPractising() ? Round.find(context) : undefined;
    if (!round) throw new CliRefusal(['No round is running. Begin one: {0}', fixedCommand`kafka-lab practice`]);
    return round;
  }

  /** Replaces an unfinished round. */
  static async begin(context: CliContext, items: Item[], pool?: string[]): Promise<Round> {
    const { home } = context;
    const { round: earlier, cards } = readPractice(home);
    const stored = {
      language: userLanguage(context),
      earlierLab: earlier?.earlierLab,
      items,
      pool,
      position: 0,
      start: { facts: {} },
    };
    const round = new Round(context, home, stored, cards);
    await round.prepare();
    round.enter();
    return round;
  }

  get items(): readonly Item[] {
    return this.stored.items;
  }

  /** From 1. */
  get number(): number {
    return this.stored.position + 1;
  }

  get item(): Item {
    return this.items[this.stored.position]!;
  }

  get exercise(): Exercise {
    return exerciseOf(this.item);
  }

  get isLast(): boolean {
    return this.number === this.items.length;
  }

  get isSolved(): boolean {
    return this.item.isDone && !this.item.isFreeTry;
  }

  /** Undefined if the learner has named each exercise. */
  get progress(): Progress | undefined {
    const { pool } = this.stored;
    return pool && progressOf(pool, this.cards, this.context.wallClock());
  }

  get typedCalls(): readonly CallShape[] {
    return (stepRunsIn(practiceFolder(this.home)) ?? []).flatMap(({ words }) =>
      plainShapesOf(words, this.context.readCall),
    );
  }

  /** Whether the learner has typed the calls of the solution, in any spelling. */
  get usedUsualWay(): boolean {
    const typed = this.typedCalls;
    const usual = this.exercise.solution
      .flatMap((command) => plainShapesOf(callOf(command), this.context.readCall))
      .filter(({ tool }) => tool !== undefined);
    return usual.every((call) => typed.some((each) => isSameCall(each, call)));
  }

  /** Lets the commands use the round's cluster. */
  enter(): void {
    const active = activeLab(this.home);
    if (active !== practiceLabId) this.stored.earlierLab = active;
    this.stored.language = this.context.chosenLanguage ?? this.stored.language;
    this.save();
    setActiveLab(this.home, practiceLabId);
  }

  /** Returns to the earlier lab or cluster. The round can go on later. */
  leave(): void {
    setActiveLab(this.home, this.stored.earlierLab);
  }

  /** Creates the cluster of the current exercise, or creates it again. */
  async prepare(): Promise<void> {
    const folder = practiceFolder(this.home);
    await Sandbox.use(this.context, async (sandbox) => {
      const start = await setUp(sandbox, this.exercise, this.item.profile);
      // This deletes the data for undo, which would take back the set-up.
      this.context.withCluster(sandbox.cluster, (session) => session.store.compact());
      makeTrustedFolder(folder);
      keepBrokenCluster(clusterFileIn(folder));
      restoreCluster(sandbox.cluster, clusterFileIn(folder));
      this.stored.start = { ...start, values: start.values?.slice() };
    });
    resetStepRuns(folder);
    this.save();
  }

  judge(answer?: string): Verdict {
    if (this.isSolved) return { kind: 'right' };
    // The learner has seen the first miss, so the history needs no second look.
    const start = { ...this.stored.start, ...(this.item.isMissed && { lastOffset: undefined }) };
    const verdict = this.context.withCluster(clusterFileIn(practiceFolder(this.home)), (session) =>
      session.read((view) => verdictOn(view, this.exercise, start, answer)),
    );
    if (verdict.kind === 'right' && verdict.repairedMiss) this.miss();
    if (verdict.kind === 'right') this.finishExercise();
    // The verdict names the right value, and with three brokers the third guess is always right.
    else if (verdict.kind !== 'open') this.miss();
    return verdict;
  }

  takeHints(count: number): void {
    this.item.hints = Math.min(lastHint, this.item.hints + count);
    if (this.item.hints === lastHint) this.miss();
    else this.save();
  }

  /** An exercise that is not done counts as skipped. Its cluster stays. */
  beginFreeTry(): void {
    this.giveUp();
    this.item.isFreeTry = true;
    this.save();
  }

  /** An exercise that is not done counts as skipped. Returns false after the last one, and then ends the round. */
  async goOn(): Promise<boolean> {
    this.giveUp();
    if (this.isLast) {
      this.leave();
      writePractice(this.home, { cards: this.cards });
      return false;
    }
    this.stored.position++;
    await this.prepare();
    return true;
  }

  private giveUp(): void {
    if (this.item.isDone) return;
    this.miss();
    this.finishExercise();
  }

  private miss(): void {
    if (!this.item.isDone) this.item.isMissed = true;
    this.save();
  }

  private finishExercise(): void {
    const { item, cards } = this;
    const earlier = cards.find(({ key }) => key === item.key);
    if (!item.isDone)
      this.cards = [...cards.filter((card) => card !== earlier), cardAfter(earlier, item, this.context.wallClock())];
    item.isDone = true;
    item.isFreeTry = undefined;
    this.save();
  }

  private save(): void {
    writePractice(this.home, { cards: this.cards, round: this.stored });
  }
}
