/** Signals that ask a process to end, with the exit codes that a JVM returns for them. */
export const signalExitCodes = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 } as const;

/** The exit code after Ctrl-C. */
export const interruptedExitCode = signalExitCodes.SIGINT;
/** The exit code after `kill -9`. */
export const killedExitCode = 137;
/** The exit code of a shell for a program that it cannot find. */
export const notFoundExitCode = 127;
/** The exit code of a shell for a file that it cannot run. */
export const cannotExecuteExitCode = 126;

/** GNU's `timeout` ends with it if it fails itself. */
export const timeoutFailedExitCode = 125;

/** Whether a signal, such as Ctrl-C, has ended a command. */
export const isSignalExitCode = (exitCode: number): boolean => exitCode > 128;
