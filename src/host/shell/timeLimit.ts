import { currentCommand } from '../process/commandState';

/** Runs a calculation that cannot take breaks, such as jq. The time limit of a test still ends it. @throws Signalled */
export function withinTimeLimit<T>(calculate: () => T): T {
  const { runWithinLimit } = currentCommand();
  return runWithinLimit ? runWithinLimit(calculate) : calculate();
}
