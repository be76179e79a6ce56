import type { Waiting } from '../../base/waiting';
import type { CommandCause } from '../model/causes';
import type { ClockWaits } from '../model/clockWaits';
import type { ClusterView, Turn } from '../model/turn';

/** Access to the cluster's SQLite transactions and to its clock. Implemented by storage/sessions/clusterSession. */
export interface ClusterHost {
  /** The values that can be read without a transaction. `delays` are the slow links of `kafka-lab fault delay`. */
  readonly view: Pick<ClusterView, 'profile' | 'clusterId' | 'nowMs' | 'delays' | 'nodes' | 'meta'>;
  /** Reads in one transaction. Inside another transaction it uses that one. */
  read<T>(action: (view: ClusterView) => T): T;
  /** Runs a change in one transaction, which is rolled back after an exception. */
  change<T>(cause: CommandCause, action: (turn: Turn) => T): T;
  /**
   * Whether the command keeps running while other processes use the cluster. This decides how the command waits for a
   * delayed response. If true, it waits briefly in real time and polls again later. If false, the cluster's clock jumps
   * forward.
   */
  readonly waitsInRealTime: boolean;
  /** Whether the command writes at an even rate. */
  readonly isPaced: boolean;
  /** See `ClientClock`. */
  readonly ownMs: number;
  readonly waits: ClockWaits;
  /** Lets other processes work for at most `wallMs` of real time. Returns whether `done` became true. */
  waitForOtherProcesses(done: (view: ClusterView) => boolean, wallMs: number): boolean;
  /** Tracks which consumer group members run in this process. Their heartbeats continue while the clock moves. */
  readonly runningMembers: {
    trackMember(memberId: string, isInThisProcess: boolean): void;
    /** Whether the member runs in this process or in another one. */
    has(memberId: string): boolean;
  };
  /** Runs an action whose changes undo reverts together with the previous command, like those of timers. */
  asRoutine<T>(action: () => Waiting<T>): Waiting<T>;
}
