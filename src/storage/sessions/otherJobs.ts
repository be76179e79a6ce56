import { awaited, optionalWait, type Waiting } from '../../base/waiting';
import type { ScriptWaits } from '../../host/interfaces/processes';
import type { ClusterStore } from '../../sim/model/store';
import type { CommandRecorder } from './commandRecorder';
import type { RecordedJobs } from './replayControl';
import type { RunningMembers } from './runningMembers';
import { stretchesMetaName } from './stretches';

/** The part of `ClusterSession` that a command needs to give way. */
export interface SharedCluster {
  readonly store: ClusterStore;
  readonly runningMembers: RunningMembers;
  readonly currentTimeMs: number;
  finishSlice(): void;
}

/** How far other jobs may move the clock before a waiting command looks again. */
export interface Sleep {
  readonly ms: number;
  readonly isWoken?: () => boolean;
}

/** The time until the first of the other jobs wakes, or the exit code after a signal. */
type AfterOthers = { readonly wakingMs: number } | { readonly signal: number };

/** The jobs that work during the waits of a command. */
export interface OtherJobs {
  /** Lets them work until all of them wait. The first call of each wait has no `sleep`. */
  giveWay(sleep?: Sleep): Waiting<AfterOthers>;
}

const forever = Number.POSITIVE_INFINITY;

/** The jobs of a running script. The recorder learns at which times they have worked. */
export class LiveJobs implements OtherJobs {
  private knownWaitIds = '';

  constructor(
    private readonly cluster: SharedCluster,
    private readonly script: ScriptWaits,
    private readonly waitState: { readonly isSignalled: boolean },
    private readonly recorder: CommandRecorder | undefined,
    private readonly flush: (() => void) | undefined,
  ) {}

  *giveWay(sleep?: Sleep): Waiting<AfterOthers> {
    const { cluster, script } = this;
    if (script.isAlone?.()) return { wakingMs: forever };
    cluster.finishSlice();
    // Other commands may move the clock. They must know that this command's consumers are alive.
    cluster.runningMembers.storeOwnMembers();
    // The reader of a pipe must get the output at the time at which it was printed.
    if (sleep || script.turns) this.flush?.();
    const [atMs, before] = [cluster.currentTimeMs, this.workOfCommands];
    const { isSignalled } = this.waitState;
    const signal = sleep && (yield* optionalWait(() => script.sleep(sleep.ms, sleep.isWoken, isSignalled)));
    const others = signal ? undefined : yield* optionalWait(() => script.letOthersWork(isSignalled));
    const { wakingMs = forever, ids = '' } = others ?? {};
    // A job that has changed nothing may still have read the time, and act on that later.
    const haveOthersRun = !!sleep || ids !== this.knownWaitIds || this.workOfCommands !== before;
    this.knownWaitIds = ids;
    if (haveOthersRun) this.recorder?.noteGivingWay(cluster.store, atMs);
    return signal === undefined ? { wakingMs: Math.max(0, wakingMs) } : { signal };
  }

  /** It differs after any command that a link must repeat. */
  private get workOfCommands(): string {
    const { view } = this.cluster.store;
    return `${view.meta(stretchesMetaName)} ${view.meta('nowMs')}`;
  }
}

/** The other commands of a link. They work at the recorded times. */
export class ReplayedJobs implements OtherJobs {
  constructor(
    private readonly cluster: SharedCluster,
    private readonly recorded: RecordedJobs,
    private readonly recorder: CommandRecorder | undefined,
  ) {}

  *giveWay(sleep?: Sleep): Waiting<AfterOthers> {
    const { cluster, recorded } = this;
    if (!sleep) recorded.countClockWait();
    while (recorded.wakingMs <= cluster.currentTimeMs) {
      cluster.runningMembers.storeOwnMembers();
      this.recorder?.noteGivingWay(cluster.store, cluster.currentTimeMs);
      const signal = yield* awaited(recorded.letWork());
      if (signal !== undefined) return { signal };
    }
    return { wakingMs: recorded.wakingMs - cluster.currentTimeMs };
  }
}
