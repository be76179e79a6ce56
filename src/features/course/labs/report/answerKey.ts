import { textIn } from '../../../../base/text/language';
import type { Phrase } from '../../../../base/text/phrase';
import type { Progress } from '../../../../storage/files/labProgress';
import { rightChoiceOf } from '../attempt/answers';
import { questionAt } from '../attempt/review';
import { maxPointsOf } from '../attempt/score';
import { type CourseLab, courseLabs, startCommand } from '../catalog/course';
import { inLanguage, textIfUsable } from '../catalog/labCatalog';
import { type Lab, questionsOf, type Step } from '../format/lab';
import { readLab } from '../format/readLab';
import type { HandInQuestion, QuestionResult } from '../handIns/classAnswers';
import type { HandIn } from '../handIns/handIn';
import { examPrefix, type Grader } from '../handIns/replayedResult';
import type { HandedInWork } from './readClass';

type LabHandIn = Omit<HandIn, 'commands'>;

/**
 * What a report knows besides the learners' results: names, right answers and solutions. The trainer's copy of a lab
 * decides. The hand-ins help out if the trainer lacks that lab, or has another version of it.
 */
export class AnswerKey {
  private readonly course: readonly CourseLab[];
  private readonly handIns: readonly LabHandIn[];
  private readonly labs = new Map<string, { readonly original: Lab; readonly translated: Lab } | undefined>();

  constructor(
    packageFolder: string,
    { handIns }: HandedInWork,
    private readonly grader: Grader,
    private readonly language: string,
  ) {
    this.course = courseLabs(packageFolder, language);
    this.handIns = [...handIns.values()];
  }

  /** Undefined for a trainer's own lab. */
  numberOf(lab: string): number | undefined {
    return this.listed(lab)?.number;
  }

  /** Labs outside the course, and exams, come last. */
  positionOf(lab: string): number {
    const listed = this.listed(lab);
    return listed ? this.course.indexOf(listed) : this.course.length;
  }

  /** Such as "lab 2" or "exam week-1". */
  nameOf(lab: string): Phrase {
    if (lab.startsWith(examPrefix)) return ['exam {0}', lab.slice(examPrefix.length)];
    return ['lab {0}', this.numberOf(lab) ?? lab];
  }

  titleOf(lab: string): string | undefined {
    return this.listed(lab)?.front.title ?? this.handIns.find(({ progress }) => progress.id === lab)?.progress.title;
  }

  /** The lab that teaches a step or an exam's question. Undefined for an exam's own question. */
  labToRepeat(lab: string, step: number): Phrase | undefined {
    const id = lab.startsWith(examPrefix) ? this.grader.keyOf(lab, step, this.language)?.lab : lab;
    if (id === undefined) return undefined;
    const listed = this.listed(id);
    return listed ? `${startCommand(listed)} (${listed.front.title})` : (this.titleOf(id) ?? id);
  }

  /** The trainer's copy of a step. Undefined if the learner's lab has other steps or questions. */
  stepOf({ progress, questions }: LabHandIn, number: number): Step | undefined {
    const copy = this.copyOf(progress.id);
    if (!copy || progress.maxPoints !== maxPointsOf(copy.original)) return undefined;
    const places = copy.original.steps.flatMap((step) => questionsOf(step).map(() => step.number));
    if (places.join() !== questions?.map(({ step }) => step).join()) return undefined;
    return copy.translated.steps.find((step) => step.number === number);
  }

  /** Undefined if it is unknown. A value is known only from a learner who has finished its step. */
  rightAnswerOf({ lab, step, index, question, answers }: QuestionResult): Phrase | undefined {
    if (lab.startsWith(examPrefix)) return this.grader.keyOf(lab, step, this.language)?.rightAnswer;
    const copy = this.copyOf(lab);
    const values = new Map<string, string>();
    let handedIn: HandInQuestion['rightChoice'];
    for (const { progress, questions } of this.handIns.filter(({ progress }) => progress.id === lab)) {
      const asked = questions?.find((each) => each.step === step && each.index === index);
      if (!asked || textIn(asked.text, this.language) !== question) continue;
      if (copy && questionAt(copy.original, asked)?.markdown.trim() === asked.text.en) {
        const rightChoice = rightChoiceOf(questionAt(copy.translated, asked)!);
        if (rightChoice !== '') return rightChoice;
      }
      handedIn ??= asked.rightChoice;
      const value = asked.choice ? undefined : rightValueIn(progress, asked);
      if (value !== undefined) values.set(`${progress.profile} ${progress.variant}`, value);
    }
    if (handedIn) return textIn(handedIn, this.language);
    const distinct = [...new Set(values.values())];
    if (distinct.length > 1) return ['{0} (it depends on the scenario)', distinct.join(' / ')];
    const given = answers.find(({ result }) => result === 'right' || result === 'after-solution');
    return distinct[0] ?? given?.answer ?? undefined;
  }

  private listed(id: string): CourseLab | undefined {
    return this.course.find(({ front }) => front.id === id);
  }

  private copyOf(id: string): { readonly original: Lab; readonly translated: Lab } | undefined {
    if (!this.labs.has(id)) {
      const path = this.listed(id)?.path;
      const lab = path === undefined ? undefined : readLab(textIfUsable(path) ?? '').lab;
      this.labs.set(id, lab && { original: lab, translated: inLanguage({ path: path!, lab }, this.language) });
    }
    return this.labs.get(id);
  }
}

/** The learner's cluster gave the right value. After a wrong answer, the question's review card has it. */
function rightValueIn({ steps, review }: Progress, { step, index }: HandInQuestion): string | undefined {
  const given = steps[step]?.answers[index];
  if (given?.isRight === false) return review?.find((card) => card.step === step && card.index === index)?.value;
  return given?.isRight ? given.text : undefined;
}
