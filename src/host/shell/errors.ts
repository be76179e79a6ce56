import type { SystemError } from '../interfaces/files';
import { shortErrorMessage } from '../terminal/output';

/** The exit code for wrong syntax or wrong options. */
export const usageExitCode = 2;
/** The exit code of a command whose reader has closed the pipe (SIGPIPE). */
export const brokenPipeExitCode = 141;

/** A command has failed. The shell prints the message, and continues with the next command. */
export class CommandError extends Error {
  constructor(
    message: string,
    readonly exitCode = 1,
    /** The path of a file or a folder that the command lacks. */
    readonly missingFile?: string,
  ) {
    super(message);
  }
}

/** A command lacks a script or a folder that the next ones need. That fails a test, wherever the command stands. */
export class CannotRun extends CommandError {}

/** A program lacks an option or a feature that the computer's program may have. That fails a test too. */
export class ShellLimit extends CommandError {}

/** An error that ends the typed line or the script, such as an unset variable with `set -u`. */
export class FatalError extends Error {
  /** Its file and line, once it has left the function in which it happened. */
  place?: string;

  constructor(
    message: string,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** An error that ends the running line with its loops and functions. A script goes on, but a subshell does not. */
export class LineError extends FatalError {}

/** It only fails `((...))`, `[[...]]` and `let`. Elsewhere it ends the line. */
export class ArithmeticError extends LineError {}

export class WrongSyntax extends FatalError {
  constructor(
    message: string,
    readonly line: number,
  ) {
    super(message, usageExitCode);
  }
}

/** A part of bash that this shell lacks. It ends the whole script, because any later result could be wrong. */
export class Unsupported extends FatalError {
  constructor(readonly feature: string) {
    super(`${feature}: not supported by this shell`, usageExitCode);
  }
}

/** A signal ends the running shell or subshell. */
export class Signalled {
  constructor(readonly exitCode: number) {}
}

/** `exit` or `return`. */
export class Leave {
  constructor(
    readonly what: 'shell' | 'function',
    readonly exitCode: number,
  ) {}
}

/** `break` or `continue`. */
export class LoopJump {
  constructor(
    readonly kind: 'break' | 'continue',
    readonly levels: number,
  ) {}
}

const systemMessages: Readonly<Record<string, string>> = {
  EACCES: 'Permission denied',
  EEXIST: 'File exists',
  EISDIR: 'Is a directory',
  ENOENT: 'No such file or directory',
  ENOSPC: 'No space left on device',
  ENOTDIR: 'Not a directory',
  EROFS: 'Read-only file system',
};

/** Runs an action on a file. @throws CommandError with the name and the C library's message */
export function onFile<T>(name: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    const { code } = error as SystemError;
    if (code === undefined) throw error;
    if (code === 'ENOENT') throw new CommandError(`${name}: ${systemMessages.ENOENT}`, 1, name);
    throw new CommandError(`${name}: ${systemMessages[code] ?? shortErrorMessage(error as SystemError)}`);
  }
}
