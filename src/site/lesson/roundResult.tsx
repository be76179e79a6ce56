import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { largePane } from '../frame/largePane';
import { translate } from '../page/preferences';
import type { Lesson, PracticeLesson } from './lesson';

type Result = NonNullable<PracticeLesson['result']>;

/**
 * The result of the round that has just ended, until the learner closes it or comes to another page. In the terminal,
 * the text that follows pushes it out of view.
 * @param page identifies the page of `lesson`
 */
export function useRoundResult(lesson: Lesson | undefined, page: string): readonly [Result | undefined, () => void] {
  const pending = useRef<Result>(undefined);
  const [shown, setShown] = useState<Result>();
  useLayoutEffect(() => {
    setShown(lesson?.kind === 'practice' ? undefined : pending.current);
    pending.current = undefined;
  }, [page]);
  useLayoutEffect(() => {
    if (lesson?.kind === 'practice') pending.current = lesson.result;
  }, [lesson]);
  return [shown, () => setShown(undefined)];
}

export function RoundResult({ result, onClose }: { readonly result: Result; readonly onClose: () => void }) {
  // On a phone, another pane may hide the guide.
  useEffect(() => largePane.set('guide'), []);
  const knownCount = result.filter(({ isKnown }) => isKnown).length;
  return (
    <>
      <div class="site-guide-text site-stack">
        <h3 tabIndex={-1}>{translate(['You knew {0} of {1}.', knownCount, result.length])}</h3>
        {result.map(({ title, isKnown }, index) => (
          <p key={index}>
            <strong class={isKnown ? 'site-good' : 'site-bad'}>{isKnown ? '✓' : '✗'}</strong> {title}
          </p>
        ))}
      </div>
      <div class="site-guide-foot site-actions">
        <button type="button" class="site-primary" onClick={onClose}>
          {translate(['Close the result'])}
        </button>
      </div>
    </>
  );
}
