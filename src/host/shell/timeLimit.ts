import { currentCommand } from '../process/commandState';

/** Runs a calculation that cannot take breaks, such as jq. The time limit of a test still ends it. @throws Signalled */
export function withinTimeLimit<T>(calculate: () => T): T {
  const { runWithinLimit } = currentCommand();
  return runWithinLimit ? runWithinLimit(calculate) : calculate();
}

/** The same for the use of a pattern. A limit takes time itself, so a simple pattern on a short text gets none. */
export function whileMatching<T>(pattern: string, text: string, match: () => T): T {
  const mayRunAway = pattern.includes('(') || text.length ** pattern.split('*').length > 1e8;
  return mayRunAway ? withinTimeLimit(match) : match();
}
