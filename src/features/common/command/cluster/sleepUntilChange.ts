import type { WakeUp } from '../../../../host/files/wakeUp';
import { dirname } from '../../../../host/paths';
import type { CliContext } from '../context';

/** Longest time between two checks of the file, if the operating system does not report file changes. */
const pollMs = 70;
/** Longest time between two checks of the file, if the operating system reports file changes. */
const watchedPollMs = 500;
/** Shortest time between two checks, ms, even if a process writes all the time. */
const minSleepMs = 40;

/**
 * Sleeps until a cluster's file may have changed, until `wakeUp` ends the sleep, or until the next check is due.
 * @param wakeUp watches the file's folder. Other code can trigger it too, for example after a key press
 * @param path the cluster's file, or undefined if there is none
 * @returns false if the user ends the command
 */
export function sleepUntilChange(
  context: Pick<CliContext, 'pause'>,
  wakeUp: WakeUp,
  path: string | undefined,
): Promise<boolean> {
  watchCluster(wakeUp, path);
  return sleepUntilWoken(context, wakeUp);
}

/** Watches the folder of a cluster's file. Without a file it stops, because another command may replace the folder. */
export function watchCluster(wakeUp: WakeUp, path: string | undefined): void {
  if (path === undefined) wakeUp.stop();
  else wakeUp.tryToWatch(dirname(path));
}

/** Like `sleepUntilChange`, for a caller that has called `watchCluster` itself. It uses no file. */
export async function sleepUntilWoken(
  context: Pick<CliContext, 'pause'>,
  wakeUp: WakeUp,
  maxSleepMs = watchedPollMs,
): Promise<boolean> {
  let isWoken = false;
  wakeUp.next().then(() => (isWoken = true));
  if ((await context.pause(minSleepMs)) === 'interrupted') return false;
  const leftMs = Math.max(0, Math.min(wakeUp.isWatching ? watchedPollMs : pollMs, maxSleepMs) - minSleepMs);
  return isWoken || (await context.pause(leftMs, () => isWoken)) !== 'interrupted';
}
