import type { WakeUp } from '../../../host/files/wakeUp';
import { dirname } from '../../../host/paths';
import type { CliContext } from './context';

/** Longest time between two checks of the file, if the operating system does not report file changes. */
const pollMs = 70;
/** Longest time between two checks of the file, if the operating system reports file changes. */
const watchedPollMs = 500;
/** Shortest time between two checks, ms, even if a process writes all the time. */
const minSleepMs = 40;

/**
 * Sleeps until a cluster's file may have changed, until `wakeUp` ends the sleep, or until the next check is due.
 * @param wakeUp watches the file's folder. Other code can trigger it too, for example after a key press
 * @param path the cluster's file, or undefined if there is none. Without a file the folder is not watched, because
 * another command may replace the folder
 * @returns false if the user ends the command
 */
export async function sleepUntilChange(
  context: Pick<CliContext, 'pause'>,
  wakeUp: WakeUp,
  path: string | undefined,
  maxSleepMs = watchedPollMs,
): Promise<boolean> {
  if (path === undefined) wakeUp.stop();
  const isWatched = path !== undefined && wakeUp.tryToWatch(dirname(path));
  let isWoken = false;
  wakeUp.next().then(() => (isWoken = true));
  if ((await context.pause(minSleepMs)) === 'interrupted') return false;
  const leftMs = Math.max(0, Math.min(isWatched ? watchedPollMs : pollMs, maxSleepMs) - minSleepMs);
  return isWoken || (await context.pause(leftMs, () => isWoken)) !== 'interrupted';
}
