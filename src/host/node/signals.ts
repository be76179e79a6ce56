import { interruptedExitCode, signalExitCodes } from '../process/exitCodes';

/** On Windows, Ctrl-Break sends SIGBREAK, and closing the console sends SIGHUP. Other systems have no SIGBREAK. */
const exitCodes: Readonly<Record<string, number>> = { ...signalExitCodes, SIGBREAK: interruptedExitCode };

/**
 * Handles the signals that end a long-running command. After `listen` they no longer kill the process, so that it can
 * finish its work, like a JVM's shutdown hooks.
 */
class Signals {
  private isListening = false;
  private firstExitCode: number | undefined;
  private wake: () => void = () => undefined;

  /** The exit code for the first signal; undefined if there was none. */
  get exitCode(): number | undefined {
    return this.firstExitCode;
  }

  forgetInterrupt(): void {
    if (this.firstExitCode === signalExitCodes.SIGINT) this.firstExitCode = undefined;
  }

  listen(): void {
    if (this.isListening) return;
    this.isListening = true;
    for (const [signal, exitCode] of Object.entries(exitCodes))
      process.on(signal, () => {
        this.firstExitCode ??= exitCode;
        this.wake();
      });
  }

  /** Sleeps for this real time (ms), or until a signal comes. It does not sleep if a signal has already come. */
  sleep(ms: number): Promise<void> {
    this.listen();
    if (ms <= 0) return pollEvents();
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, this.firstExitCode === undefined ? ms : 0);
      this.wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}

/** Two turns of the event loop include a poll. Unlike with a timer, the process does not look idle to its script. */
export async function pollEvents(): Promise<void> {
  for (let turn = 0; turn < 2; turn++) await new Promise((resolve) => setImmediate(resolve));
}

const signals = new Signals();
/** How often a sleeping command checks whether it should wake up, ms. */
const pollMs = 20;

/** Sleeps for this real time (ms), or until `shouldWake` is true. Returns the exit code if a signal has come. */
export async function sleepUntilSignal(ms: number, shouldWake?: () => boolean): Promise<number | undefined> {
  if (!shouldWake) {
    await signals.sleep(ms);
    return signals.exitCode;
  }
  const untilMs = performance.now() + ms;
  for (let remainingMs = ms; ; remainingMs = untilMs - performance.now()) {
    await signals.sleep(Math.min(Math.max(0, remainingMs), pollMs));
    if (signals.exitCode !== undefined || shouldWake() || remainingMs <= pollMs) return signals.exitCode;
  }
}

let survivesInterrupts = false;

/** While `action` runs, Ctrl-C does not end the process. It only ends every sleep, until `forgetInterrupt`. */
export async function survivingInterrupts<T>(action: () => Promise<T>): Promise<T> {
  const survivedBefore = survivesInterrupts;
  signals.listen();
  survivesInterrupts = true;
  try {
    return await action();
  } finally {
    survivesInterrupts = survivedBefore;
  }
}

/** Lets later commands of this process sleep again after Ctrl-C. */
export function forgetInterrupt(): void {
  signals.forgetInterrupt();
}

/** See `Processes.beforeSignalEnd`. */
export function beforeSignalEnd(cleanUp: () => void): () => Promise<void> {
  const names = Object.keys(exitCodes).filter((name) => !(survivesInterrupts && name === 'SIGINT'));
  let isListening = true;
  const stopListening = () => {
    for (const signal of names) process.removeListener(signal, onSignal);
    isListening = false;
  };
  const onSignal = (signal: NodeJS.Signals) => {
    cleanUp();
    stopListening();
    // Windows cannot send signals. There, `kill` would throw, or end the process with exit code 1.
    if (process.platform === 'win32') process.exit(exitCodes[signal]);
    process.kill(process.pid, signal);
  };
  for (const signal of names) process.once(signal, onSignal);
  return async () => {
    if (!isListening) return;
    // Node forgets a signal whose listener is removed before the event loop has polled.
    await pollEvents();
    stopListening();
  };
}
