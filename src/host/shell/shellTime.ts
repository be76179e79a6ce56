import { DiskFullError } from '../files/fileErrors';
import type { ShellClock } from '../interfaces/shell';
import { changedInvocation, currentCommand, runWithInvocation } from '../process/commandState';
import { stopwatchMs, wallClock } from '../process/wallClock';
import type { Variables } from './variables';

/** A shell's folder and variables select the cluster, as they do for a tool. */
interface Place {
  readonly folder: string;
  readonly variables: Variables;
}

/** The time of one session and all its subshells. */
export class ShellTime {
  private readonly startMs = stopwatchMs();
  /** The time that has passed without a real wait. */
  private skippedMs = 0;
  /** The last counted clock of each cluster's file. */
  private readonly counted = new Map<string | undefined, ShellClock>();
  private cached: { readonly place: string; readonly clock: ShellClock } | undefined;

  /** @param isSimulated no wait takes real time, and only the shell's own tools change the cluster */
  constructor(
    private readonly readClock: () => ShellClock | undefined,
    readonly isSimulated: boolean,
  ) {}

  /** The cluster's clock if the shell uses it, and otherwise the computer's. */
  clock({ folder, variables }: Place): ShellClock {
    const place = `${folder}\0${variables.get('KAFKA_LAB_HOME')}`;
    if (this.cached?.place === place) return this.cached.clock;
    try {
      const clock = runWithInvocation(
        changedInvocation(currentCommand(), { folder, environment: variables.environment() }),
        this.readClock,
      );
      if (clock && this.isSimulated && !clock.isLive) this.cached = { place, clock };
      return clock ?? { nowMs: wallClock() };
    } catch (error) {
      if (!(error instanceof DiskFullError)) throw error;
      // The shell must go on, so that the user can make room.
      return { nowMs: wallClock(), failure: error.message };
    }
  }

  /** A tool may have moved the clock. */
  forgetClock(): void {
    this.cached = undefined;
  }

  /** The script's time, for timers. It follows the clock, but neither back nor to the time of another cluster. */
  scriptMs(place: Place): number {
    const now = this.clock(place);
    const before = this.counted.get(now.path);
    if (before && before.seed === now.seed) this.skippedMs += Math.max(0, now.nowMs - before.nowMs);
    this.counted.set(now.path, now);
    return this.skippedMs;
  }

  /** Lets the script's time pass although the clock stands still. */
  skip(ms: number): void {
    this.skippedMs += ms;
  }

  /** The time for `$SECONDS`. */
  elapsedMs(place: Place): number {
    return this.isSimulated || this.clock(place).advance ? this.scriptMs(place) : stopwatchMs() - this.startMs;
  }
}
