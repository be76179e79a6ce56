import { durationPhrase } from '../../../base/text/durations';
import type { Message } from '../../../base/text/phrase';
import type { ClockState } from '../../../storage/sessions/clock';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';

/** `date` prints whole seconds. */
const minDistanceMs = 1000;

/** Says how far a live clock is from the computer's. A jump of the clock stays, because time never goes back. */
export function clockDistanceHint({ mode, nowMs, wallMs }: ClockState): Message | undefined {
  const distanceMs = Math.abs(nowMs - wallMs);
  if (mode !== 'live' || distanceMs < minDistanceMs) return undefined;
  return [
    nowMs > wallMs
      ? "The cluster's clock is {0} ahead of this computer's, and so are the timestamps of new records."
      : "The cluster's clock is {0} behind this computer's, and so are the timestamps of new records.",
    durationPhrase(Math.round(distanceMs / 1000) * 1000),
  ];
}

/** A shorter jump ends no session of a broker or a consumer. */
const minJumpMs = 9000;

/** Says how far a command has moved a live clock, because the other terminals see the effects. */
export function clockJumpHint(session: ClusterSession): Message | undefined {
  if (session.jumpedMs < minJumpMs || session.clock().mode !== 'live') return undefined;
  const duration = durationPhrase(Math.round(session.jumpedMs / 1000) * 1000);
  return ["Instead of waiting, this command has moved the cluster's clock ahead by {0}.", duration];
}
