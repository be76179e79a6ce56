import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import type { Present } from '../feed';
import type { Scene } from '../scene';
import { Announcer } from './announcer';
import { Bar } from './bar';
import { type ActionRunner, useButtonAnswer } from './buttonAnswer';
import { Caption } from './caption';
import { Drawer } from './drawer';
import { Footer } from './footer';
import { shownAt, shownPresent } from './position';
import './picture.css';
import { usePlayback, usePlaybackKeys } from './playback';
import { Producer } from './producer';
import type { Setting } from './setting';
import { Stage } from './stage';
import type { Received } from './story';
import { Translation } from './translation';

/** How far the picture has played the last command. */
export interface PictureProgress {
  /** 'key-event': the replay has reached its most important step. 'present': no replay runs by itself. */
  readonly stage: 'playing' | 'key-event' | 'present';
  /** Real time at which the feed first saw the command. */
  readonly commandSeenMs: number;
}

interface ClusterPictureProps {
  readonly received: Received;
  readonly translate: Translator;
  /** Runs a button's command. Without it, the picture has no buttons that change the cluster. */
  readonly runAction?: ActionRunner | undefined;
  /** False for a saved film. */
  readonly isLive: boolean;
  /** A command of kafka-lab made a page for the picture alone. So it may use all keys, and name the option --topic. */
  readonly isWholePage: boolean;
  /** A lab says which topic to create, so the picture must not suggest another one. */
  readonly isBesideLab?: boolean;
  /** Opens the drawer with the metadata log or ZooKeeper's znodes. The user can close them again. */
  readonly opensMetadata?: boolean;
  /** The `LabSubject` of the current lab. It selects what the picture shows first. */
  readonly subject?: string | undefined;
  /** Hides the labels that would answer a lab's question. */
  readonly isQuestionOpen?: boolean;
  /** A later question may ask how long a slow follower stays in the ISR. */
  readonly hidesCountdown?: boolean;
  /** Pauses at the first problem from this cluster time (ms) on. */
  readonly openAtMs?: number | undefined;
  /** The headline of each frame is its caption. The film plays when it opens, slowly enough to read them. */
  readonly isTold?: boolean;
  /** Gets the index of the shown frame. */
  readonly onFrame?: (index: number) => void;
  readonly onProgress?: (progress: PictureProgress) => void;
  /** Further elements for the bar at the top. */
  readonly children?: ComponentChildren;
}

/** The picture of a cluster and its past. It fills its parent element, which must have a height. */
export function ClusterPicture(props: ClusterPictureProps) {
  const { translate, isQuestionOpen } = props;
  const received = useWithFrames(props.received);
  const { present, story } = received;
  return (
    <Translation.Provider value={translate}>
      <div class="cluster-picture">
        {present?.kind === 'cluster' ? (
          <Cluster {...props} received={received} present={present.scene} />
        ) : (
          <p class="no-cluster">{translate(whyNoCluster(present))}</p>
        )}
        <Announcer scene={present?.kind === 'cluster' && !isQuestionOpen ? present.scene : undefined} story={story} />
      </div>
    </Translation.Provider>
  );
}

/** The time that a new present waits for its frames. A busy computer needs more than a second for them. */
const framesWaitMs = 3000;

/** A new present arrives just before its frames. Without a wait, the result would flash up before its first step. */
function useWithFrames(received: Received): Received {
  const [settled, setSettled] = useState(received);
  const { story, awaitsFrames } = received;
  // While the frames cannot keep up with the cluster, each present is shown at once.
  const wasComplete = settled.story.isComplete && !settled.awaitsFrames;
  const isWaiting = awaitsFrames && wasComplete && story.generation === settled.story.generation;
  const latest = useRef(received);
  latest.current = received;
  useLayoutEffect(() => {
    if (!isWaiting) setSettled(received);
  }, [received]);
  const hasUpdate = received !== settled;
  useEffect(() => {
    if (!hasUpdate) return undefined;
    const timer = setTimeout(() => setSettled(latest.current), framesWaitMs);
    return () => clearTimeout(timer);
  }, [hasUpdate, settled]);
  return isWaiting ? settled : received;
}

