import { wrapLine } from '../../../../base/text/columns';
import { printEnvelope } from '../../../../base/text/envelope';
import { translatorFor } from '../../../../base/text/language';
import { markdownLines } from '../../../../base/text/markdownLines';
import { loadPaint, type Paint } from '../../../../base/text/paint';
import { english, fixedCommand, type Phrase, type Translator } from '../../../../base/text/phrase';
import { isPractising } from '../../../../storage/locations/practiceFolder';
import type { CliContext } from '../../../common/command/context';
import { forLearner } from '../../../common/command/hints/promptWords';
import { isAtPrompt } from '../../../common/command/hints/shellOffer';
import { ShownCommands } from '../../../common/command/hints/shownCommands';
import { suggestedLine } from '../../../common/command/hints/suggestedCommand';
import { userLanguage } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { proseColumns } from '../../../common/command/printing/proseColumns';
import { toolHint } from '../../labs/attempt/hiddenBlocks';
import { dueQuestions, waitText } from '../../labs/commands/review';
import { callsTool, outlineOf } from '../../labs/verdict/callShape';
import { textsIn } from '../format/exercise';
import { practiceServer } from '../format/variation';
import { exerciseOf, lastHint, type Round } from '../round/round';
import { stateOf } from '../round/schedule';
import type { Verdict } from '../verdict/verdict';
import { hardPartOf } from './hardPart';

/** Prints a round. With `--format json`, only `printData` prints something. */
export class RoundPrinter {
  /** The texts name short words, such as `hint`. */
  hasShortWords = isAtPrompt();
  private readonly columns: number;
  private readonly translate: Translator;
  private readonly shown = new ShownCommands();

  /** @param language it stays, also after the round has ended */
  private constructor(
    private readonly context: CliContext,
    private readonly round: Round,
    private readonly paint: Paint,
    private readonly language: string,
    private readonly isJson: boolean,
  ) {
    this.columns = proseColumns(context);
    const translate = translatorFor(language);
    this.translate = isJson ? translate : forLearner(context, translate);
  }

  static async of(context: CliContext, round: Round, format?: FormatOption['format']): Promise<RoundPrinter> {
    return new RoundPrinter(context, round, await loadPaint(context.colour), userLanguage(context), format === 'json');
  }

  /** Whether a finished exercise stays until Enter. For a script, `skip` goes on at once. */
  get waits(): boolean {
    return this.hasShortWords && !this.isJson && this.context.streams.isTerminal(1);
  }

  print(...phrases: readonly Phrase[]): void {
    this.printLines(phrases.flatMap((phrase) => wrapLine(this.translate(phrase), this.columns)));
  }

  verb(word: string): string {
    return this.hasShortWords ? word : suggestedLine(['kafka-lab', 'practice', word]);
  }

  printIntro(): void {
    this.print(
      ["Use Kafka's tools with {0}.", practiceServer],
      ['For brokers and time: {0}', 'kafka-lab broker stop|start ID, kafka-lab clock advance 5m'],
      this.hasShortWords
        ? ['Short words: {0}', 'hint, goal, undo, reset, skip, quit']
        : ['Then: {0}', 'kafka-lab practice check|next|hint|skip|reset|quit'],
    );
  }

  printExercise(): void {
    const { number, items, item, exercise } = this.round;
    const release = item.profile.replace('-zk', ' (ZooKeeper)').replace('-kraft', '');
    this.print('');
    this.printMarkdown(`**${number}/${items.length}  Kafka ${release}.** ${textsIn(exercise, this.language).goal}`);
    if (exercise.answer) this.print(['Answer: {0}', `${this.verb('answer')} VALUE`]);
    if (item.isDone && this.waits) this.printWayOn();
  }

  printWayOn(): void {
    if (this.waits) this.print(['This exercise is over, but you can still look at its cluster. Enter goes on.']);
    else if (!this.hasShortWords) this.print(['Then: {0}', this.verb('next')]);
  }

  printSkipped(): void {
    this.print(['Skipped. It returns with other values.']);
    this.printSolution();
    if (this.explanation()) this.printMarkdown(this.explanation());
  }

  printVerdict(verdict: Verdict): void {
    const { kind, reason } = verdict;
    const { paint, round, translate } = this;
    if (kind === 'open') return this.print(reason ? ['Not yet. {0}', reason] : ['The goal is not reached yet.']);
    if (kind === 'right' && verdict.repairedMiss) {
      const text = translate(['You have repaired a mistake, but it counts. {0}', verdict.repairedMiss]);
      // The tick of the reached goal follows.
      this.print(`${paint.warning('!')} ${text}`);
    }
    if (reason) {
      this.print(`${paint.bad('\u2717')} ${translate(reason)}`);
      if (kind === 'harmful')
        this.print([
          verdict.isFinalInKafka
            ? 'Kafka cannot take that back. To try again: {0}'
            : 'This exercise must begin again: {0}',
          this.verb('reset'),
        ]);
      return;
    }
    const praise = translate([
      round.item.hints === lastHint ? 'Done with the solution, so it counts as missed.' : 'Right.',
    ]);
    const [first, ...rest] = markdownLines(`${praise} ${this.explanation()}`, this.columns - 2, paint);
    this.printLines([`${paint.good('\u2713')} ${first}`, ...rest.map((line) => `  ${line}`)]);
    if (!round.usedUsualWay) this.printSolution();
  }

