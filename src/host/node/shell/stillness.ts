import { activityOf, type ListedProcess, waitOf } from '../processList';
import { isTool } from './ownCommands';

/** Without a count of their runs, one list of processes can miss the moment between two commands. */
const quietPolls = 3;

/** The real time in ms, comparable between processes. */
export const systemMs = (): number => Number(process.hrtime.bigint()) / 1e6;

/** Finds out, in repeated looks, whether some processes have all stopped working. */
export class Stillness {
  /** No process has worked since this `systemMs`, as far as the last look shows. */
  sinceMs = Number.POSITIVE_INFINITY;
  /** The system counts the runs of these processes, so the next look may follow at once. */
  isExact = false;
  private ids: string | undefined;
  private runs = '';
  private doubtfulPolls = 0;

  /** Returns whether the processes have been still since an earlier look. */
  look(processes: readonly ListedProcess[]): boolean {
    const activities = processes.map(activityOf);
    const ids = processes.map(({ id }) => id).join();
    const runs = activities.map((each) => each.runs).join();
    const works = activities.some((each) => each.works) || processes.some(isHeldUp);
    const isNew = works || ids !== this.ids;
    const hasCounts = process.platform !== 'win32' && activities.every((each) => each.runs !== '');
    this.isExact = !works && hasCounts && (isNew || runs === this.runs);
    if (isNew) this.doubtfulPolls = 0;
    // A program that polls, such as a server, runs between any two looks. It is still if no look finds it at work.
    const isStill = !isNew && (this.isExact || ++this.doubtfulPolls > quietPolls);
    if (!isStill) this.sinceMs = systemMs();
    this.ids = works ? undefined : ids;
    this.runs = runs;
    return isStill;
  }

  /** The caller has worked, so what runs now may be its effect, and no poll. */
  doubtAgain(): void {
    this.doubtfulPolls = 0;
  }
}

/** These processes go on by themselves. One of our commands may block on the cluster's lock, for example. */
function isHeldUp(listed: ListedProcess): boolean {
  const wait = waitOf(listed);
  return wait === 'processor' || (wait === 'lock' && isTool(listed));
}
