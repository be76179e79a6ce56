import type { ShellClock } from '../interfaces/shell';
import { runWithState } from '../process/commandState';
import { wallClock } from '../process/wallClock';
import type { Context } from './context';

/** The cluster's clock if the shell uses it, and otherwise the computer's. */
export function clockOf({ session, state, process }: Context): ShellClock {
  // The shell's folder and variables select the cluster, as they do for a tool.
  const place = { folder: state.folder, environment: state.variables.environment() };
  const clock = runWithState({ ...process, ...place }, () => session.tools.clock?.(session.own.streams.output));
  return clock ?? { nowMs: wallClock() };
}
