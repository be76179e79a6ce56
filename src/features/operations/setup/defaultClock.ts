import type { Invocation } from '../../../host/interfaces/processes';
import { bashScriptAround } from '../../../host/process/commandState';
import type { ClockMode } from '../../../storage/sessions/clock';
import { currentActivity } from '../../common/activity/current';
import { isAtPrompt } from '../../common/command/hints/shellOffer';

/** The clock of an `init` without --clock. Time is real, unless kafka-lab runs the script. */
export function defaultClock(invocation: Invocation): ClockMode {
  const { isInner, caller, script } = invocation;
  if (isInner || !caller || currentActivity().clusterId !== undefined) return 'script';
  const hasOurSleep = script !== undefined || bashScriptAround(invocation) !== undefined;
  // Our prompt has that `sleep` too, but what a person types there is no script.
  return hasOurSleep && !(isAtPrompt() && caller() === 'person') ? 'script' : 'live';
}
