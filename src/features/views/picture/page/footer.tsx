import { useRef } from 'preact/hooks';
import type { ActionAnswer } from '../actions';
import { useHint } from './hints';
import { Legend } from './legend';
import type { Playback } from './playback';
import { clockText, type Shown } from './story';
import { useTranslate } from './translation';

interface TimelineProps {
  readonly shown: Shown;
  readonly playback: Playback;
  /** False for a saved film. */
  readonly isLive: boolean;
}

interface FooterProps extends TimelineProps {
  /** The command of the last button that the user pressed, and its output. */
  readonly answer: ActionAnswer | undefined;
  readonly showsHints: boolean;
  readonly subject: string | undefined;
  /** Removes the answer. */
  readonly onClose: () => void;
}

/** The last button's command, the legend or a hint, and a timeline to drag or play. */
export function Footer({ answer, onClose, showsHints, subject, ...timeline }: FooterProps) {
  const translate = useTranslate();
  const footer = useRef<HTMLDivElement>(null);
  const hint = useHint(footer);
  const closeAnswer = () => {
    footer.current?.querySelector<HTMLElement>('.play')?.focus();
    onClose();
  };
  return (
    <div class="footer" ref={footer}>
      <div class="answer" aria-live="polite">
        {answer && (
          <>
            <p tabIndex={0} class={answer.isDone ? '' : 'failed'} data-table={answer.text.includes('\n\n')}>
              <code>$ {answer.command}</code> <samp>{answer.text}</samp>
            </p>
            <button type="button" onClick={closeAnswer} aria-label={translate(['Hide the command'])}>
              ×
            </button>
          </>
        )}
      </div>
      <div class="key">
        <Legend {...timeline.shown} subject={subject} />
        <output>{showsHints && hint}</output>
      </div>
      <Timeline {...timeline} />
    </div>
  );
}

function Timeline({
  shown: {
    story: { frames },
  },
  playback,
  isLive,
}: TimelineProps) {
  const translate = useTranslate();
  const { position, frameIndex, isPast, seek, step, isPlaying, togglePlay } = playback;
  const last = frames.length - 1;
  const frame = frames[frameIndex];
  const [presentLabel, returnLabel] = isLive
    ? (['● live', 'back to live'] as const)
    : (['the end', 'to the end'] as const);
  const skipLabel = isPast ? returnLabel : 'skip';
  return (
    <div class="timeline">
      <button type="button" class="back" onClick={() => step(-1)} aria-label={translate(['One step back'])}>
        <Icon path="M2 1h2v10H2zM11 1v10L4 6z" />
      </button>
      <button type="button" class="play" onClick={togglePlay} aria-label={translate([isPlaying ? 'Pause' : 'Play'])}>
        <Icon path={isPlaying ? 'M2 1h3v10H2zM7 1h3v10H7z' : 'M2 1v10l9-5z'} />
      </button>
      <button
        type="button"
        class="forward"
        aria-disabled={!position}
        onClick={() => step(1)}
        aria-label={translate(['One step forward'])}
      >
        <Icon path="M8 1h2v10H8zM1 1v10l7-5z" />
      </button>
      <div class="track">
        <svg viewBox={`0 0 ${Math.max(1, last)} 10`} preserveAspectRatio="none" aria-hidden="true">
          {frames.map(({ weight }, index) =>
            weight === 'quiet' ? null : (
              <path key={index} data-weight={weight} d={`M${index} ${weight === 'trouble' ? '0V10' : '2V8'}`} />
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
      {/* A disabled button would lose the focus. */}
      <button type="button" class="now" aria-disabled={!position} onClick={() => seek(undefined)}>
        {translate([position ? skipLabel : presentLabel])}
      </button>
    </div>
  );
}

function Icon({ path }: { readonly path: string }) {
  return (
    <svg class="icon" viewBox="0 0 12 12" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}
