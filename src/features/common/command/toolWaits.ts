import { currentHost } from '../../../host/host';
import { currentCommand } from '../../../host/process/commandState';
import type { Streams } from '../../../host/terminal/streams';
import type { ToolContext } from '../../../kafka/tools/tool';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { currentRecorder, followForegroundScripts, isReplayed } from '../../../storage/sessions/openSessions';
import { flushBeforeWait, pause } from './commandStreams';

type ToolWaits = Pick<
  ToolContext,
  | 'pause'
  | 'workWhileOthersBlock'
  | 'hasChanged'
  | 'pauseInScript'
  | 'isDisturbedByScript'
  | 'replaysScriptPauses'
  | 'timeLimitMs'
  | 'beginPacing'
  | 'isClockManual'
  | 'canWaitInRealTime'
>;

/** How one of Kafka's tools pauses between two rounds of its work. Its clients wait through `session.waits`. */
export function toolWaits(
  session: ClusterSession,
  clusterPath: string,
  streams: Streams,
  pauseInRealTime: ToolContext['pause'],
): ToolWaits {
  const { isInner, timeLimit } = currentCommand();
  const isClockManual = session.clock().mode !== 'live';
  // Without a script, a command that runs inside another one has nothing to wait for.
  const withoutScript = isInner && (async () => undefined);
  return {
    isClockManual,
    canWaitInRealTime: !isInner,
    timeLimitMs: timeLimit && session.waits.leftMs,
    beginPacing: (needsEvenRate) => {
      const isLive = !isInner && !isClockManual && session.waits.beginPauses();
      // In cluster time, a pending action needs an even rate too: its failure must find records on their way.
      session.isPaced = isLive || needsEvenRate || session.view.scheduledActions().some(({ problem }) => !problem);
      if (!session.isPaced) return 'each-second';
      return isLive ? 'real-time' : 'cluster-time';
    },
    *isDisturbedByScript(withinMs) {
      return ((yield* session.waits.hasOtherJobs(withinMs)) || isReplayed()) && session.waits.beginPauses();
    },
    replaysScriptPauses: () => isReplayed() && session.waits.beginPauses(),
    pauseInScript: (ms, options) =>
      session.waits.betweenRounds(ms, options, (restMs, isWoken, sleep) =>
        pause(streams, restMs, isWoken, sleep ?? withoutScript),
      ),
    pause: async (ms, isWoken) => {
      // Other processes may move the clock during the pause. They must know that this process's consumers are alive.
      session.runningMembers.storeOwnMembers();
      // For a long-running tool every pause is a wait, even with an interval of 0.
      const exitCode = await pauseInRealTime(session.waitsInRealTime ? Math.max(1, ms) : ms, isWoken);
      followForegroundScripts(clusterPath, streams.output);
      // Every read first runs the expired timers. This empty read runs the timers that expired during the pause.
      session.read(() => undefined);
      return exitCode;
    },
    workWhileOthersBlock: (work) => {
      // A command of a link works only in its stretches.
      if (isReplayed()) return undefined;
      return currentHost().processes.workWhileOthersBlock?.((blockedMs) => {
        work(blockedMs);
        session.runningMembers.storeOwnMembers();
        currentRecorder()?.beginWait();
        flushBeforeWait(streams);
      });
    },
    hasChanged: () => session.changes.haveOthersChanged(),
  };
}
