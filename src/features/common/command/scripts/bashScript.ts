import { unlessFailed } from '../../../../base/unlessFailed';
import type { BashTimeout, Invocation } from '../../../../host/interfaces/processes';
import { bashScriptAround } from '../../../../host/process/commandState';
import { timeoutsVariable } from '../../../../host/process/scriptClock';
import { currentPaths } from '../../../../storage/locations/clusterPaths';

/** The `timeout` of a real bash that ends this command first. */
export function bashTimeoutAround(invocation: Invocation): BashTimeout | undefined {
  const { environment } = invocation;
  if (!environment[timeoutsVariable]) return undefined;
  // The command itself reports a missing folder.
  return unlessFailed(() => bashScriptAround(invocation)?.timeoutAround(environment, currentPaths.path));
}
