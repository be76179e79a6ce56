import { useRef } from 'preact/hooks';
import type { ActionAnswer } from '../actions';
import { useHint } from './hints';
import type { Playback } from './playback';
import { clockText, eventsText, type Story } from './story';
import { useTranslate } from './translation';

interface TimelineProps {
  readonly story: Story;
  readonly playback: Playback;
  /** False for a saved film. */
  readonly isLive: boolean;
}

interface FooterProps extends TimelineProps {
  /** The command of the last button that the user pressed, and its output. */
  readonly answer: ActionAnswer | undefined;
  /** Removes the answer. */
  readonly onClose: () => void;
}

/** The last button's command, a line that explains things, and a timeline to drag or play. */
export function Footer({ answer, onClose, ...timeline }: FooterProps) {
  const translate = useTranslate();
  const footer = useRef<HTMLDivElement>(null);
  const hint = useHint(footer);
  const { story, playback } = timeline;
  const frame = playback.isPast ? story.frames[playback.frameIndex] : undefined;
  const pastText = frame ? `${eventsText(frame) || translate(['Nothing visible happened'])}, ${frame.why}.` : '';
  const closeAnswer = () => {
    footer.current?.querySelector<HTMLElement>('.play')?.focus();
    onClose();
  };
  return (
    <div class="footer" ref={footer}>
      <div class="answer" aria-live="polite">
        {answer && (
          <>
            <p tabIndex={0} class={answer.isDone ? '' : 'failed'}>
              <code>$ {answer.command}</code> <samp>{answer.text}</samp>
            </p>
            <button type="button" onClick={closeAnswer} aria-label={translate(['Hide the command'])}>
              ×
            </button>
          </>
        )}
      </div>
      <div class="description">
        <p>{translate(['Point at anything to read what it is and why. Drag the timeline to go back in time.'])}</p>
        <output>{hint || pastText}</output>
      </div>
      <Timeline {...timeline} />
    </div>
  );
}

function Timeline({ story: { frames }, playback, isLive }: TimelineProps) {
  const translate = useTranslate();
  const { frameIndex, isPast, seek, isPlaying, togglePlay } = playback;
  const last = frames.length - 1;
  const frame = frames[frameIndex];
  const [presentLabel, returnLabel] = isLive
    ? (['● live', 'back to live'] as const)
    : (['the end', 'to the end'] as const);
  return (
    <div class="timeline">
      <button type="button" class="play" onClick={togglePlay} aria-label={translate([isPlaying ? 'Pause' : 'Play'])}>
        {isPlaying ? '❚❚' : '▶'}
      </button>
      <div class="track">
        <svg viewBox={`0 0 ${Math.max(1, last)} 10`} preserveAspectRatio="none" aria-hidden="true">
          {frames.map(({ weight }, index) =>
            weight === 'quiet' ? null : (
              <path key={index} class={weight} d={`M${index} ${weight === 'trouble' ? 0 : 5}V10`} />
            ),
          )}
        </svg>
        <input
          type="range"
          min={0}
          max={Math.max(0, last)}
          value={frameIndex}
          aria-label={translate(['Moment'])}
          aria-valuetext={frame && `${frameIndex + 1}/${frames.length}, ${clockText(frame.timeMs)}`}
          onInput={({ currentTarget }) => seek(Number(currentTarget.value))}
        />
      </div>
      <span
        class="event-time"
        data-hint={translate(['The time of this event. The clock at the top shows the time of the cluster now.'])}
      >
        {frame && translate(['event at {0}', clockText(frame.timeMs)])}
      </span>
      {/* A disabled button would lose the focus. */}
      <button type="button" class="now" aria-disabled={!isPast} onClick={() => seek(undefined)}>
        {translate([isPast ? returnLabel : presentLabel])}
      </button>
    </div>
  );
}
