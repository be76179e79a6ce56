import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Scene } from '../scene';
import { healthOf } from './descriptions';
import type { ActionHandler } from './nodeButtons';
import { clockText } from './story';
import { useTranslate } from './translation';

interface BarProps {
  readonly scene: Scene;
  /** False for a past state, and for a saved film. */
  readonly isLive: boolean;
  readonly onAction: ActionHandler;
  readonly children: ComponentChildren;
}

/** The top of the picture: the Kafka release, the clock, the problems, and the buttons for the whole cluster. */
export function Bar({ scene, isLive, onAction, children }: BarProps) {
  const translate = useTranslate();
  const { kafkaVersion, mode, clockMode } = scene;
  return (
    <div class="bar">
      <p
        class="release"
        data-hint={translate(['Cluster {0}. kafka-lab simulates Kafka {1}.', scene.clusterId, kafkaVersion])}
      >
        Kafka {kafkaVersion} <small>{{ kraft: 'KRaft', zookeeper: 'ZooKeeper' }[mode]}</small>
      </p>
      <Clock scene={scene} mode={isLive ? clockMode : 'past'} />
      {healthOf(scene).map(({ level, text }) => (
        <span key={translate(text)} class={`chip ${level}`}>
          {translate(text)}
        </span>
      ))}
      <span class="spacer" />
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
      {children}
    </div>
  );
}

const clockTickMs = 250;

const clockHints = {
  live: 'The time of the cluster. It follows the wall clock.',
  manual: 'The time of the cluster. It stands still until a command or a button moves it.',
  past: 'The time of the cluster at the moment that is shown.',
} as const;

/** The cluster's clock. A live clock keeps running between two updates. */
function Clock({ scene, mode }: { readonly scene: Scene; readonly mode: keyof typeof clockHints }) {
  const translate = useTranslate();
  const [elapsedMs, setElapsedMs] = useState(0);
  useEffect(() => {
    setElapsedMs(0);
    if (mode !== 'live') return undefined;
    const since = performance.now();
    const timer = setInterval(() => setElapsedMs(performance.now() - since), clockTickMs);
    return () => clearInterval(timer);
  }, [scene, mode]);
  return (
    <time data-hint={translate([clockHints[mode]])}>
      {clockText(scene.nowMs + elapsedMs)}
      {mode === 'manual' && <small> {translate(['stands still'])}</small>}
    </time>
  );
}
