import type { Message } from '../../../base/text/phrase';
import type { CommandState } from '../../../host/interfaces/processes';
import { currentCommand, innerCommandState, runWithState } from '../../../host/process/commandState';
import { newWorkBudget, type ReplayBudget } from '../../../host/process/replayBudget';
import { clusterFileIn } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { useReplayControl } from '../../../storage/sessions/openSessions';
import type { RecordedJobs } from '../../../storage/sessions/replayControl';
import type { PaceMark, Stretch } from '../../../storage/sessions/stretches';
import type { CliContext } from '../../common/command/context';
import { linkLimits } from './link';

/** What the commands of a link share: the folder of their cluster, its live clock, and the limits of their work. */
export class ReplayWorld {
  private liveMs = 0;
  private work = 0;
  private readonly budget: ReplayBudget;
  private readonly identity = currentCommand().identity;

  constructor(
    private readonly context: Pick<CliContext, 'withCluster' | 'wallClock'>,
    readonly folder: string,
  ) {
    this.budget = newWorkBudget(context.wallClock);
  }

  get exceededLimit(): Message | undefined {
    return this.budget.exceededLimit;
  }

  moveLiveClockTo(nowMs: number): void {
    this.liveMs = Math.max(this.liveMs, nowMs);
  }

  /** @throws LimitReached, from then on at each call */
  spend(units: number): void {
    this.work += units;
    if (this.work > linkLimits.work)
      this.budget.exceededLimit ??= ['its commands need more than {0} units of work', linkLimits.work];
    this.budget.spend(units);
  }

  /** The state of a command that sees nothing of the user's folder, environment and terminal. */
  newState(
    own: Partial<Pick<CommandState, 'readFile' | 'sleep'>> = {},
    { from = '', deadline }: Stretch = {},
    marks: ReadonlySet<PaceMark> = new Set(),
    onTransaction: () => void = () => undefined,
    otherJobs?: RecordedJobs,
  ): CommandState {
    const { folder, identity, budget: workBudget } = this;
    const place = { folder, environment: { KAFKA_LAB_HOME: folder, KAFKA_LAB_FROM: from }, ownsProcess: false };
    const state: CommandState = { ...place, identity, workBudget, sleep: innerCommandState(place).sleep, ...own };
    state.timeLimit = deadline && { deadline };
    useReplayControl(state, {
      hasMark: (mark) => marks.has(mark),
      otherJobs,
      beginTransaction: () => {
        onTransaction();
        this.spend(1);
      },
      presentMs: ({ mode, nowMs }) => (mode === 'live' ? Math.max(nowMs, this.liveMs) : nowMs),
      spend: (units) => this.spend(units),
    });
    return state;
  }

  /** Uses the cluster between two commands. */
  withSession<T>(action: (session: ClusterSession) => T): T {
    return runWithState(this.newState(), () => this.context.withCluster(clusterFileIn(this.folder), action));
  }
}
