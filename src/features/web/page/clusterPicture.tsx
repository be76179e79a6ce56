import type { ComponentChildren } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { Phrase, Translator } from '../../../base/text/phrase';
import type { ActionAnswer, PageAction } from '../actions';
import type { Present } from '../feed';
import type { Scene } from '../scene';
import { Announcer } from './announcer';
import { Bar } from './bar';
import { BrokerGrid } from './brokerGrid';
import { Footer } from './footer';
import { Monitor } from './monitor';
import './picture.css';
import { usePlayback, usePlaybackKeys } from './playback';
import { Sidebar } from './sidebar';
import { type Received, type Story, sceneAt } from './story';
import { Translation } from './translation';

interface ClusterPictureProps {
  readonly received: Received;
  readonly translate: Translator;
  /** Runs a button's command. Without it, the picture has no buttons that change the cluster. */
  readonly runAction?: ((action: PageAction) => Promise<ActionAnswer | undefined>) | undefined;
  /** False for a saved film. */
  readonly isLive: boolean;
  /** A command of kafka-lab made a page for the picture alone. So it may use all keys, and name the option --topic. */
  readonly isWholePage: boolean;
  /** A lab says which topic to create, so the picture must not suggest another one. */
  readonly isBesideLab?: boolean;
  /** Further elements for the bar at the top. */
  readonly children?: ComponentChildren;
}

/** The picture of a cluster and its past. It fills its parent element, which must have a height. */
export function ClusterPicture(props: ClusterPictureProps) {
  const { received, translate } = props;
  const { present, story } = received;
  return (
    <Translation.Provider value={translate}>
      <div class="cluster-picture">
        {present?.kind === 'cluster' ? (
          <Cluster {...props} present={present.scene} story={story} />
        ) : (
          <p class="no-cluster">{translate(whyNoCluster(present))}</p>
        )}
        <Announcer scene={present?.kind === 'cluster' ? present.scene : undefined} story={story} />
      </div>
    </Translation.Provider>
  );
}

function whyNoCluster(present: Exclude<Present, { kind: 'cluster' }> | undefined): Phrase {
  switch (present?.kind) {
    case undefined:
      return ['Loading the cluster...'];
    case 'drill':
      return [
        "A drill is running. The picture would show the cause, so it is closed. Find the cause with Kafka's tools.",
      ];
    case 'missing':
      return ['There is no cluster here. Create one with kafka-lab init. It then appears here.'];
    case 'unreadable':
      return present.reason;
  }
}

function Cluster(props: ClusterPictureProps & { readonly present: Scene; readonly story: Story }) {
  const { present, story, runAction, isLive, isWholePage, isBesideLab, children } = props;
  const playback = usePlayback(story);
  usePlaybackKeys(playback, isWholePage);
  const { frameIndex, isPast } = playback;
  const scene = useMemo(() => (isPast ? sceneAt(story, frameIndex)! : present), [isPast, story, frameIndex, present]);

  const [answer, setAnswer] = useState<ActionAnswer>();
  const isBusy = useRef(false);
  const act = async (action: PageAction) => {
    if (isBusy.current) return;
    isBusy.current = true;
    try {
      setAnswer(await runAction?.(action));
    } finally {
      isBusy.current = false;
    }
  };
  // The buttons change the present, so the past has none.
  const onAction = runAction && !isPast ? act : undefined;
  const shown = { scene, story, frameIndex };
  return (
    <div class={isPast ? 'layout past' : 'layout'}>
      <div class="view">
        <Bar scene={scene} isLive={isLive && !isPast} onAction={onAction}>
          {children}
        </Bar>
        <div class="body">
          <BrokerGrid {...shown} onAction={onAction} hasTopicOption={isWholePage} suggestsTopic={!isBesideLab} />
          <Sidebar {...shown} onAction={onAction} />
          <Monitor {...shown} />
        </div>
      </div>
      <Footer story={story} playback={playback} isLive={isLive} answer={answer} onClose={() => setAnswer(undefined)} />
    </div>
  );
}
