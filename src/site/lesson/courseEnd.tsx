import { useState } from 'preact/hooks';
import { useObservable } from '../page/observable';
import { language, translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { useEngineAnswer } from '../page/useEngineAnswer';
import { activePlace } from '../terminal/page/openTerminals';
import { RunButton } from './commands';
import { currentLesson } from './currentLesson';
import { Prose } from './text';

/** The end of the core path, once the learner has reached it. With `afterLab`, only if that lab belongs to the path. */
export function CourseEnd({ afterLab }: { readonly afterLab?: string }) {
  const lesson = useObservable(currentLesson);
  const answer = useEngineAnswer(
    ({ lessons }) => lessons.courseEnd(activePlace.value, language.value),
    [lesson, language.value],
  );
  const end = answer?.ok ? answer.value : undefined;
  if (!end || (afterLab !== undefined && !end.labIds.includes(afterLab))) return null;
  return (
    <>
      <div class="site-card site-stack" lang={language.value}>
        <Prose text={end.text} />
        {end.catchUp && <RunButton command={end.catchUp.command} label={end.catchUp.title} />}
      </div>
      {afterLab !== undefined && <RealClusterPage />}
    </>
  );
}

/** The guide for real clusters. It is loaded when the learner opens it. */
export function RealClusterPage() {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="site-folded" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <strong>{translate(['Read the guide for real clusters'])}</strong>
      </summary>
      {isOpen && <RealClusterText />}
    </details>
  );
}

function RealClusterText() {
  const page = useEngineAnswer(
    ({ lessons }) => lessons.realClusterPage(activePlace.value, language.value),
    [language.value],
  );
  if (!page?.ok) return <Problem text={page?.error} />;
  return (
    <div class="site-debriefing" lang={language.value}>
      <Prose text={page.value} />
    </div>
  );
}