  printHint(): void {
    if (this.round.item.hints === lastHint) this.printSolution();
    else this.printMarkdown(this.translate(['Hint {0} of {1}: {2}', this.round.item.hints, lastHint, this.hintText()]));
  }

  printSolution(): void {
    this.print(['The usual way:']);
    const lines = this.round.exercise.solution.flatMap((command) => this.shown.lines(command, this.columns - 4));
    this.printLines(lines.map((line) => `    ${line}`));
    this.print(...this.shown.takeNote());
  }

  /** What the learner knows, and what to repeat. */
  printSummary(): void {
    const { context, round, paint } = this;
    const done = round.items.filter(({ isDone }) => isDone);
    if (done.length === 0) return;
    this.print('', ['You knew {0} of {1}.', done.filter(({ isMissed }) => !isMissed).length, done.length]);
    const lastTries = [...new Map(done.map((item) => [item.key, item])).values()];
    for (const item of lastTries.sort((one, other) => Number(one.isMissed) - Number(other.isMissed))) {
      const mark = item.isMissed ? paint.bad('\u2717') : paint.good('\u2713');
      const [card, nowMs] = [round.cards.find(({ key }) => key === item.key)!, context.wallClock()];
      // A round may end days after its first answers.
      const isDueAgain = !item.isMissed && stateOf(card, nowMs) === 'due';
      const when: Phrase = isDueAgain ? ['right, but long enough ago to ask again'] : repetitionText(card.dueMs, nowMs);
      this.print(`  ${mark} ${textsIn(exerciseOf(item), this.language).title} (${this.translate(when)})`);
    }
    const questionCount = dueQuestions(context).length;
    if (questionCount > 0)
      this.print([
        'Questions of labs that are due: {0}. Answer them: {1}',
        questionCount,
        fixedCommand`kafka-lab lab review`,
      ]);
  }

  printEndOfAll(): void {
    const { progress } = this.round;
    if (!progress || progress.new + progress.due > 0) return;
    this.print(
      progress.later === 0
        ? ['You have learned all exercises of this set. Further rounds only repeat them.']
        : [
            'You have tried all exercises of this set, and none is due. See when they return: {0}',
            fixedCommand`kafka-lab practice list`,
          ],
    );
  }

  printData(verdict?: Verdict): void {
    if (!this.isJson) return;
    const { number, items, item, exercise } = this.round;
    const current = {
      number,
      id: item.id,
      subject: item.subject,
      profile: item.profile,
      goal: textsIn(exercise, this.language).goal,
      isQuestion: exercise.answer !== undefined,
      hint: item.hints > 0 ? this.hintText() : null,
      solution: item.hints === lastHint || item.isDone ? exercise.solution : null,
      hardPart: (item.hints > 1 && this.hardPart()) || null,
    };
    printEnvelope(this.context.print, 'practice', {
      exercise: isPractising() ? current : null,
      verdict: verdict ? { kind: verdict.kind, says: verdict.reason ? english(verdict.reason) : null } : null,
      round: items.map(({ id, subject, isDone, isMissed }) => ({ id, subject, isDone, isMissed })),
      answers: items
        .filter(({ isDone }) => isDone)
        .map((done) => {
          const own = exerciseOf(done);
          return { id: done.id, answer: own.answer?.[0] ?? null, after: textsIn(own, this.language).after ?? null };
        }),
      progress: this.round.progress ?? null,
    });
  }

  /** The answer to a question, and the sentence of why. */
  private explanation(): string {
    const { exercise } = this.round;
    const answer = exercise.answer && this.translate(['The answer is {0}.', `\`${exercise.answer[0]}\``]);
    return [answer, textsIn(exercise, this.language).after].filter(Boolean).join(' ');
  }

  private hintText(): string {
    const { exercise, item } = this.round;
    const { readCall } = this.context;
    const calls = exercise.solution.filter(callsTool);
    const tools = calls.map((call) => outlineOf(call, readCall).tool);
    if (item.hints === 1) return toolHint(tools, this.translate, readCall);
    // JSON has the derived sentence in a field of its own.
    const hardPart = !this.isJson || exercise.hint ? this.hardPart() : '';
    return `${toolHint(calls, this.translate, readCall)} ${hardPart}`.trim();
  }

  private hardPart(): string {
    const { exercise } = this.round;
    const derived = hardPartOf(exercise).map((phrase) => this.translate(phrase));
    return textsIn(exercise, this.language).hint ?? exercise.hint ?? derived.join(' ');
  }

  private printMarkdown(text: string): void {
    this.printLines(markdownLines(text, this.columns, this.paint));
  }

  private printLines(lines: readonly string[]): void {
    if (!this.isJson) for (const line of lines) this.context.out(line);
  }
}

/** @param dueMs null for a learned exercise */
export function repetitionText(dueMs: number | null, nowMs: number): Phrase {
  if (dueMs === null) return ['learned'];
  return dueMs <= nowMs ? ['repeat now'] : ['again in {0}', waitText(dueMs - nowMs)];
}
