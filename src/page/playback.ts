import { useCallback, useEffect, useState } from 'preact/hooks';

/** How long each moment is shown while the story plays, ms. */
const momentMs = 900;

/** The moment of the story that is shown, and functions to change it. */
export interface Playback {
  /** Index of the moment, or undefined for the present. */
  readonly at: number | undefined;
  readonly go: (at: number | undefined) => void;
  readonly isPlaying: boolean;
  /** Plays the story from here, or stops. At the end of the story it plays from the beginning. */
  readonly play: () => void;
}

/** Moves through the story: by dragging, with keys (arrows, Home, End, space), and automatically while it plays. */
export function usePlayback(count: number): Playback {
  const [at, setAt] = useState<number>();
  const [isPlaying, setPlaying] = useState(false);
  const last = count - 1;
  const go = useCallback(
    (to: number | undefined) => {
      setPlaying(false);
      setAt(to === undefined || to >= last ? undefined : Math.max(0, to));
    },
    [last],
  );
  const play = useCallback(() => {
    if (!isPlaying && at === undefined) setAt(0);
    setPlaying(!isPlaying && last > 0);
  }, [isPlaying, at, last]);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => {
      const next = (at ?? last) + 1;
      if (next >= last) setPlaying(false);
      setAt(next >= last ? undefined : next);
    }, momentMs);
    return () => clearTimeout(timer);
  }, [isPlaying, at, last]);
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      const isOnButton = event.target instanceof HTMLButtonElement;
      const current = at ?? last;
      if (event.key === 'ArrowLeft') go(current - 1);
      else if (event.key === 'ArrowRight') go(current + 1);
      else if (event.key === 'Home') go(0);
      else if (event.key === 'End') go(undefined);
      else if (event.key === ' ' && !isOnButton) play();
      else return;
      event.preventDefault();
    };
    document.addEventListener('keydown', press);
    return () => document.removeEventListener('keydown', press);
  }, [at, last, go, play]);
  return { at, go, isPlaying, play };
}
