import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { Story } from './story';

const frameDurationMs = 900;

/** The frame of the cluster's history that is shown, and functions to change it. */
export interface Playback {
  /** The index of the shown frame in `Story.frames`. */
  readonly frameIndex: number;
  /** If false, the picture shows the present, and follows new frames. */
  readonly isPast: boolean;
  /** Shows a frame. Undefined, or the last frame, means the present. */
  readonly seek: (frameIndex: number | undefined) => void;
  readonly isPlaying: boolean;
  /** Starts or stops the playback. If the present is shown, the playback starts at the first frame. */
  readonly togglePlay: () => void;
}

interface Choice {
  /** The choice is for the story with this `Story.generation` only. */
  readonly generation: number;
  readonly frameIndex: number;
  readonly isPlaying: boolean;
}

/** Selects the shown frame. If the story begins again, as after an undo, the picture returns to the present. */
export function usePlayback({ frames, generation }: Story): Playback {
  const [choice, setChoice] = useState<Choice>();
  const last = frames.length - 1;
  const isPast = choice?.generation === generation && choice.frameIndex < last;
  const frameIndex = isPast ? choice.frameIndex : last;
  const isPlaying = isPast && choice.isPlaying;
  const choose = (index: number, playing: boolean) =>
    setChoice(
      Math.max(0, index) < last ? { generation, frameIndex: Math.max(0, index), isPlaying: playing } : undefined,
    );
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => choose(frameIndex + 1, true), frameDurationMs);
    return () => clearTimeout(timer);
  }, [isPlaying, frameIndex, last]);
  return {
    frameIndex,
    isPast,
    isPlaying,
    seek: (index = last) => choose(index, false),
    togglePlay: () => choose(isPast ? frameIndex : 0, !isPlaying),
  };
}

/** Lets the arrows, Home, End and space control the playback, unless the focused element uses the key. */
export function usePlaybackKeys({ frameIndex, seek, togglePlay }: Playback, isEnabled: boolean): void {
  useLayoutEffect(() => {
    if (!isEnabled) return undefined;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      const isOnButton = event.target instanceof HTMLButtonElement;
      if (event.key === 'ArrowLeft') seek(frameIndex - 1);
      else if (event.key === 'ArrowRight') seek(frameIndex + 1);
      else if (event.key === 'Home') seek(0);
      else if (event.key === 'End') seek(undefined);
      else if (event.key === ' ' && !isOnButton) togglePlay();
      else return;
      event.preventDefault();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  });
}
