/** The values and functions that bin/kafka-lab.cjs passes to the loader. */
export interface Launcher {
  /** The path of dist/modules.js, the table of all modules (scripts/moduleTable.mjs). */
  readonly tablePath: string;
  /** The file descriptor of the table. */
  readonly tableFile: number;
  /** Why the code at a path must not run, or undefined. Other users may have only the write bits of `allowedMode`. */
  readonly trustProblem: (path: string, allowedMode: number) => string | undefined;
  /** Ends the process if another user can change this file of code. */
  readonly requireTrusted: (path: string) => void;
  readonly fail: (message: string) => never;
}
