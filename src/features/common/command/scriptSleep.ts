import { currentHost } from '../../../host/host';
import type { BashScript, ScriptWaits } from '../../../host/interfaces/processes';
import { currentCommand } from '../../../host/process/commandState';
import type { Streams } from '../../../host/terminal/streams';
import type { ScriptSleep } from '../../../kafka/tools/tool';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { openSessions } from '../../../storage/sessions/openSessions';
import { pause } from './commandStreams';
import { shellClocks } from './shellClock';

/** The script in a real bash that has started the current command. */
export function bashScriptAround(): BashScript | undefined {
  const { environment, isInner } = currentCommand();
  return isInner ? undefined : currentHost().processes.scriptOnPath?.(environment.PATH ?? '');
}

/** The waits of the current tool's script, if another part of it waits for a time. */
export async function scriptWithSleepers({ output }: Streams): Promise<ScriptWaits | undefined> {
  const inBash = () => {
    const script = bashScriptAround();
    const clock = script && shellClocks.user(output);
    return clock && script.newSleeper(() => openSessions().at(-1)?.currentTimeMs ?? clock.nowMs);
  };
  const waits = currentCommand().script ?? inBash();
  return (await waits?.hasOtherSleepers()) ? waits : undefined;
}

/**
 * Only the cluster's state decides whether this sleep moves the clock, so a link repeats that.
 * @param waits undefined in a link
 */
export function scriptSleep(session: ClusterSession, streams: Streams, waits: ScriptWaits | undefined): ScriptSleep {
  return async (ms, { endsAtChange }) => {
    const { view } = session;
    const [untilMs, lastOffset] = session.read(() => [view.nowMs + ms, view.past.lastOffset()] as const);
    const isWoken = () => endsAtChange && view.past.lastOffset() !== lastOffset;
    session.runningMembers.storeOwnMembers();
    const exitCode = await pause(streams, Math.max(1, ms), isWoken, waits?.sleep);
    const restMs = session.read(() => (isWoken() ? 0 : Math.min(ms, untilMs - view.nowMs)));
    if (exitCode === undefined && restMs > 0) session.advance(restMs);
    return exitCode;
  };
}
