import type { ComponentChildren } from 'preact';
import { fixedCommand, type Phrase } from '../../../../base/text/phrase';
import { isStepwise } from '../step';
import { useClusterTime } from './clusterTime';
import { healthOf } from './health';
import { Menu, type MenuItem } from './menu';
import type { Playback } from './playback';
import type { Setting } from './setting';
import { clockText } from './story';
import { useTranslate } from './translation';

interface BarProps extends Setting {
  /** 'past' for a past state, and for a saved film. */
  readonly clockMode: keyof typeof clockHints;
  /** Only time lets the cluster notice a dead broker. */
  readonly needsTime: boolean;
  readonly playback: Playback;
  readonly drawer: readonly [isOpen: boolean, setOpen: (isOpen: boolean) => void];
  readonly children: ComponentChildren;
}

function advanceBy(seconds: number): MenuItem {
  const hint: Phrase = [
    'Move the clock of the cluster by {0} s ({1}).',
    seconds,
    fixedCommand`kafka-lab clock advance ${seconds}s`,
  ];
  return { label: `+${seconds} s`, action: { name: 'advance', id: seconds }, hint };
}

/** It is long enough for a KRaft controller to notice a dead broker. */
const advance = advanceBy(10);

const clusterItems: readonly MenuItem[] = [
  ...[1, 10, 30].map(advanceBy),
  {
    label: ['Step'],
    action: { name: 'step' },
    hint: ['Let one follower fetch once ({0}).', fixedCommand`kafka-lab clock step`],
  },
  {
    label: ['Elect'],
    action: { name: 'elect' },
    hint: ['Make the first replica of each partition its leader again (kafka-leader-election, preferred).'],
  },
  {
    label: ['Undo'],
    action: { name: 'undo' },
    hint: ['Undo the last command that changed the cluster ({0}).', fixedCommand`kafka-lab undo`],
  },
];

/** The top of the picture: the mark of a replay, the problems, the clock, and the buttons. */
export function Bar(props: BarProps) {
  const translate = useTranslate();
  const { shown, playback, clockMode, isClockRunning, isQuestionOpen, onAction, children } = props;
  const { scene } = shown;
  const [isDrawerOpen, setDrawerOpen] = props.drawer;
  // A replay must not say "all is well", and must not name a problem before it has shown it.
  const health = healthOf(scene).filter(({ level }) => {
    if (isQuestionOpen && level === 'bad') return false;
    return !playback.position || (playback.isPast && level !== 'good');
  });
  const items = clusterItems.filter(({ action }) => isStepwise(scene) || action.name !== 'step');
  const [time, zone] = clockText(useClusterTime(scene, isClockRunning)).split(' ');
  return (
    <div class="bar">
      {playback.position && (
        <b class="replay-mark">
          ↺ <span>{translate(['Replay'])}</span>
        </b>
      )}
      {/* The problems wrap, or scroll in a narrow picture. A new one moves no button. */}
      <section
        class="health"
        tabIndex={0}
        data-hint={health.map(({ text }) => translate(text)).join(', ')}
        aria-label={translate(['Problems of the cluster'])}
      >
        {health.map(({ level, text }) => (
          <span key={translate(text)} class="chip" data-level={level}>
            {translate(text)}
          </span>
        ))}
      </section>
      <time data-hint={translate([clockHints[clockMode]])}>
        {time} <small>{clockMode === 'live' ? zone : translate(['stands still'])}</small>
      </time>
      {onAction && (
        <>
          <button
            type="button"
            class={props.needsTime ? 'advance due' : 'advance'}
            onClick={() => onAction(advance.action)}
            data-hint={translate(advance.hint)}
          >
            {translate(advance.label)}
          </button>
          <Menu items={items} onAction={onAction}>
            <span>{translate(['More'])}</span>
          </Menu>
        </>
      )}
      <button type="button" class="details" aria-expanded={isDrawerOpen} onClick={() => setDrawerOpen(!isDrawerOpen)}>
        {translate(['Details'])}
      </button>
      {children}
    </div>
  );
}

const clockHints = {
  live: 'The time of the cluster. It follows the wall clock.',
  manual: 'The time of the cluster. It stands still until a command or a button moves it.',
  past: 'The time of the cluster at the moment that is shown.',
} as const;
