import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { unlessFailed } from '../../../base/unlessFailed';
import { isWorking } from '../processList';
import { earlierJobs, type ScriptOwner } from './scriptProcesses';
import { minPatienceMs, pollMs, quietPolls, type Sleeper } from './sleeper';

/**
 * See `BashScript`. A job that has waited once gets a file in the folder, so that it delays no later command.
 * @param sleeper its time is always 0, so it holds the clock, and other processes know that it does not sleep
 */
export async function waitForStartingJobs(
  folder: string,
  owner: ScriptOwner,
  sleeper: Sleeper,
  hasScriptClock: () => boolean,
): Promise<void> {
  const fileOf = (id: number) => join(folder, `started-${id}`);
  const startingJobs = () => earlierJobs(owner).filter(([first]) => !existsSync(fileOf(first!.id)));
  let jobs = startingJobs();
  if (jobs.length === 0 || !hasScriptClock()) return;
  sleeper.holdAt(0);
  const endMs = performance.now() + minPatienceMs;
  for (let quiet = 0, lastIds = ''; jobs.length > 0 && quiet < quietPolls && performance.now() < endMs; ) {
    await delay(pollMs);
    const sleeps = sleeper.otherSleeps();
    jobs = startingJobs();
    const works = jobs.flat().some((each) => {
      const sleep = sleeps.find(({ id }) => id === each.id);
      return sleep ? sleep.untilMs === 0 : isWorking(each);
    });
    const ids = jobs.flatMap((job) => job.map(({ id }) => id)).join();
    quiet = !works && ids === lastIds ? quiet + 1 : 0;
    lastIds = ids;
  }
  for (const [first] of jobs) unlessFailed(() => writeFileSync(fileOf(first!.id), ''));
  sleeper.end();
}
