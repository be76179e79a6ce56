import { realTimeNote } from '../../../../base/text/realTimeNote';
import { awaited } from '../../../../base/waiting';
import { currentHost } from '../../../../host/host';
import type { Invocation } from '../../../../host/interfaces/processes';
import type { ToolContext } from '../../../../kafka/tools/tool';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { pollsToReact } from '../../../../storage/sessions/commandRecorder';
import { followForegroundScripts, isReplayed, recorderOf } from '../../../../storage/sessions/openSessions';
import { flushBeforeWait, pause } from '../commandStreams';
import type { CommandStreams } from '../context';

type ToolWaits = Pick<
  ToolContext,
  | 'pause'
  | 'pauseUntilNews'
  | 'beginScriptInput'
  | 'noteRealInterval'
  | 'workWhileOthersBlock'
  | 'hasChanged'
  | 'pauseInScript'
  | 'isDisturbedByScript'
  | 'replaysScriptPauses'
  | 'timeLimitMs'
  | 'beginPacing'
  | 'isClockManual'
  | 'isWaitPointless'
  | 'useRealTime'
  | 'canWaitInRealTime'
>;

/** Without `sleep`, it takes real time. */
type Pause = (ms: number, isWoken?: () => boolean, sleep?: Invocation['sleep']) => Promise<number | undefined>;

/** How one of Kafka's tools pauses between two rounds of its work. Its clients wait through `session.waits`. */
export function toolWaits(
  session: ClusterSession,
  clusterPath: string,
  streams: CommandStreams,
  pauseAfterHint: Pause,
): ToolWaits {
  const { isInner, timeLimit } = session.invocation;
  const isClockManual = session.clock().mode !== 'live';
  // Without a script, a command that runs inside another one has nothing to wait for.
  const withoutScript = isInner && (async () => undefined);
  const pauseBetweenRounds: Pause = (ms, isWoken, sleep) => pause(streams, ms, isWoken, sleep ?? withoutScript);
  const pauseAndRead: Pause = async (ms, isWoken, sleep) => {
    // Other processes may move the clock during the pause. They must know that this process's consumers are alive.
    session.runningMembers.storeOwnMembers();
    // For a long-running tool every pause is a wait, even with an interval of 0.
    const exitCode = await pauseAfterHint(session.waitsInRealTime ? Math.max(1, ms) : ms, isWoken, sleep);
    followForegroundScripts(clusterPath, streams);
    // Every read first runs the expired timers. This empty read runs the timers that expired during the pause.
    session.read(() => undefined);
    return exitCode;
  };
  let polls = 0;
  let hasNotedInterval = false;
  return {
    isClockManual,
    canWaitInRealTime: !isInner,
    timeLimitMs: timeLimit && session.waits.leftMs,
    beginPacing: (needsEvenRate) => {
      const isLive = !isInner && !isClockManual && session.waits.beginPauses();
      // In cluster time, a pending action needs an even rate too: its failure must find records on their way.
      session.isPaced = isLive || needsEvenRate || session.view.pendingActions().length > 0;
      if (!session.isPaced) return 'each-second';
      return isLive ? 'real-time' : 'cluster-time';
    },
    *isDisturbedByScript(withinMs) {
      return (
        ((yield* session.waits.hasOtherJobs(withinMs)) || isReplayed(session.invocation)) && session.waits.beginPauses()
      );
    },
    isWaitPointless: (ms) => session.waits.isWaitPointless(ms),
    useRealTime: () => session.waits.useRealTime(true),
    replaysScriptPauses: () => isReplayed(session.invocation) && session.waits.beginPauses(),
    pauseInScript: (ms, options) => session.waits.betweenRounds(ms, options, pauseBetweenRounds),
    pause: pauseAndRead,
    pauseUntilNews: (ms, isWoken, hasWork) => {
      const { turns } = session.waits;
      if (!turns) return pauseAndRead(ms, () => hasWork() || isWoken());
      const hasNews = session.waits.newsDetector();
      const hasReacted = ++polls % pollsToReact === 0;
      return pauseAndRead(ms, undefined, () =>
        hasReacted ? turns.waitForNews(() => hasWork() || hasNews()) : session.invocation.sleep(0),
      );
    },
    beginScriptInput: () => {
      const { waits } = session;
      const { turns } = waits;
      if (!(turns ? !streams.isTerminal(0) : isReplayed(session.invocation)) || !waits.beginPauses()) return undefined;
      // In a link, each pause lasts until the next stretch, which may bring input.
      const pauseFor = (wait: 'waitForWriters' | 'waitForNews', hasInput: () => boolean) =>
        pauseAndRead(1, hasInput, turns && (() => turns[wait](hasInput))).finally(hasInput);
      return {
        waitForWriters: (hasInput) => pauseFor('waitForWriters', hasInput),
        wait: (ms, hasInput) => {
          if (!Number.isFinite(ms)) return awaited(pauseFor('waitForNews', hasInput));
          const lengthMs = session.read(() => Math.min(ms, waits.untilTimerMs));
          return waits.betweenRounds(lengthMs, { endsAtChange: true, hasInput }, pauseBetweenRounds);
        },
      };
    },
    noteRealInterval: () => {
      if (hasNotedInterval || timeLimit || isInner || streams.isTerminal(1) || !session.waits.turns) return;
      hasNotedInterval = true;
      streams.output.printMessage(realTimeNote(streams.language, 'interval'));
    },
    workWhileOthersBlock: (work) => {
      // A command of a link works only in its stretches.
      if (isReplayed(session.invocation)) return undefined;
      return currentHost().processes.workWhileOthersBlock?.((blockedMs) => {
        work(blockedMs);
        session.runningMembers.storeOwnMembers();
        recorderOf(session.invocation)?.beginWait();
        flushBeforeWait(streams);
      });
    },
    hasChanged: () => session.changes.haveOthersChanged(),
  };
}
