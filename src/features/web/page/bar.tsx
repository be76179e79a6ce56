import type { ComponentChildren } from 'preact';
import type { Scene } from '../scene';
import { useClusterTime } from './clusterTime';
import { healthOf } from './health';
import type { ActionHandler } from './nodeButtons';
import { clockText } from './story';
import { useTranslate } from './translation';

interface ClockProps {
  readonly scene: Scene;
  /** 'past' for a past state, and for a saved film. */
  readonly clockMode: keyof typeof clockHints;
  readonly isClockRunning: boolean;
}

interface BarProps extends ClockProps {
  readonly onAction: ActionHandler;
  readonly children: ComponentChildren;
}

/** The top of the picture: the Kafka release, the clock, the problems, and the buttons for the whole cluster. */
export function Bar({ onAction, children, ...clock }: BarProps) {
  const translate = useTranslate();
  const { scene } = clock;
  const { kafkaVersion, mode } = scene;
  const health = healthOf(scene);
  return (
    <div class="bar">
      <p
        class="release"
        data-hint={translate(['Cluster {0}. kafka-lab simulates Kafka {1}.', scene.clusterId, kafkaVersion])}
      >
        Kafka {kafkaVersion} <small>{{ kraft: 'KRaft', zookeeper: 'ZooKeeper' }[mode]}</small>
      </p>
      <Clock {...clock} />
      {/* The problems scroll in one line, so that a new one moves no button. */}
      <section
        class="health"
        tabIndex={0}
        data-hint={health.map(({ text }) => translate(text)).join(', ')}
        aria-label={translate(['Problems of the cluster'])}
      >
        {health.map(({ level, text }) => (
          <span key={translate(text)} class={`chip ${level}`}>
            {translate(text)}
          </span>
        ))}
      </section>
      {onAction && (
        <span class="buttons">
          {/* For the action 'advance', `id` is the number of seconds. */}
          {([1, 10, 30] as const).map((seconds) => (
            <button
              key={seconds}
              type="button"
              onClick={() => onAction({ name: 'advance', id: seconds })}
              data-hint={translate(['Move the clock of the cluster by {0} s (kafka-lab clock advance {0}s).', seconds])}
            >
              +{seconds} s
            </button>
          ))}
          {/* With the fault 'stepwise', followers fetch one at a time, so that a learner can watch. */}
          {scene.faults.some(({ kind }) => kind === 'stepwise') && (
            <button
              type="button"
              onClick={() => onAction({ name: 'step' })}
              data-hint={translate(['Let one follower fetch once (kafka-lab clock step).'])}
            >
              {translate(['Step'])}
            </button>
          )}
          <button
            type="button"
            onClick={() => onAction({ name: 'elect' })}
            data-hint={translate([
              'Make the first replica of each partition its leader again (kafka-leader-election, preferred).',
            ])}
          >
            {translate(['Elect'])}
          </button>
          <button
            type="button"
            onClick={() => onAction({ name: 'undo' })}
            data-hint={translate(['Undo the last command that changed the cluster (kafka-lab undo).'])}
          >
            {translate(['Undo'])}
          </button>
        </span>
      )}
      {children && <span class="extras">{children}</span>}
    </div>
  );
}

const clockHints = {
  live: 'The time of the cluster. It follows the wall clock.',
  manual: 'The time of the cluster. It stands still until a command or a button moves it.',
  past: 'The time of the cluster at the moment that is shown.',
} as const;

function Clock({ scene, clockMode, isClockRunning }: ClockProps) {
  const translate = useTranslate();
  const [time, zone] = clockText(useClusterTime(scene, isClockRunning)).split(' ');
  return (
    <time data-hint={translate([clockHints[clockMode]])}>
      {time} <small>{clockMode === 'manual' ? translate(['stands still']) : zone}</small>
    </time>
  );
}
