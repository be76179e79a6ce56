import type { SystemError } from '../interfaces/files';

/**
 * The action's result, or undefined if its file does not exist. An earlier check cannot replace this, because another
 * command may remove the file right after that check.
 */
export function unlessMissing<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    if ((error as SystemError).code === 'ENOENT') return undefined;
    throw error;
  }
}
