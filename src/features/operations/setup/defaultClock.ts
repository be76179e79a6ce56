import { bashScriptAround, currentCommand } from '../../../host/process/commandState';
import type { ClockMode } from '../../../storage/sessions/clock';
import { currentActivity } from '../../common/activity/current';
import { isAtPrompt } from '../../common/command/hints/shellOffer';

/** The clock of an `init` without --clock. Time is real, unless kafka-lab runs the script. */
export function defaultClock(): ClockMode {
  const { isInner, caller, script } = currentCommand();
  if (isInner || !caller || currentActivity().clusterId !== undefined) return 'script';
  const hasOurSleep = script !== undefined || bashScriptAround() !== undefined;
  // Our prompt has that `sleep` too, but what a person types there is no script.
  return hasOurSleep && !(isAtPrompt() && caller() === 'person') ? 'script' : 'live';
}
