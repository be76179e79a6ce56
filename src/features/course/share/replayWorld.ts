import type { Message } from '../../../base/text/phrase';
import type { Invocation } from '../../../host/interfaces/processes';
import { innerInvocation, runWithInvocation } from '../../../host/process/commandState';
import { newWorkBudget, type ReplayBudget } from '../../../host/process/replayBudget';
import { clusterFileIn } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { useReplayControl, withSession } from '../../../storage/sessions/openSessions';
import type { RecordedJobs } from '../../../storage/sessions/replayControl';
import type { PaceMark, Stretch } from '../../../storage/sessions/stretches';
import type { CliContext } from '../../common/command/context';
import { linkLimits } from './link';

/** What the commands of a link share: the folder of their cluster, its live clock, and the limits of their work. */
export class ReplayWorld {
  private liveMs = 0;
  private work = 0;
  private readonly budget: ReplayBudget;

  constructor(
    private readonly context: Pick<CliContext, 'invocation' | 'streams' | 'wallClock'>,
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
    own: Partial<Pick<Invocation, 'readFile' | 'sleep'>> = {},
    { from = '', deadline }: Stretch = {},
    marks: ReadonlySet<PaceMark> = new Set(),
    onTransaction: () => void = () => undefined,
    otherJobs?: RecordedJobs,
  ): Invocation {
    const { folder, budget: workBudget } = this;
    const { identity } = this.context.invocation;
    const place = { folder, environment: { KAFKA_LAB_HOME: folder, KAFKA_LAB_FROM: from }, ownsProcess: false };
    const state: Invocation = {
      ...place,
      identity,
      workBudget,
      timeLimit: deadline && { deadline },
      sleep: innerInvocation(place).sleep,
      ...own,
    };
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
    const owner = { invocation: this.newState(), output: this.context.streams.output };
    return runWithInvocation(owner.invocation, () => withSession(clusterFileIn(this.folder), owner, action));
  }
}
