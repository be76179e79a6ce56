import { useEffect, useLayoutEffect, useReducer, useRef } from 'preact/hooks';
import type { Frame } from '../film';
import { healthOf } from './health';
import { beatCount, endOfFrame, neighbourOf, type Position } from './position';
import { beatMs, cueIndex, type Script, scriptOf } from './script';
import { type Received, type Story, sceneAt } from './story';

/** The moment of the cluster's history that is shown, and functions to change it. */
export interface Playback {
  /** Undefined while the picture shows the present. */
  readonly position: Position | undefined;
  /** The index of the shown frame in `Story.frames`. */
  readonly frameIndex: number;
  /** The user has gone back in time, or has paused. False while a new command is played. */
  readonly isPast: boolean;
  readonly isPlaying: boolean;
  /** How the last command is played. Undefined if nothing visible has happened yet. */
  readonly script: Script | undefined;
  /** The time for which the shown step stays during a replay, ms. */
  readonly stepMs: number;
  /** How far the replay of a new command has come. */
  readonly stage: 'playing' | 'key-event' | 'present';
  /** Shows a frame. Undefined, or the last frame, means the present. */
  readonly seek: (frameIndex: number | undefined) => void;
  /** Pauses, and shows the previous or the next step. */
  readonly step: (direction: -1 | 1) => void;
  /** Pauses or continues. In the present, it plays the last command again, or else the whole history. */
  readonly togglePlay: () => void;
}

interface Choice {
  readonly position: Position;
  /**
   * - `news`: a new command is played.
   * - `playing`, `paused`: the user pressed a button. A new command ends that.
   * - `held`: the user chose a frame on the timeline. It stays, also while a program writes all the time.
   */
  readonly mode: 'news' | 'playing' | 'paused' | 'held';
}

/** It is valid for one `Story.generation`. */
interface PlaybackState {
  readonly generation: number;
  /** The number of frames when the story was last complete. */
  seenFrames?: number;
  script?: Script | undefined;
  /** The time at which `script` arrived. Undefined if it was there when the picture opened. */
  newsMs?: number;
  choice?: Choice | undefined;
  /** The present was drawn before its frames arrived. A replay would go back from a result that is known. */
  hasShownResult?: boolean;
  openedAtMs?: number | undefined;
}

const fromStart: Choice = { position: { frame: 0, beat: 0 }, mode: 'playing' };
/** The time for a step whose command the user has not typed. */
const readingMs = 4000;

/** Writes of one command that arrive within this time are a stream, which would be a replay without an end. */
const streamMs = 2500;

/** Starts the replay of new frames. A new command ends the running replay, but a timer only extends it. */
function noteNewFrames(state: PlaybackState, story: Story): void {
  const { seenFrames, choice, script: previous, newsMs } = state;
  state.seenFrames = story.droppedFrames + story.frames.length;
  if (seenFrames === state.seenFrames) return;
  const script = scriptOf(story, seenFrames ?? 0, newsMs === undefined ? undefined : previous);
  if (!script) return;
  state.script = script;
  if (seenFrames === undefined) return;
  state.newsMs = performance.now();
  const isSameCommand = script.command === previous?.command;
  if (previous && choice?.mode === 'news' && (isSameCommand || script.command === undefined)) {
    state.script = scriptOf(story, previous.cues[0]!.frame);
    if (cueIndex(state.script, choice.position) < 0) state.choice = undefined;
    return;
  }
  if (choice && (choice.mode === 'held' || script.command === undefined)) return;
  const isSoon = newsMs !== undefined && state.newsMs - newsMs < streamMs;
  const isStream = isSoon && (script.isRepeat || (isSameCommand && script.hasOnlyWrites));
  const hasSteps = script.cues.some(({ steps }) => steps.length > 0);
  const isPlayed =
    hasSteps && !isStream && !state.hasShownResult && !matchMedia('(prefers-reduced-motion: reduce)').matches;
  state.choice = isPlayed ? { position: script.cues[0]!, mode: 'news' } : undefined;
}

