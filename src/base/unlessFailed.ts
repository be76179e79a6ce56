type ErrorClass = abstract new (...args: never[]) => unknown;

/** The action's result, or undefined after any error. For work that a command can do without, such as a cache. */
export function unlessFailed<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** The action's result, or undefined if it throws an error of the expected class. Other errors are thrown again. */
export function unlessThrown<Result>(expected: ErrorClass, action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    if (error instanceof expected) return undefined;
    throw error;
  }
}

/** Whether the action ends without an error. If `expected` is given, errors of other classes are thrown again. */
export function succeeds(action: () => unknown, expected?: ErrorClass): boolean {
  try {
    action();
    return true;
  } catch (error) {
    if (expected && !(error instanceof expected)) throw error;
    return false;
  }
}
