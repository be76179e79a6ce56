/** Uses something that is open, such as a file, and then closes it, also after an error. `use` must not be async. */
export function useAndClose<Open extends { close(): void }, Result>(open: Open, use: (open: Open) => Result): Result {
  try {
    return use(open);
  } finally {
    open.close();
  }
}
