import { useState } from 'preact/hooks';
import type { Message, Phrase } from '../../base/text/phrase';
import { confirmFirst } from '../page/confirmation';
import { useObservable } from '../page/observable';
import { language, translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { useEngineAnswer } from '../page/useEngineAnswer';
import { activePlace, runInTerminal } from '../terminal/page/openTerminals';
import { Folded, HandInForm, RunButton } from './commands';
import { CourseEnd, RealClusterPage } from './courseEnd';
import { currentLesson } from './currentLesson';
import type { CourseEntry } from './lesson';

/** The labs of the course with their progress. Undefined until the engine has answered. */
export function useCourse() {
  const lesson = useObservable(currentLesson);
  return useEngineAnswer(({ lessons }) => lessons.course(activePlace.value, language.value), [lesson, language.value]);
}

/** The way from the user's own cluster into the course. */
export function CourseCard() {
  return (
    <div class="site-card site-stack">
      <h4>{translate(['Learn how Kafka keeps data safe'])}</h4>
      <p>{translate(['The labs of the core path guide you step by step, and check your work.'])}</p>
      <div class="site-actions">
        <ContinueCourse />
      </div>
    </div>
  );
}

/** The progress, and the button for what `kafka-lab learn` would do. A repetition need not delay the next lab. */
export function ContinueCourse() {
  const lesson = useObservable(currentLesson);
  const answer = useEngineAnswer(
    ({ lessons }) => lessons.wayOn(activePlace.value, language.value),
    [lesson, language.value],
  );
  if (!answer?.ok) return null;
  const { progress, offers } = answer.value;
  const next = offers[0]!;
  const lab = offers.find(({ kind, isRepeated }) => kind === 'lab' && !isRepeated);
  return (
    <>
      <p class="site-faint site-whole-line">{progress.map((sentence) => translate(sentence)).join(' ')}</p>
      <RunButton command={next.command} label={next.title} look="primary" />
      {lab && lab !== next && <RunButton command={lab.command} label={lab.title} look="quiet" />}
    </>
  );
}

/** The core path and the tracks, with the learner's progress. */
export function LabList({ onStart }: { readonly onStart: () => void }) {
  const course = useCourse();
  if (!course?.ok) return <Problem text={course?.error} />;
  const groups = new Map([[translate(['Core path']), course.value.filter(({ isCore }) => isCore)]]);
  for (const lab of course.value) groups.set(translate(lab.track), [...(groups.get(translate(lab.track)) ?? []), lab]);
  return (
    <div class="site-guide-text site-stack">
      <h3 tabIndex={-1}>{translate(['Labs'])}</h3>
      <p class="site-faint">
        {translate(['Each lab has its own cluster. The core path takes one evening. The tracks have all labs.'])}
      </p>
      {[...groups].map(([title, labs], index) => (
        <details key={index} class="site-folded" open={index === 0}>
          <summary>
            <strong>{title}</strong>{' '}
            <span class="site-faint">
              {translate(['{0} of {1} done', labs.filter(({ state }) => state === 'done').length, labs.length])}
            </span>
          </summary>
          <ul class="site-list">
            {labs.map((lab) => (
              <ListEntry
                key={lab.id}
                label={String(lab.number ?? '')}
                title={lab.title}
                notes={notesOf(lab)}
                isDone={lab.state === 'done'}
                command={lab.startCommand}
                onStart={onStart}
              />
            ))}
          </ul>
        </details>
      ))}
      <Folded title={['Hand in']}>
        <HandInForm />
      </Folded>
      <CourseEnd />
      <RealClusterPage />
    </div>
  );
}

function notesOf({ minutes, state, isActive, score, needsInstalledTool }: CourseEntry): readonly Phrase[] {
  const notes: Phrase[] = [['{0} minutes', minutes]];
  if (state === 'begun') notes.push([isActive ? 'in progress' : 'begun']);
  if (state === 'skipped' || state === 'done') notes.push([state]);
  if (state === 'done' && score !== null) notes.push(['score {0}', `${score}%`]);
  if (needsInstalledTool) notes.push(['needs the installed tool']);
  return notes;
}

/** The drills of a level, with the learner's best scores. */
export function DrillList({ onStart }: { readonly onStart: () => void }) {
  const lesson = useObservable(currentLesson);
  const drills = useEngineAnswer(
    ({ lessons }) => lessons.drills(activePlace.value, language.value),
    [lesson, language.value],
  );
  const [level, setLevel] = useState(1);
  if (!drills?.ok) return <Problem text={drills?.error} />;
  const start = (...words: readonly string[]) =>
    ['kafka-lab drill start', ...words, ...(level > 1 ? [`--level ${level}`] : [])].join(' ');
  const startRandom = () => {
    runInTerminal(start());
    onStart();
  };
  return (
    <div class="site-guide-text site-stack">
      <h3 tabIndex={-1}>{translate(['Drills'])}</h3>
      <p class="site-faint">
        {translate(['A drill is an incident with a hidden cause. You get an alert, find the cause and repair it.'])}
      </p>
      <div class="site-actions">
        <button type="button" class="site-primary" title={start()} onClick={startRandom}>
          {translate(['Start a random drill'])}
        </button>
        <select
          aria-label={translate(['Difficulty'])}
          value={level}
          onChange={({ currentTarget }) => setLevel(Number(currentTarget.value))}
        >
          {(['one fault', 'with a distraction', 'two faults'] as const).map((meaning, index) => (
            <option key={meaning} value={index + 1}>
              {translate(['{0}: {1}', ['Level {0}', index + 1], [meaning]])}
            </option>
          ))}
        </select>
      </div>
      <ul class="site-list">
        {drills.value
          .filter(({ levels }) => levels.includes(level))
          .map(({ name, storyName, alert, best }) => {
            const result = best.find((each) => each.level === level);
            return (
              <ListEntry
                key={name}
                label={name}
                title={storyName ? `${storyName}: ${alert}` : alert}
                notes={result ? [['score {0}', result.total], [result.passed ? 'done' : 'begun']] : []}
                isDone={result?.passed ?? false}
                command={start(name)}
                onStart={onStart}
              />
            );
          })}
      </ul>
    </div>
  );
}

const subjectTitles: Readonly<Record<string, Message>> = {
  topics: ['Topics'],
  configs: ['Settings'],
  brokers: ['Brokers'],
  elections: ['Leader elections'],
  groups: ['Consumer groups'],
  moves: ['Moving replicas'],
  records: ['Records'],
};

/** The subjects of practice, with the learner's progress. */
export function PracticeList({ onStart }: { readonly onStart: () => void }) {
  const lesson = useObservable(currentLesson);
  const overview = useEngineAnswer(({ lessons }) => lessons.practice(activePlace.value), [lesson]);
  if (!overview?.ok) return <Problem text={overview?.error} />;
  const { hasRound, subjects } = overview.value;
  const command = 'kafka-lab practice';
  const start = () => {
    // A round continues in the language in which it began.
    runInTerminal(hasRound ? `${command} --lang ${language.value}` : command);
    onStart();
  };
  return (
    <div class="site-guide-text site-stack">
      <h3 tabIndex={-1}>{translate(['Practice'])}</h3>
      <p class="site-faint">
        {translate(['A round has ten short exercises. You type the commands from memory, and they return after days.'])}
      </p>
      <div class="site-actions">
        <button type="button" class="site-primary" title={command} onClick={start}>
          {translate([hasRound ? 'Continue the round' : 'Start a round'])}
        </button>
      </div>
      <ul class="site-list">
        {subjects.map(({ name, total, tried, due }, index) => (
          <ListEntry
            key={name}
            label={String(index + 1)}
            title={translate(subjectTitles[name] ?? name)}
            notes={[['{0} of {1} tried', tried, total], ...(due > 0 ? [['{0} to repeat', due] as const] : [])]}
            isDone={tried === total && due === 0}
            command={`${command} ${name}`}
            loss={hasRound ? ['A new round replaces the one that you have begun.'] : undefined}
            onStart={onStart}
          />
        ))}
      </ul>
    </div>
  );
}

interface ListEntryProps {
  readonly label: string;
  readonly title: string;
  readonly notes: readonly Phrase[];
  readonly isDone: boolean;
  readonly command: string;
  /** What the command discards. A click then asks first. */
  readonly loss?: Message | undefined;
  readonly onStart: () => void;
}

function ListEntry({ label, title, notes, isDone, command, loss, onStart }: ListEntryProps) {
  const start = () => {
    runInTerminal(command);
    onStart();
  };
  const ask = loss && (() => confirmFirst({ title, texts: [loss], label: ['Start a round'], run: start }));
  return (
    <li>
      <button type="button" class="site-quiet" title={command} onClick={ask ?? start}>
        <span class="site-badge" data-done={isDone}>
          {label}
        </span>{' '}
        <span>
          {title} <span class="site-faint">{notes.map((note) => translate(note)).join(' · ')}</span>
        </span>
      </button>
    </li>
  );
}
