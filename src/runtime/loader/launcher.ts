/** The values and functions that bin/kafka-lab.cjs passes to the loader. */
export interface Launcher {
  /** The path of dist/modules.js, the table of all modules (scripts/moduleTable.mjs). */
  readonly tablePath: string;
  /** The file descriptor of the table. */
  readonly tableFile: number;
  /** Why the code at a path must not run, or undefined. With the mode 0, no other user may be able to change it. */
  readonly trustProblem: (path: string, mode: number) => string | undefined;
  /** Ends the process if another user can change this file of code. */
  readonly requireTrusted: (path: string) => void;
  /** Prints a message and ends the process. */
  readonly fail: (message: string) => never;
}
