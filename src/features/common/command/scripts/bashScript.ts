import { unlessFailed } from '../../../../base/unlessFailed';
import type { BashTimeout } from '../../../../host/interfaces/processes';
import { bashScriptAround, currentCommand } from '../../../../host/process/commandState';
import { timeoutsVariable } from '../../../../host/process/scriptClock';
import { currentPaths } from '../../../../storage/locations/clusterPaths';

/** The `timeout` of a real bash that ends the current command first. */
export function bashTimeoutAround(): BashTimeout | undefined {
  const { environment } = currentCommand();
  if (!environment[timeoutsVariable]) return undefined;
  // The command itself reports a missing folder.
  return unlessFailed(() => bashScriptAround()?.timeoutAround(environment, currentPaths.path));
}
