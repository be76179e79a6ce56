import type { CommandState, Environment, Processes } from '../interfaces/processes';
import type { Terminal } from '../interfaces/terminal';
import { interruptedExitCode } from '../process/exitCodes';

// All commands of a tab share one thread. Only one of these *processes* runs at a time, and it gives way only in the
// waits of this file. So the running code always belongs to `running`, also after an `await`.

/** Where a process runs. */
export interface ProcessPlace {
  readonly folder: string;
  readonly environment: Environment;
  /** Aborting it is Ctrl-C. */
  readonly signal?: AbortSignal;
  /** The host's `terminal` while this process runs. A process with a terminal has `ownsProcess`. */
  readonly terminal?: Terminal;
}

/** What happens around each stretch of work. No process runs during these calls. They must not throw. */
export interface SchedulerHooks {
  /** Before a process starts or continues. */
  beforeRun(): Promise<void>;
  /** After a process has ended or given way. */
  afterRun(): Promise<void>;
}

/** Ctrl-C ended a process that does not handle it. */
export class ProcessInterrupted extends Error {}

interface Process {
  readonly place: ProcessPlace;
  /** Its own state, and then the states of the commands that run inside it. */
  readonly states: CommandState[];
  readonly cleanUps: Set<() => void>;
  /** Ends the process without continuing its code. */
  kill(): void;
}

/** How often a sleeping process checks whether it should wake up, ms. */
const pollMs = 20;

/** Other tabs use the same files, so their ids must differ. */
const ownId = 1 + Math.floor(Math.random() * 2 ** 30);
const identities = new Set<string>();
const sleepers = new Set<() => void>();
let startedCount = 0;
let running: Process | undefined;
let hooks: SchedulerHooks | undefined;
/** Resolves when the last process in the queue has given way. */
let queueEnd: Promise<void> = Promise.resolve();
let admitNext: () => void = () => undefined;

/** Installs the hooks with which the files are loaded and saved. */
export function useSchedulerHooks(newHooks: SchedulerHooks): void {
  hooks = newHooks;
}

/**
 * Runs an action as a new process, when the processes before it have ended or given way. The action must not wait for
 * another process, except in `giveWay`.
 * @throws ProcessInterrupted
 */
export async function runProcess<T>(place: ProcessPlace, action: () => Promise<T> | T): Promise<T> {
  const identity = `${ownId} ${++startedCount}`;
  let kill = (): void => undefined;
  const killed = new Promise<never>((_, reject) => {
    kill = () => reject(new ProcessInterrupted());
  });
  const state: CommandState = {
    get folder() {
      return place.folder;
    },
    get environment() {
      return place.environment;
    },
    identity,
    ownsProcess: place.terminal !== undefined,
    sleep,
  };
  await enter({ place, states: [state], cleanUps: new Set(), kill });
  identities.add(identity);
  try {
    return await Promise.race([action(), killed]);
  } finally {
    identities.delete(identity);
    await leave();
  }
}

/** Lets other processes run until `wait` settles, for example until the user has typed a line. */
export async function giveWay<T>(wait: Promise<T>): Promise<T> {
  const own = runningProcess();
  await Promise.allSettled([wait, leave()]);
  await enter(own);
  return wait;
}

/** The place of the process whose code is running. */
export function currentPlace(): ProcessPlace {
  return runningProcess().place;
}

function runningProcess(): Process {
  if (!running) throw new Error('This code must run inside runProcess');
  return running;
}

async function enter(next: Process): Promise<void> {
  const before = queueEnd;
  let admit = (): void => undefined;
  queueEnd = new Promise((resolve) => {
    admit = resolve;
  });
  await before;
  admitNext = admit;
  await hooks?.beforeRun();
  running = next;
}

async function leave(): Promise<void> {
  running = undefined;
  try {
    await hooks?.afterRun();
  } finally {
    admitNext();
  }
}

async function sleep(ms: number, shouldWake?: () => boolean): Promise<number | undefined> {
  const { signal } = currentPlace();
  const untilMs = performance.now() + ms;
  // The caller flushes its output after this call, and must still be the running process then.
  await undefined;
  for (let remainingMs = ms; ; remainingMs = untilMs - performance.now()) {
    await giveWay(delay(shouldWake ? Math.min(remainingMs, pollMs) : remainingMs, signal));
    if (signal?.aborted) return interruptedExitCode;
    if (shouldWake?.() || performance.now() >= untilMs) return undefined;
  }
}

/** Lets the sleeping processes check at once whether they should wake up, for example after new input. */
export function wakeSleepers(): void {
  for (const end of [...sleepers]) end();
}

function delay(ms: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      sleepers.delete(end);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : ms);
    signal?.addEventListener('abort', end);
    sleepers.add(end);
  });
}

async function handleSignals(): Promise<void> {
  const own = runningProcess();
  await giveWay(delay(0, undefined));
  if (!own.place.signal?.aborted) return;
  for (const cleanUp of own.cleanUps) cleanUp();
  own.kill();
  return new Promise(() => undefined);
}

/** The processes of this tab. */
export const scheduledProcesses: Processes = {
  ownId,
  exists: (id) => id === ownId,
  isRunning: (identity) => identities.has(identity),
  get ownCommand() {
    return runningProcess().states[0]!;
  },
  innerCommand: () => running?.states.at(-1),
  runWithState: <T>(state: CommandState, action: () => T): T => {
    const { states } = runningProcess();
    const end = () => void states.splice(states.lastIndexOf(state), 1);
    states.push(state);
    let result: T | undefined;
    try {
      result = action();
      return result instanceof Promise ? (result.finally(end) as T) : result;
    } finally {
      if (!(result instanceof Promise)) end();
    }
  },
  sleepSync: () => undefined,
  handleSignals,
  beforeSignalEnd: (cleanUp) => {
    const { cleanUps } = runningProcess();
    cleanUps.add(cleanUp);
    return async () => void cleanUps.delete(cleanUp);
  },
  limitHeapGrowth: () => undefined,
};
