/** The values and functions that bin/kafka-lab.cjs passes to the loader. */
export interface Launcher {
  /** The path of the module table, dist/modules.js. This file has the built code of all modules. */
  readonly moduleBundlePath: string;
  /** The file descriptor of the module table. scripts/build/moduleTable.mjs defines the file's format. */
  readonly tableFile: number;
  /**
   * Returns why the code at a path must not run, or undefined if the code is trusted.
   * @param allowedMode a file mode with the write permissions that other users may have. 0 allows none.
   */
  readonly trustProblem: (path: string, allowedMode: number) => string | undefined;
  /** Ends the process if another user can change this file of code. */
  readonly requireTrusted: (path: string) => void;
  /** Prints the message to standard error and exits with code 1. */
  readonly fail: (message: string) => never;
}

/** The part of `Launcher` that loading the modules and SQLite's addon needs. */
export type AddonLauncher = Pick<Launcher, 'moduleBundlePath' | 'requireTrusted' | 'fail'>;
