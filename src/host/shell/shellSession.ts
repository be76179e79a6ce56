import { splitShellWords } from '../../base/text/typedWords';
import type { Environment } from '../interfaces/processes';
import { currentCommand, runWithState } from '../process/commandState';
import { notFoundExitCode } from '../process/exitCodes';
import type { Streams } from '../terminal/streams';

export interface SessionOptions {
  readonly folder: string;
  readonly environment: Environment;
  readonly tools: {
    readonly names: readonly string[];
    readonly run: (call: { name: string; argv: readonly string[] }, streams: Streams) => Promise<number>;
  };
  /** Runs an action as a new process, which Ctrl-C does not reach. With it, `&` jobs also run between two lines. */
  readonly startProcess?: (action: () => Promise<void>) => void;
}

/** A shell that runs typed lines. */
export class ShellSession {
  folder: string;
  environment: Environment;
  exitCode = 0;
  /** Whether the last line ran `exit`. */
  hasExited = false;

  constructor(private readonly options: SessionOptions) {
    this.folder = options.folder;
    this.environment = options.environment;
  }

  /** Runs a complete command, and returns its exit code. It ends early if the current command's `sleep` says so. */
  async run(line: string, streams: Streams): Promise<number> {
    const [first = '', ...argv] = splitShellWords(line).words;
    const name = first.replace(/\.sh$/, '');
    const { tools } = this.options;
    const state = { ...currentCommand(), folder: this.folder, environment: this.environment };
    this.exitCode = tools.names.includes(name)
      ? await runWithState(state, () => tools.run({ name, argv }, streams))
      : notFoundExitCode;
    return this.exitCode;
  }

  exportVariable(name: string, value: string): void {
    this.environment = { ...this.environment, [name]: value };
  }

  /** The names of all commands, for the Tab key. */
  commandNames(): readonly string[] {
    return this.options.tools.names;
  }

  /** Ends the jobs. */
  close(): void {
    this.hasExited = true;
  }
}
