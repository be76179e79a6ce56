import { isRightChoice } from '../../labs/answers';
import { verdictText } from '../../labs/checks/check';
import { blockFor, type Hint, type Part, type Question, questionsOf, type Step } from '../../labs/lab';
import { labAfter, shippedFolder } from '../../labs/labShelf';
import type { Stuck } from '../../labs/outlook';
import type { Checked, TakenLab } from '../../labs/takenLab';
import { profiles } from '../../profiles/profiles';
import { foldedCommand, foldedLine } from '../../text/columns';
import { tellIn } from '../../text/language';
import { markdownLines } from '../../text/markdownLines';
import type { Paint } from '../../text/paint';
import type { Phrase, Tell } from '../../text/phrase';
import { withoutTabs } from '../../text/tabs';
import type { CliContext } from '../context';
import { answerPlace, bare } from './askLearner';

/** Longest line of prose, in columns: wider text is hard to read. */
const widest = 100;
const codeIndent = '    ';

/** Prints the pages of the active lab. */
export class Page {
  /** Puts phrases into the lab's language. */
  readonly tell: Tell;
  private readonly columns: number;

  constructor(
    private readonly context: CliContext,
    private readonly paint: Paint,
    private readonly taken: TakenLab,
  ) {
    this.tell = tellIn(taken.progress.language);
    this.columns = Math.max(20, Math.min(widest, context.columns || widest));
  }

  /** Prints the lab's title and introduction. */
  intro(): void {
    const { front, intro } = this.taken.lab;
    const { minutes, variants } = front;
    const { kafkaVersion, id } = profiles[this.taken.progress.profile];
    const seed = this.taken.progress.variant + 1;
    this.say(
      this.paint.heading(front.title),
      variants.length > 1
        ? ['about {0} minutes. To get the same scenario again: --seed {1}', minutes, seed]
        : ['about {0} minutes', minutes],
      ['This lab runs Kafka {0} ({1}).', kafkaVersion, id],
      '',
    );
    this.parts(intro);
  }

  /** Prints the current step up to its first open question, and what to do next. */
  step(): void {
    const { taken, tell, paint } = this;
    const { step, lab } = taken;
    this.say(
      '',
      paint.heading(`${step.number}. ${step.title}`) +
        paint.faint(`  (${tell(['step {0} of {1}', step.number, lab.steps.length])})`),
      '',
    );
    const open = taken.openQuestion;
    this.parts(open ? step.parts.slice(0, step.parts.indexOf(open) + 1) : step.parts);
    this.whatNext();
  }

  /** Repeats the learner's answer. A choice is marked as right or wrong at once; a value is compared later. */
  answered(question: Question, given: string): void {
    const { paint } = this;
    const isRight = isRightChoice(question, given);
    if (isRight === undefined && this.taken.step.checks.length === 0) this.say(['Your answer: {0}', given], '');
    else if (isRight === undefined)
      this.say(['Your answer: {0}. The result of the step shows whether it is right.', given], '');
    else if (isRight) this.say(paint.good(`✓ ${this.tell(['Right. {0}', given])}`), '');
    else this.say(paint.bad(`✗ ${this.tell(['Not right. You said: {0}', given])}`), '');
  }

  /** Prints the text after an answered question. If the step has nothing left to do, checks the step too. */
  async rest(answered: Question): Promise<void> {
    const { taken } = this;
    const { parts, checks } = taken.step;
    const open = taken.openQuestion;
    const rest = parts.slice(parts.indexOf(answered) + 1, open ? parts.indexOf(open) + 1 : parts.length);
    if (rest[0]?.kind === 'console') this.say(['Now try it:'], '');
    this.parts(rest);
    if (open || checks.length > 0 || rest.some(({ kind }) => kind === 'console')) return this.whatNext();
    const checked = await taken.check();
    if (rest.length > 0) this.say('');
    this.checked(checked);
    return checked.isOver ? undefined : this.say('', ['Go on: kafka-lab lab next']);
  }

  /**
   * Prints the results of the checks. If the step is done, the text after the step follows. If the lab is done, its
   * last text follows too.
   */
  checked({ verdicts, isDone, stuck, outcomes, isOver }: Checked, step: Step = this.taken.step): void {
    const { tell, paint, taken } = this;
    // A reason may advise another command than the way out does.
    const lines = verdicts.map((verdict) =>
      verdict.holds
        ? `${paint.good('✓')} ${tell(verdict.says)}`
        : `${paint.bad('✗')} ${stuck?.mistake ? tell(verdict.says) : verdictText(verdict, tell)}`,
    );
    // If a topic is missing, several checks give the same line. Print it once.
    for (const line of new Set(lines)) this.say(...foldedLine(line, this.columns));
    if (!isDone) {
      this.typos();
      if (stuck && verdicts.every(({ holds }) => holds))
        this.say(['All checks pass, but step {0} would not work with the cluster as it is now.', stuck.step]);
      if (stuck) this.wayOut(stuck);
      else this.say(['The step is not done yet. Stuck? kafka-lab lab hint']);
      return;
    }
    for (const { said, isRight, value } of outcomes)
      this.say(
        `${tell(['You said "{0}".', bare(said)])} ` +
          (isRight
            ? paint.good(tell(['That is right.']))
            : paint.warning(tell(['The right answer is "{0}".', bare(value)]))),
      );
    this.say(paint.good(tell(['Step {0} is done.', step.number])));
    this.apart(step.after);
    if (!isOver) return;
    this.apart(taken.lab.after);
    this.over();
  }

