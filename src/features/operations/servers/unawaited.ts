import { bashScriptAround } from '../../../host/process/commandState';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { recorderOf, replayOf } from '../../../storage/sessions/openSessions';
import { currentActivity } from '../../common/activity/current';

/**
 * Whether a start or stop script returns before its node has joined or stopped, as Kafka's does. That needs a calling
 * script whose waits can move the clock. Otherwise the command itself moves the clock, so that the next one works.
 */
export function returnsAtOnce(session: ClusterSession): boolean {
  const result = replayOf(session.invocation)?.hasMark('unawaited') ?? isInWaitingScript(session);
  if (result) recorderOf(session.invocation)?.noteUnawaited();
  return result;
}

function isInWaitingScript(session: ClusterSession): boolean {
  const { caller, script } = session.invocation;
  if (caller?.() !== 'script' || currentActivity().clusterId !== undefined) return false;
  return session.clock().mode === 'live' || script !== undefined || bashScriptAround(session.invocation) !== undefined;
}
