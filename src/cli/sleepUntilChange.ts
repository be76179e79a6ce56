import { dirname } from 'node:path';
import type { WakeUp } from '../runtime/wakeUp';
import type { CliContext } from './context';

/** Longest time between two checks of a file, ms: without, and with, a report of its changes by the system. */
const lookMs = 70;
const toldMs = 500;
/** Shortest time between two checks, ms, even if a process writes all the time. */
const leastMs = 40;

/**
 * Sleeps until a cluster's file may have changed, or until `wakeUp` ends the sleep: half a second at most.
 * @param path of the cluster's file; undefined if there is none. Then the folder is not watched, because it may be
 * replaced
 * @param mostMs longest sleep, ms
 * @returns false if the user ends the command
 */
export async function sleepUntilChange(
  context: CliContext,
  wakeUp: WakeUp,
  path: string | undefined,
  mostMs = toldMs,
): Promise<boolean> {
  if (path === undefined) wakeUp.stop();
  const isTold = path !== undefined && wakeUp.listenTo(dirname(path));
  const woken = wakeUp.next();
  if ((await context.pause(leastMs)) !== 'slept') return false;
  const leftMs = Math.max(0, Math.min(isTold ? toldMs : lookMs, mostMs) - leastMs);
  return (await Promise.race([woken, context.pause(leftMs)])) !== 'interrupted';
}