  /** The learner has seen the commands of the step, so advice may repeat them. */
  get showsSolution(): boolean {
    const { step, openQuestion, stepProgress } = this.taken;
    return stepProgress.hasSolution || (!step.solution && !openQuestion);
  }

  /** Names the learner's mistake, and the commands that lead on. */
  wayOut({ mistake, repair, remaining = [], wayBack }: Stuck): void {
    if (repair === undefined)
      return this.say(['The solution of this step no longer works from here. Go back with: {0}', wayBack]);
    if (mistake && remaining.findIndex((command) => command.endsWith(mistake)) > 0)
      this.say(['You ran this command too early or too often: {0}', mistake]);
    else if (mistake) this.say(['The step went wrong at this command: {0}', mistake]);
    this.commands(
      [repair.includes(' undo ') ? 'Take back that command and the changes after it:' : 'To go on, run:'],
      [repair],
    );
    if (this.showsSolution) this.commands(['Then finish the step:'], remaining);
    this.say(['Or start the step again: {0}', wayBack]);
  }

  typos(): void {
    this.say(...this.taken.outlook.typos(this.taken.folder, this.taken.step));
  }

  hint({ parts }: Hint): void {
    this.section(['Hint'], parts);
    this.say('');
  }

  /** Prints commands below a title, or nothing if there are none. */
  commands(title: Phrase, commands: readonly string[]): void {
    if (commands.length > 0) this.say(title, ...commands.flatMap((command) => this.commandLines(command)));
  }

  /** Prints that the lab is done, and what the learner can do next. */
  over(): void {
    const { id, title } = this.taken.lab.front;
    const next = labAfter(shippedFolder(this.context.installedAt), id);
    this.say('', this.paint.heading(this.tell(['"{0}" is done.', title])), [
      'The next one: {0}    Your own cluster: kafka-lab lab quit',
      next === undefined ? 'kafka-lab lab list' : `kafka-lab lab start ${next.number}`,
    ]);
    if (next?.isJump) this.say(['The labs follow the order of kafka-lab lab list, not their numbers.']);
  }

  /** Prints parts below a title. */
  section(title: Phrase, parts: readonly Part[]): void {
    this.say(this.paint.heading(this.tell(title)));
    this.parts(parts);
  }

  say(...lines: readonly Phrase[]): void {
    for (const line of lines) this.context.out(this.tell(line));
  }

  private apart(parts: readonly Part[]): void {
    if (parts.length === 0) return;
    this.say('');
    this.parts(parts);
  }

  private parts(parts: readonly Part[]): void {
    for (const [index, part] of parts.entries()) {
      if (index > 0) this.say('');
      this.say(...this.linesOf(part));
    }
  }

  private linesOf(part: Part): readonly string[] {
    const { paint, columns } = this;
    if (part.kind === 'prose') return markdownLines(part.markdown, columns, paint);
    if (part.kind === 'console') {
      const block = blockFor(part, this.taken.progress);
      return (block?.entries ?? []).flatMap(({ command, answer }) => [
        ...this.commandLines(command),
        ...answer
          .split('\n')
          .slice(0, -1)
          .flatMap((line) => foldedLine(withoutTabs(line), columns - codeIndent.length))
          .map((line) => codeIndent + line),
      ]);
    }
    const given = this.taken.stepProgress.answers[questionsOf(this.taken.step).indexOf(part)];
    if (given)
      return [...markdownLines(part.markdown, columns, paint), this.tell(['You said "{0}".', bare(given.text)])];
    return [
      paint.warning(this.tell(['Before you go on:'])),
      ...markdownLines(part.markdown, columns, paint),
      // On a terminal, the learner sees the choices in a menu.
      ...(this.context.canAsk ? [] : part.choices).flatMap(({ text }, index) =>
        markdownLines(`${index + 1}. ${text}`, columns, paint),
      ),
    ];
  }

  /**
   * The lines of a command, so that the learner can copy it into any shell. A here-document ends only if its last word
   * begins a line, so a command of several lines is not indented.
   */
  private commandLines(command: string): readonly string[] {
    if (command.includes('\n')) return command.split('\n');
    return foldedCommand(command, this.columns - codeIndent.length - 2).map(
      (line, at) => `${codeIndent}${at === 0 ? this.paint.good('$') : ' '} ${line}`,
    );
  }

  private whatNext(): void {
    const { taken, paint } = this;
    const faint = (phrase: Phrase) => this.say(paint.faint(this.tell(phrase)));
    const open = taken.openQuestion;
    this.say('');
    if (open && this.context.canAsk) return;
    if (open) faint(['Answer: kafka-lab lab answer {0}', answerPlace(open)]);
    else if (taken.step.checks.length === 0) faint(['Go on: kafka-lab lab next']);
    else faint(['Done? kafka-lab lab check    Stuck? kafka-lab lab hint']);
  }
}
