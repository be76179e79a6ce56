import { useEffect, useReducer, useRef } from 'preact/hooks';
import type { PictureProgress } from '../../features/views/picture/page/clusterPicture';
import { engine } from '../page/engineClient';
import { Observable } from '../page/observable';

/** How far the picture has played. Undefined while the user cannot see it. */
export const pictureProgress = new Observable<PictureProgress | undefined>(undefined);

/** A visible picture cannot play a command while it still reads the cluster's past. */
export const isPictureLoading = new Observable(false);

/** Longer than any replay. A picture without a cluster reports nothing. */
const maxWaitMs = 12_000;

function waitUntil<T>(observable: Observable<T>, isReached: (value: T) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      unsubscribe();
      clearTimeout(timer);
      resolve();
    };
    const unsubscribe = observable.subscribe((value) => isReached(value) && end());
    const timer = setTimeout(end, maxWaitMs);
    if (isReached(observable.value)) end();
  });
}

/** Waits until the picture can play a command. */
export function waitForLoadedPicture(): Promise<void> {
  return waitUntil(isPictureLoading, (isLoading) => !isLoading);
}

async function waitForReplay(): Promise<void> {
  const lastCommandMs = await engine().picture.commandSeenMs();
  await waitUntil(
    pictureProgress,
    (progress) => !progress || (progress.stage === 'present' && progress.commandSeenMs >= lastCommandMs),
  );
}

/**
 * Returns the value. But if it tells a result that the picture has not shown yet, it returns the earlier value until
 * the picture has caught up.
 */
export function useAfterPicture<T>(value: T, tellsResult: (shown: T, next: T) => boolean): T {
  const shown = useRef(value);
  const [, render] = useReducer<number, void>((count) => count + 1, 0);
  if (!tellsResult(shown.current, value)) shown.current = value;
  useEffect(() => {
    if (shown.current === value) return undefined;
    let isWanted = true;
    void waitForReplay().then(() => {
      if (!isWanted) return;
      shown.current = value;
      render();
    });
    return () => {
      isWanted = false;
    };
  }, [value]);
  return shown.current;
}
