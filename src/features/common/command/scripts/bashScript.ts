import { unlessFailed } from '../../../../base/unlessFailed';
import { currentHost } from '../../../../host/host';
import type { BashScript, BashTimeout } from '../../../../host/interfaces/processes';
import { currentCommand } from '../../../../host/process/commandState';
import { timeoutsVariable } from '../../../../host/process/scriptClock';
import { currentPaths } from '../../../../storage/locations/clusterPaths';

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
