import { useEffect, useState } from 'preact/hooks';
import { translate } from '../page/preferences';
import { unbrokenWords } from '../page/unbrokenWords';
import { useEngineAnswer } from '../page/useEngineAnswer';
import { waitForLoadedPicture } from '../picture/progress';
import { activePlace, onCommandEnd, runInTerminal } from '../terminal/page/openTerminals';
import { Command, Folded, RunButton, StepBar } from './commands';
import { ContinueCourse } from './course';
import { type StoryPlace, type StoryStep, storyEnd, storyLine, storySteps } from './story';

const firstLab = 'kafka-lab lab start 1';

interface StoryProps {
  readonly place: StoryPlace;
  /** The step's commands have run, and the picture still plays them. */
  readonly isPlaying: boolean;
}

/** The current step of the first visit's story. One click runs its commands. */
export function StoryView({ place: { step: index, commandsDone }, isPlaying }: StoryProps) {
  const step = storySteps[index];
  const { title, sentences, report } = step ?? storyEnd;
  const answer = useEngineAnswer(({ lessons }) => lessons.hasBegunCourse(activePlace.value), []);
  const hasBegun = answer?.ok && answer.value;
  return (
    <div class="site-guide-text site-stack site-story">
      <StepBar
        steps={storySteps.map((_, at) => ({ number: at + 1, isDone: at < index }))}
        current={Math.min(index + 1, storySteps.length)}
      />
      <h3 tabIndex={-1}>{translate(title)}</h3>
      <p class="site-prose">
        {sentences
          .map((sentence) => translate(sentence))
          .join(' ')
          .split('`')
          .map((part, at) => (at % 2 === 1 ? <code key={at}>{part}</code> : part))}
      </p>
      {step ? (
        <StepButton step={step} commandsDone={commandsDone} isPlaying={isPlaying} />
      ) : (
        <div class="site-actions">
          {hasBegun ? <ContinueCourse /> : <RunButton command={firstLab} label={['Start lab 1']} look="primary" />}
        </div>
      )}
      <div class="site-stack site-aside">
        {report && <p>{translate(['The ledger shows what happened to each record:'])}</p>}
        {report && <Command command={report} />}
        {step && (
          <div class="site-actions">
            {hasBegun ? <ContinueCourse /> : <RunButton command={firstLab} label={['Skip to lab 1']} />}
          </div>
        )}
        <CourseFoldersOffer />
      </div>
    </div>
  );
}

interface StepButtonProps {
  readonly step: StoryStep;
  readonly commandsDone: number;
  readonly isPlaying: boolean;
}

function StepButton({ step, commandsDone, isPlaying }: StepButtonProps) {
  const [isRunning, setRunning] = useState(false);
  // After a success, the button stays busy until the guide has read the new place.
  useEffect(() => onCommandEnd(({ exitCode }) => exitCode !== 0 && setRunning(false)), []);
  useEffect(() => setRunning((was) => was && !isPlaying), [isPlaying]);
  const { commands } = step;
  const isBusy = isRunning || isPlaying;
  const run = async () => {
    if (isBusy) return;
    setRunning(true);
    await waitForLoadedPicture();
    runInTerminal(storyLine(commands.slice(commandsDone)));
  };
  return (
    <button type="button" class="site-story-button" aria-disabled={isBusy} onClick={run}>
      <strong>{translate(isBusy ? ['Watch the picture…'] : step.button)}</strong>
      {commands.map((command) => (
        <code key={command} lang="en">
          {unbrokenWords(command)}
        </code>
      ))}
    </button>
  );
}

/** The offer of Kafka's folders, for the commands of a book or a video course. */
export function CourseFoldersOffer() {
  return (
    <Folded title={['Follow a book or a video course']}>
      <p>
        {translate([
          "This command gives you Kafka's folders bin and config. It replaces your cluster with an empty one:",
        ])}
      </p>
      <Command command="kafka-lab init --kafka-home --force" />
    </Folded>
  );
}
