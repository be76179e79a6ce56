import { engine } from '../page/engineClient';
import { Observable } from '../page/observable';
import { language, translate } from '../page/preferences';
import { activePlace, onCommandEnd } from '../terminal/page/openTerminals';
import type { Review, ReviewedQuestion } from './lesson';
import { Parts, Question } from './parts';
import { Prose } from './text';

/** What the last `kafka-lab lab review` left to the guide. Undefined if the guide shows no review. */
export const openReview = new Observable<Review | undefined>(undefined);

onCommandEnd(async ({ line, exitCode }) => {
  const subcommand = (await hasLearnBegunReview(line)) ? 'review' : /\bkafka-lab\s+lab\b\s*(\w*)/.exec(line)?.[1];
  if (exitCode !== 0 || subcommand === undefined) return;
  if (subcommand !== 'review') return openReview.set(undefined);
  const review = await engine().lessons.review(activePlace.value);
  openReview.set(review.ok && (review.value.previous || review.value.next) ? review.value : undefined);
});

async function hasLearnBegunReview(line: string): Promise<boolean> {
  if (!/\bkafka-lab\s+learn\b/.test(line)) return false;
  const answer = await engine().lessons.wayOn(activePlace.value, language.value);
  return answer.ok && answer.value.offers[0]!.kind === 'review';
}

/** The reason for the last answer, and the next missed question. */
export function ReviewView({ review: { previous, next } }: { readonly review: Review }) {
  return (
    <>
      <div class="site-guide-text site-stack">
        <h3 tabIndex={-1}>{translate(['Review the missed questions'])}</h3>
        {previous && <Reason reviewed={previous} />}
        {next ? (
          <div class="site-stack" lang={next.language}>
            <p class="site-faint">{next.labTitle}</p>
            <Parts parts={next.situation} />
            <Question question={next.question} subcommand="review" />
          </div>
        ) : (
          <p>{translate(['No question is due now.'])}</p>
        )}
      </div>
      <div class="site-guide-foot site-actions">
        <button type="button" onClick={() => openReview.set(undefined)}>
          {translate(['Close'])}
        </button>
      </div>
    </>
  );
}

function Reason({ reviewed: { language, text, rightAnswer, reason } }: { readonly reviewed: ReviewedQuestion }) {
  return (
    <div class="site-card site-attention site-stack" lang={language}>
      <Prose text={text} />
      <h4>{translate(['The right answer is "{0}".', rightAnswer])}</h4>
      <Parts parts={reason} />
    </div>
  );
}
