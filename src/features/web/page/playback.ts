import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { beatsToPlay, endOfFrame, neighbourOf, type Position } from './position';
import type { Story } from './story';

const beatMs = 1400;
/** The frames of one command may arrive in several parts. Parts within this time are played together. */
const burstMs = 700;

/** The moment of the cluster's history that is shown, and functions to change it. */
export interface Playback {
  /** Undefined while the picture shows the present. */
  readonly position: Position | undefined;
  /** The index of the shown frame in `Story.frames`. */
  readonly frameIndex: number;
  /** The user has gone back in time, or has paused. False while a new command is played. */
  readonly isPast: boolean;
  readonly isPlaying: boolean;
  /** The cluster has changed since the picture got its history. */
  readonly hasNews: boolean;
  /** Shows a frame. Undefined, or the last frame, means the present. */
  readonly seek: (frameIndex: number | undefined) => void;
  /** Pauses, and shows the previous or the next step. */
  readonly step: (direction: -1 | 1) => void;
  /** Pauses or continues. In the present, it plays the last command again, or else the whole history. */
  readonly togglePlay: () => void;
}

interface Choice {
  /** The choice is for the story with this `Story.generation` only. */
  readonly generation: number;
  readonly position: Position;
  /**
   * - `news`: a new command is played.
   * - `playing`, `paused`: the user pressed a button. A new command ends that.
   * - `held`: the user chose a frame on the timeline. It stays, also while a program writes all the time.
   */
  readonly mode: 'news' | 'playing' | 'paused' | 'held';
}

/** The frames that the picture has received. */
interface Seen {
  readonly generation: number;
  readonly frameCount: number;
}

/** The frames that arrived last. */
interface News {
  readonly generation: number;
  readonly start: Position;
  readonly arrivedMs: number;
}

/** Plays what each new command did. If the story begins again, as after an undo, the picture shows the present. */
export function usePlayback(story: Story): Playback {
  const { frames, generation, droppedFrames, isComplete } = story;
  const [storedChoice, setChoice] = useState<Choice>();
  const seen = useRef<Seen>(undefined);
  const [storedNews, setNews] = useState<News>();
  const isKept = storedChoice?.generation === generation && storedChoice.position.frame >= droppedFrames;
  const choice = isKept ? storedChoice : undefined;
  const position = choice?.position;
  const news = storedNews?.generation === generation ? storedNews : undefined;
  const frameCount = droppedFrames + frames.length;
  const isPlaying = choice?.mode === 'news' || choice?.mode === 'playing';
  const choose = (next: Position | undefined, mode: Choice['mode']) =>
    setChoice(next && { generation, position: next, mode });

  useLayoutEffect(() => {
    if (!isComplete) return;
    const before = seen.current?.generation === generation ? seen.current : undefined;
    seen.current = { generation, frameCount };
    const start = before && beatsToPlay(story, before.frameCount);
    const arrivedMs = performance.now();
    if (!start || (choice?.mode === 'news' && news && arrivedMs - news.arrivedMs < burstMs)) return;
    setNews({ generation, start, arrivedMs });
    const hasCommand = frames.slice(start.frame - droppedFrames).some(({ commandId }) => commandId !== undefined);
    if (choice && (choice.mode === 'held' || !hasCommand)) return;
    choose(matchMedia('(prefers-reduced-motion: reduce)').matches ? undefined : start, 'news');
  }, [generation, frameCount, isComplete]);

  const latest = useRef(story);
  latest.current = story;
  useEffect(() => {
    if (!choice || !isPlaying) return undefined;
    const timer = setTimeout(() => choose(neighbourOf(latest.current, choice.position, 1), choice.mode), beatMs);
    return () => clearTimeout(timer);
  }, [choice]);

  const replayStart = { frame: Math.max(droppedFrames, news?.start.frame ?? 0), beat: 0 };
  const end = endOfFrame(story, frames.length - 1);
  return {
    position,
    frameIndex: position ? position.frame - droppedFrames : frames.length - 1,
    isPast: choice !== undefined && choice.mode !== 'news',
    isPlaying,
    hasNews: news !== undefined,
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
