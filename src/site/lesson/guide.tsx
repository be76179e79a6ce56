import { useEffect, useRef, useState } from 'preact/hooks';
import { FailureTable } from '../accident/failureTable';
import { countedPartition } from '../accident/shownAccident';
import { useObservable } from '../page/observable';
import { translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { useAfterPicture } from '../picture/progress';
import { onCommandEnd } from '../terminal/page/openTerminals';
import { DrillList, LabList, PracticeList } from './course';
import { currentLesson } from './currentLesson';
import { DrillView, FinishedDrillView } from './drillView';
import { ExamView } from './examView';
import './guide.css';
import { LabView } from './labView';
import { type Lesson, lacksAnswer } from './lesson';
import { useNews } from './news';
import { PracticeView } from './practiceView';
import { openReview, ReviewView } from './reviewView';
import { RoundResult, useRoundResult } from './roundResult';
import { StoryView } from './storyView';
import { Welcome } from './welcome';

const tabs = ['Now', 'Labs', 'Practice', 'Drills'] as const;

/** Such a command may leave its text to the guide. */
const refersToGuide = /\bkafka-lab\s+(?:learn|lab|practice|drill|exam)\b(?!\s+list)/;

/** The text of the current lab, exercise, drill or exam, and the lists to choose from. */
export function Guide() {
  const answer = useObservable(currentLesson);
  const newest = answer?.ok ? answer.value : undefined;
  const lesson = useAfterPicture(newest, tellsResult);
  const [tab, setTab] = useState<(typeof tabs)[number]>('Now');
  const showLesson = () => setTab('Now');
  const lessonPage = lesson ? pageOf(lesson) : '';
  useEffect(() => openReview.set(undefined), [lessonPage]);
  const review = useObservable(openReview);
  const page = review ? `review ${JSON.stringify(review.next?.question.text)}` : lessonPage;
  const [result, closeResult] = useRoundResult(lesson, lessonPage);
  const counted = useObservable(countedPartition);
  const showsLesson = tab === 'Now' && counted === undefined;
  useEffect(showLesson, [page, counted]);
  useEffect(() => onCommandEnd(({ line }) => refersToGuide.test(line) && showLesson()), []);
  const element = useRef<HTMLDivElement>(null);
  const news = useNews(element);
  return (
    <div class="site-guide" ref={element} onClickCapture={ignoreSecondClick}>
      <nav class="site-tabs" aria-label={translate(['Guide'])}>
        {tabs.map((name) => (
          <button key={name} type="button" aria-current={name === tab} onClick={() => setTab(name)}>
            {translate([name])}
          </button>
        ))}
      </nav>
      {tab === 'Now' && counted !== undefined && <FailureTable key={counted} partition={counted} />}
      {showsLesson && answer?.ok === false && <Problem text={answer.error} />}
      {showsLesson && review && <ReviewView key={page} review={review} />}
      {showsLesson && !review && result && <RoundResult result={result} onClose={closeResult} />}
      {showsLesson && !review && !result && lesson && (
        <LessonView key={page} lesson={withNewTicks(lesson, newest)} isPlaying={lesson !== newest} />
      )}
      {tab === 'Labs' && <LabList onStart={showLesson} />}
      {tab === 'Practice' && <PracticeList onStart={showLesson} />}
      {tab === 'Drills' && <DrillList onStart={showLesson} />}
      <p class="site-unseen" role="status">
        {news}
      </p>
    </div>
  );
}

/** A double click must not answer two questions, or skip two tasks. */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1) event.stopPropagation();
}

/** Whether the next text says what the last command has caused. */
function tellsResult(shown: Lesson | undefined, next: Lesson | undefined): boolean {
  if (shown?.kind === 'own' && next?.kind === 'own' && shown.story && next.story)
    return next.story.step > shown.story.step;
  if (shown?.kind !== 'lab' || next?.kind !== 'lab') return false;
  return pageOf(shown) === pageOf(next) && next.step.isDone && !shown.step.isDone && !lacksAnswer(shown.step);
}

/** A command gets its tick at once, also while the text waits for the picture. */
function withNewTicks(shown: Lesson, newest: Lesson | undefined): Lesson {
  if (shown.kind !== 'lab' || newest?.kind !== 'lab' || pageOf(shown) !== pageOf(newest)) return shown;
  const { ticks, failedCommands } = newest.step;
  return { ...shown, step: { ...shown.step, ticks, failedCommands } };
}

function LessonView({ lesson, isPlaying }: { readonly lesson: Lesson; readonly isPlaying: boolean }) {
  switch (lesson.kind) {
    case 'own':
      return lesson.story ? <StoryView place={lesson.story} isPlaying={isPlaying} /> : <Welcome cluster={lesson} />;
    case 'lab':
      return <LabView lab={lesson} isPlaying={isPlaying} />;
    case 'practice':
      return <PracticeView round={lesson} />;
    case 'drill':
      return <DrillView drill={lesson} />;
    case 'finishedDrill':
      return <FinishedDrillView drill={lesson} />;
    case 'exam':
      return <ExamView exam={lesson} />;
  }
}

/** Identifies a step or a task. Each one begins at its top, with empty forms. */
function pageOf(lesson: Lesson): string {
  if (lesson.kind === 'own' && lesson.story) return `story ${lesson.story.step}`;
  if (lesson.kind === 'practice') return `practice ${lesson.number}`;
  if (lesson.kind === 'lab') return `lab ${lesson.id} ${lesson.step.number}`;
  return lesson.kind === 'drill' || lesson.kind === 'exam' ? `${lesson.kind} ${lesson.title}` : lesson.kind;
}
