import { untilDeadline } from '../../../base/deadline';
import { realTimeNote } from '../../../base/text/realTimeNote';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import type { BashScript, BashTimeout, ScriptWaits } from '../../../host/interfaces/processes';
import { currentCommand } from '../../../host/process/commandState';
import { timeoutsVariable } from '../../../host/process/scriptClock';
import type { Streams } from '../../../host/terminal/streams';
import type { ScriptSleep, ToolContext } from '../../../kafka/tools/tool';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { isReplayed, openSessions } from '../../../storage/sessions/openSessions';
import { pause } from './commandStreams';
import { shellClocks } from './shellClock';

/** The script in a real bash that has started the current command. */
export function bashScriptAround(): BashScript | undefined {
  const { environment, isInner } = currentCommand();
  return isInner ? undefined : currentHost().processes.scriptOnPath?.(environment.PATH ?? '');
}

/** The `timeout` of a real bash that ends the current command first. */
export function bashTimeoutAround(): BashTimeout | undefined {
  const { environment } = currentCommand();
  if (!environment[timeoutsVariable]) return undefined;
  // The command itself reports a missing folder.
  return unlessFailed(() => bashScriptAround()?.timeoutAround(environment, currentPaths.path));
}

/** The waits of the current tool's script, if its `sleep` takes no real time. */
export function waitsOfScript(streams: Streams): ScriptWaits | undefined {
  const inBash = () => {
    const script = bashScriptAround();
    const clock = script && shellClocks.user(streams.output);
    const note = () => streams.output.printMessage(realTimeNote(streams.language));
    return clock && script.newSleeper(() => openSessions().at(-1)?.currentTimeMs ?? clock.nowMs, note);
  };
  return currentCommand().script ?? inBash();
}

/**
 * How a tool waits in the time of its script.
 * @param waits undefined in a link and in a drill
 * @param aloneMs no other part of the script wakes in this time
 */
export function waitsInScript(
  session: ClusterSession,
  streams: Streams,
  waits: ScriptWaits | undefined,
  aloneMs: number,
): Pick<ToolContext, 'joinScript' | 'timeLimit'> {
  const { timeLimit, isInner } = currentCommand();
  const { view } = session;
  const leftMs = () => (timeLimit?.deadline.atMs ?? Number.POSITIVE_INFINITY) - view.nowMs;
  const waitForTurn = waits?.sleep ?? (isInner ? async () => undefined : undefined);
  // Only the cluster's state decides whether this sleep moves the clock, so a link repeats that.
  const sleep: ScriptSleep = async (ms, { endsAtChange }) => {
    const [untilMs, lastOffset] = session.read(() => [view.nowMs + ms, view.past.lastOffset()] as const);
    const isWoken = () => endsAtChange && view.past.lastOffset() !== lastOffset;
    session.runningMembers.storeOwnMembers();
    const exitCode = await pause(streams, Math.max(1, Math.min(ms, leftMs())), isWoken, waitForTurn);
    const restMs = session.read(() => (isWoken() ? 0 : Math.min(ms, untilMs - view.nowMs)));
    // Another command may have moved the clock to the deadline.
    if (leftMs() <= 0) return untilDeadline(() => void session.advance(ms));
    return exitCode ?? (restMs > 0 ? untilDeadline(() => void session.advance(restMs)) : undefined);
  };
  return {
    timeLimit: timeLimit && { lengthMs: leftMs(), sleep },
    joinScript: (longestMs) => {
      if ((aloneMs < longestMs || isReplayed()) && session.beginPauses()) return sleep;
      waits?.end?.();
      return undefined;
    },
  };
}
