import { translatorFor } from '../../../base/text/language';
import { type Phrase, phraseKey } from '../../../base/text/phrase';
import { guessingWarnings } from '../../course/labs/lint/guessing';
import { type LabStep, labLanguages } from './labSteps';
import type { Question } from './story/question';
import { timeInWords } from './story/wording';

export interface AskedQuestion extends Pick<Question, 'kind' | 'facts'> {
  /** It tells what the step's commands do, because the learner sees them only after answering. */
  readonly text: Phrase;
  readonly choices: readonly { readonly text: Phrase; readonly isRight: boolean }[];
}

/** The question of each step that gets one. */
export function questionsOf(steps: readonly LabStep[]): ReadonlyMap<LabStep, AskedQuestion> {
  const candidates = steps
    .flatMap((step) => step.summary.questions.map((question, rank) => ({ step, question, rank })))
    .sort((one, other) => other.question.weight - one.question.weight || one.rank - other.rank);
  const chosen = new Map<LabStep, Question>();
  // A later choice may come between two questions of one kind, so that both can stay.
  for (let count = -1; count < chosen.size; ) {
    count = chosen.size;
    for (const { step, question } of candidates) {
      if (chosen.has(step)) continue;
      if (!isGoodSeries([...asked(steps, chosen.set(step, question)).values()])) chosen.delete(step);
    }
  }
  return asked(steps, chosen);
}

function asked(steps: readonly LabStep[], chosen: ReadonlyMap<LabStep, Question>): ReadonlyMap<LabStep, AskedQuestion> {
  const order = new ChoiceOrder([...chosen.values()].filter(({ hasFixedOrder }) => hasFixedOrder));
  const questions = new Map<LabStep, AskedQuestion>();
  for (const step of steps) {
    const question = chosen.get(step);
    if (!question) continue;
    const text: Phrase = ['now {0}. {1}', happeningOf(step), question.text];
    questions.set(step, { kind: question.kind, facts: question.facts, text, choices: order.arranged(question) });
  }
  return questions;
}

/** No question stands twice, no kind follows itself, and `lab lint` finds no way to guess. */
function isGoodSeries(questions: readonly AskedQuestion[]): boolean {
  const texts = new Set(questions.map(({ facts, text }) => [...facts, text].map(phraseKey).join()));
  if (texts.size < questions.length || questions.some(({ kind }, at) => kind === questions[at - 1]?.kind)) return false;
  return labLanguages.map(translatorFor).every((translate) => {
    const translated = questions.map(({ choices }) => ({
      choices: choices.map((choice) => ({ ...choice, text: translate(choice.text) })),
    }));
    return guessingWarnings(translated).length === 0;
  });
}

function happeningOf({ summary: { cause, isWait, tookMs }, waitMs }: LabStep): Phrase {
  if (isWait) return tookMs > 0 ? ['you wait {0}', timeInWords(waitMs.before + waitMs.after || tookMs)] : cause;
  const start: Phrase = waitMs.before > 0 ? ['you wait {0}, and then {1}', timeInWords(waitMs.before), cause] : cause;
  return waitMs.after > 0 ? ['{0}, and you wait {1}', start, timeInWords(waitMs.after)] : start;
}

/** Keeps the right choices of a lab from having the same position, and otherwise keeps their natural order. */
class ChoiceOrder {
  private readonly uses: number[] = [];
  private usesOfLast = 0;

  constructor(withFixedOrder: readonly Question[]) {
    for (const { rightIndex, choices } of withFixedOrder) this.countUse(rightIndex, choices.length - 1);
  }

  arranged({ choices, rightIndex, hasFixedOrder }: Question): AskedQuestion['choices'] {
    const position = hasFixedOrder ? rightIndex : this.takeRarePosition(rightIndex, choices);
    const wrong = choices.toSpliced(rightIndex, 1).map((text) => ({ text, isRight: false }));
    return wrong.toSpliced(position, 0, { text: choices[rightIndex]!, isRight: true });
  }

  private takeRarePosition(rightIndex: number, choices: readonly Phrase[]): number {
    const last = choices.length - 1;
    const usesOf = (index: number) => Math.max(this.uses[index] ?? 0, index === last ? this.usesOfLast : 0);
    const position = [...choices.keys()].reduce(
      (best, index) => (usesOf(index) < usesOf(best) ? index : best),
      rightIndex,
    );
    this.countUse(position, last);
    return position;
  }

  private countUse(position: number, last: number): void {
    this.uses[position] = (this.uses[position] ?? 0) + 1;
    if (position === last) this.usesOfLast++;
  }
}
