import type { CliContext } from '../../features/common/command/context';
import { withoutBackticksAndFullStop } from '../../features/course/labs/commands/askLearner';
import { dueQuestions, type Missed } from '../../features/course/labs/commands/review';
import { shownParts } from './labLesson';
import type { Review, ReviewedQuestion } from './lesson';
import { inlineRichText, richText, visibleText } from './richText';

/** Follows `kafka-lab lab review`. The page gets the reason for a question only after the learner has answered it. */
export class LabReview {
  private asked: Missed | undefined;

  read(context: CliContext): Review {
    const due = dueQuestions(context);
    const { asked } = this;
    const isAnswered = asked !== undefined && !due.some((each) => isSameQuestion(each, asked));
    [this.asked] = due;
    return { previous: isAnswered ? withReason(asked) : undefined, next: this.asked && withSituation(this.asked) };
  }
}

function isSameQuestion(one: Missed, other: Missed): boolean {
  const placeOf = ({ attempt, card }: Missed) => [attempt.progress.id, card.step, card.index].join();
  return placeOf(one) === placeOf(other);
}

function withReason({ attempt, card, question, note }: Missed): ReviewedQuestion {
  const rightAnswer = card.value ?? question.choices.find(({ isRight }) => isRight)?.text ?? '';
  return {
    language: attempt.progress.language,
    text: richText(question.markdown),
    rightAnswer: visibleText(withoutBackticksAndFullStop(rightAnswer)),
    reason: shownParts(attempt, note().reason),
  };
}

function withSituation({ attempt, question, note }: Missed): Review['next'] {
  return {
    language: attempt.progress.language,
    labTitle: visibleText(attempt.lab.frontMatter.title),
    situation: shownParts(attempt, note().situation),
    question: {
      kind: 'question',
      text: richText(question.markdown),
      choices: question.choices.map(({ text }) => inlineRichText(text)),
      answer: undefined,
    },
  };
}
