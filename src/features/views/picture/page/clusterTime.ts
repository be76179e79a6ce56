import { useEffect, useState } from 'preact/hooks';
import type { Scene } from '../scene';

const tickMs = 250;

/** The time of a scene, ms. If `isRunning`, it advances between two updates, as a live clock does. */
export function useClusterTime(scene: Scene, isRunning: boolean): number {
  const [elapsedMs, setElapsedMs] = useState(0);
  useEffect(() => {
    setElapsedMs(0);
    if (!isRunning) return undefined;
    const since = performance.now();
    const timer = setInterval(() => setElapsedMs(performance.now() - since), tickMs);
    return () => clearInterval(timer);
  }, [scene, isRunning]);
  return scene.nowMs + elapsedMs;
}