/** The end of the first frame from a cluster time (ms) on in which the cluster has a problem. */
function firstProblem(story: Story, fromMs: number): Position | undefined {
  const hasProblem = (frame: Frame, index: number) =>
    frame.timeMs >= fromMs && beatCount(frame) > 0 && healthOf(sceneAt(story, index)!)[0]!.level !== 'good';
  return endOfFrame(story, story.frames.findIndex(hasProblem));
}

/** Plays what each new command did. If the story begins again, as after an undo, the picture shows the present. */
export function usePlayback(
  { story, awaitsFrames = false }: Received,
  openAtMs: number | undefined,
  playsAtOnce = false,
): Playback {
  const { frames, generation, droppedFrames, isComplete } = story;
  // New frames change the state during the rendering. An effect would first draw and report their result.
  const stored = useRef<PlaybackState>({ generation, choice: playsAtOnce ? fromStart : undefined });
  if (stored.current.generation !== generation) stored.current = { generation };
  const state = stored.current;
  if (isComplete) noteNewFrames(state, story);
  state.hasShownResult = awaitsFrames && (state.hasShownResult || !state.choice);
  if (isComplete && openAtMs !== state.openedAtMs) {
    state.openedAtMs = openAtMs;
    const problem = openAtMs === undefined ? undefined : firstProblem(story, openAtMs);
    if (problem) state.choice = { position: problem, mode: 'paused' };
  }
  if (state.choice && state.choice.position.frame < droppedFrames) state.choice = undefined;
  if (state.script && state.script.cues[0]!.frame < droppedFrames) state.script = undefined;

  const [, renderAgain] = useReducer<number, void>((count) => count + 1, 0);
  const choose = (next: Position | undefined, mode: Choice['mode']) => {
    state.choice = next && { position: next, mode };
    renderAgain();
  };
  const { choice, script } = state;
  const position = choice?.position;
  const isNews = choice?.mode === 'news';
  const isPlaying = isNews || choice?.mode === 'playing';
  const at = cueIndex(script, position);
  const stepMs = (isNews && script?.cues[at]?.ms) || (playsAtOnce ? readingMs : beatMs);
  const latest = useRef(story);
  latest.current = story;
  useEffect(() => {
    if (!choice || !isPlaying) return undefined;
    const advance = () => state.choice === choice && choose(neighbourOf(latest.current, position!, 1), choice.mode);
    const timer = setTimeout(advance, stepMs);
    return () => clearTimeout(timer);
  }, [choice]);

  const replayStart = (state.newsMs !== undefined && script?.cues[0]) || { frame: droppedFrames, beat: 0 };
  const end = endOfFrame(story, frames.length - 1);
  const newsStage = script && at < script.keyIndex ? 'playing' : 'key-event';
  return {
    position,
    frameIndex: position ? position.frame - droppedFrames : frames.length - 1,
    isPast: choice !== undefined && !isNews,
    isPlaying,
    script,
    stepMs,
    stage: isNews ? newsStage : 'present',
    seek: (index = frames.length) =>
      choose(Math.max(0, index) < frames.length - 1 ? endOfFrame(story, Math.max(0, index)) : undefined, 'held'),
    step: (direction) => {
      const from = position ?? end;
      if (from) choose(neighbourOf(story, from, direction) ?? (direction < 0 ? from : undefined), 'paused');
    },
    togglePlay: () => end && choose(position ?? replayStart, isPlaying ? 'paused' : 'playing'),
  };
}

/** Lets the arrows, Home, End and space control the playback, unless the focused element uses the key. */
export function usePlaybackKeys({ seek, step, togglePlay }: Playback, isEnabled: boolean): void {
  useLayoutEffect(() => {
    if (!isEnabled) return undefined;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      const target = event.target as Element;
      if (event.key.startsWith('Arrow') && target.matches('input')) return;
      if (event.key === 'ArrowLeft') step(-1);
      else if (event.key === 'ArrowRight') step(1);
      else if (event.key === 'Home') seek(0);
      else if (event.key === 'End') seek(undefined);
      else if (event.key === ' ' && !target.matches('button, summary')) togglePlay();
      else return;
      event.preventDefault();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  });
}