function whyNoCluster(present: Exclude<Present, { kind: 'cluster' }> | undefined): Phrase {
  switch (present?.kind) {
    case undefined:
      return ['Loading the cluster...'];
    case 'drill':
      return [
        "A drill is running. The picture would show the cause, so it is closed. Find the cause with Kafka's tools.",
      ];
    case 'operator':
      return ['The picture is closed in this lab, because a real cluster has none.'];
    case 'practice':
      return ['The picture is closed during practice, because it would show the answers.'];
    case 'missing':
      return ['There is no cluster here. Create one with kafka-lab init. It then appears here.'];
    case 'unreadable':
      return present.reason;
  }
}

function Cluster(props: ClusterPictureProps & { readonly present: Scene }) {
  const { present, runAction, isLive, isWholePage, isBesideLab, subject, isQuestionOpen = false, onProgress } = props;
  const { story, awaitsFrames } = props.received;
  const playback = usePlayback(props.received, props.openAtMs, props.isTold);
  usePlaybackKeys(playback, isWholePage);
  const { position, isPast, stage } = playback;
  const shown = useMemo(() => {
    if (!position) return shownPresent(story, present);
    const past = shownAt(story, position);
    // A running consumer keeps its cursor while a new command plays.
    return isPast ? past : { ...past, scene: { ...past.scene, lastRead: present.lastRead } };
  }, [story, position, present, isPast]);
  const { commandSeenMs = 0 } = present;
  useEffect(() => {
    if (!awaitsFrames) onProgress?.({ stage, commandSeenMs });
  }, [stage, commandSeenMs, awaitsFrames]);
  useEffect(() => props.onFrame?.(playback.frameIndex), [playback.frameIndex]);

  const opensMetadata = props.opensMetadata === true || subject === 'controllers';
  const [isDrawerOpen, setDrawerOpen] = useState(opensMetadata);
  useEffect(() => setDrawerOpen(opensMetadata), [opensMetadata]);

  const { answer, act, close } = useButtonAnswer(present, runAction);
  // The buttons change the present, so the past has none.
  const onAction = runAction && !isPast ? act : undefined;
  const presentMode = present.clockMode === 'live' ? 'live' : 'manual';
  const clockMode = isLive && !isPast ? presentMode : 'past';
  const isClockRunning = clockMode === 'live' && !position;
  // A stale leader that the learner has seen before the question is no secret.
  const hidesStaleLeaders = useMemo(() => isQuestionOpen && !present.staleLeaders?.length, [isQuestionOpen]);
  const showsCountdown = !isQuestionOpen && !props.hidesCountdown;
  const offered: Setting['partitionActions'] = isWholePage ? ['tolerance'] : ['tolerance', 'accident'];
  const partitionActions = isBesideLab ? [] : offered;
  const common = {
    shown,
    onAction,
    isClockRunning,
    isQuestionOpen,
    hidesStaleLeaders,
    showsCountdown,
    subject,
    partitionActions,
  };
  const isUnnoticed = present.brokers.some(({ state, sessionLeftMs }) => state === 'silent' && sessionLeftMs !== null);
  // A lab's own steps say when to move the clock.
  const needsTime = isUnnoticed && clockMode === 'manual' && onAction !== undefined && !position && !isBesideLab;
  return (
    <div class={`layout ${position ? 'replay' : ''} ${isDrawerOpen ? 'with-drawer' : ''}`}>
      <Bar
        {...common}
        clockMode={clockMode}
        needsTime={needsTime}
        playback={playback}
        drawer={[isDrawerOpen, setDrawerOpen]}
      >
        {props.children}
      </Bar>
      <div class="action">
        <Caption shown={shown} playback={playback} needsTime={needsTime} isTold={props.isTold === true} />
        <Producer shown={shown} position={position} onAction={onAction} />
      </div>
      <Stage {...common} stepMs={playback.stepMs} hasTopicOption={isWholePage} suggestsTopic={!isBesideLab} />
      <Drawer {...shown} subject={subject} onAction={onAction} opensMetadata={opensMetadata} />
      <Footer {...{ shown, playback, isLive, answer, subject }} onClose={close} showsHints={!isQuestionOpen} />
    </div>
  );
}
