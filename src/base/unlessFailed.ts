/** For work that a command can do without, such as a cache. A missing file or a full disk is then no error. */
export function unlessFailed<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
