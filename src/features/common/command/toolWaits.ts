import { currentHost } from '../../../host/host';
import type { Streams } from '../../../host/terminal/streams';
import type { ToolContext } from '../../../kafka/tools/tool';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { currentRecorder, followForegroundScripts, isReplayed } from '../../../storage/sessions/openSessions';
import { flushBeforeWait } from './commandStreams';

type ToolWaits = Pick<ToolContext, 'pause' | 'workWhileOthersBlock' | 'hasChanged'>;

/** How one of Kafka's tools waits in real time, while other commands use its cluster. */
export function toolWaits(
  session: ClusterSession,
  clusterPath: string,
  streams: Streams,
  pause: ToolContext['pause'],
): ToolWaits {
  return {
    pause: async (ms, isWoken) => {
      // Other processes may move the clock during the pause. They must know that this process's consumers are alive.
      session.runningMembers.storeOwnMembers();
      // For a long-running tool every pause is a wait, even with an interval of 0.
      const exitCode = await pause(session.waitsInRealTime ? Math.max(1, ms) : ms, isWoken);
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
