import type { Environment, Invocation, Processes } from '../interfaces/processes';
import type { Terminal } from '../interfaces/terminal';
import { interruptedExitCode } from '../process/exitCodes';
import { announceProcess, findAnnouncedProcesses, isAnnounced } from './otherTabs';

// All commands of a tab share one thread. Only one of these *processes* runs at a time, and it gives way only in the
// waits of this file. So the running code always belongs to `running`, also after an `await`.
// Code outside a process could get the host of the running one, which may be in a box. A browser cannot tell whose code
// runs. So there is no host between processes, and such code fails the first time that it runs alone.

/** Where a process runs. */
export interface ProcessPlace {
  readonly folder: string;
  readonly environment: Environment;
  /** Aborting it is Ctrl-C. */
  readonly signal?: AbortSignal;
  /** Replaces an aborted `signal` by a new one. */
  readonly forgetInterrupt?: () => void;
  /** The host's `terminal` while this process runs. A process with a terminal has `ownsProcess`. */
  readonly terminal?: Terminal;
}

/** What happens around each stretch of work. No process runs during these calls. They must not throw. */
export interface SchedulerHooks {
  /** Before a process starts or continues. */
  beforeRun(): Promise<void> | undefined;
  /** After a process has ended or given way. */
  afterRun(): void;
  /** After a process has ended, and before `runProcess` returns. Other processes may run meanwhile. */
  afterEnd(): Promise<void>;
}

/** Ctrl-C ended a process that does not handle it. */
export class ProcessInterrupted extends Error {}

interface Process {
  readonly place: ProcessPlace;
  readonly ownState: Invocation;
  /** Differs from `ownState` while another command runs inside this process. */
  state: Invocation;
  /** True while its code is on the call stack, or waits for something else than the scheduler. */
  isActive: boolean;
  isAnnounced: boolean;
  readonly cleanUps: Set<() => void>;
  readonly ended: Promise<void>;
  /** Ends the process without continuing its code. */
  kill(): void;
}

/** See `Processes.workWhileOthersBlock`. */
interface BackgroundWork {
  readonly owner: Process;
  readonly state: Invocation;
  readonly work: (blockedMs: number) => void;
}

/** How often a sleeping process checks whether it should wake up, ms. */
const pollMs = 20;
/** How often the scheduler looks for the processes of other tabs, besides at each start of a process, ms. */
const otherTabsPollMs = 500;

/** Other tabs use the same files, so their ids must differ. */
const ownId = 1 + Math.floor(Math.random() * 2 ** 30);
const identities = new Set<string>();
const sleepers = new Set<() => void>();
const backgroundWork = new Set<BackgroundWork>();
let startedCount = 0;
let running: Process | undefined;
let hooks: SchedulerHooks | undefined;
let nextTabsCheckMs = 0;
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
  const state = stateAt(place, `${ownId} ${++startedCount}`);
  const [ended, end] = promiseWithTrigger();
  const [killed, kill] = promiseWithTrigger();
  const cleanUps = new Set<() => void>();
  nextTabsCheckMs = 0;
  await enter({ place, ownState: state, state, isActive: false, isAnnounced: false, cleanUps, ended, kill });
  identities.add(state.identity);
  try {
    return await Promise.race([action(), killed.then(() => Promise.reject(new ProcessInterrupted()))]);
  } finally {
    identities.delete(state.identity);
    end();
    leave();
    await hooks?.afterEnd();
  }
}

/** Lets other processes run until `wait` settles, for example until the user has typed a line. */
export async function giveWay<T>(wait: Promise<T>): Promise<T> {
  const own = runningProcess();
  leave();
  await Promise.allSettled([wait]);
  await enter(own);
  return wait;
}

/** The place of the process whose code is running. */
export function currentPlace(): ProcessPlace {
  return runningProcess().place;
}

/** Lets the sleeping processes check at once whether they should wake up, for example after new input. */
export function wakeSleepers(): void {
  for (const wake of [...sleepers]) wake();
}

function stateAt(place: ProcessPlace, identity: string): Invocation {
  return {
    get folder() {
      return place.folder;
    },
    get environment() {
      return place.environment;
    },
    identity,
    ownsProcess: place.terminal !== undefined,
    forgetInterrupt: place.forgetInterrupt,
    sleep,
  };
}

function promiseWithTrigger(): [Promise<void>, () => void] {
  let trigger = (): void => undefined;
  const promise = new Promise<void>((resolve) => {
    trigger = resolve;
  });
  return [promise, trigger];
}

function runningProcess(): Process {
  if (!running) throw new Error('This code must run inside runProcess');
  return running;
}

async function enter(next: Process): Promise<void> {
  const before = queueEnd;
  const [hasGivenWay, admit] = promiseWithTrigger();
  queueEnd = hasGivenWay;
  await before;
  admitNext = admit;
  await hooks?.beforeRun();
  if (performance.now() >= nextTabsCheckMs) {
    await findAnnouncedProcesses();
    nextTabsCheckMs = performance.now() + otherTabsPollMs;
  }
  running = next;
  next.isActive = true;
}

function leave(): void {
  runningProcess().isActive = false;
  running = undefined;
  hooks?.afterRun();
  admitNext();
}

async function sleep(ms: number, shouldWake?: () => boolean): Promise<number | undefined> {
  const own = runningProcess();
  const { signal } = own.place;
  const untilMs = performance.now() + ms;
  if (ms > 0 && !own.isAnnounced) {
    announceProcess(own.ownState.identity, own.ended);
    own.isAnnounced = true;
  }
  // The caller flushes its output after this call, and must still be the running process then.
  await undefined;
  for (let remainingMs = ms; ; remainingMs = untilMs - performance.now()) {
    await giveWay(delay(shouldWake ? Math.min(remainingMs, pollMs) : remainingMs, signal));
    if (signal?.aborted) return interruptedExitCode;
    if (shouldWake?.() || performance.now() >= untilMs) return undefined;
  }
}

function delay(ms: number, signal: AbortSignal | undefined): Promise<void> {
  if (ms <= 0 || signal?.aborted) return afterWaitingMessages();
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      sleepers.delete(wake);
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const timer = setTimeout(wake, Math.ceil(ms));
    signal?.addEventListener('abort', wake);
    sleepers.add(wake);
  });
}

/** Lets the worker receive the page's messages. A browser would stretch `setTimeout(0)` to 4 ms. */
function afterWaitingMessages(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(undefined);
  });
}

async function handleSignals(): Promise<void> {
  const own = runningProcess();
  // A caller may use the host before it awaits this call, and must still be the running process then.
  await undefined;
  await giveWay(afterWaitingMessages());
  if (!own.place.signal?.aborted) return;
  for (const cleanUp of own.cleanUps) cleanUp();
  own.kill();
  return new Promise(() => undefined);
}

/**
 * A command blocks only to wait for other processes, and nothing else can happen in this thread meanwhile. So instead
 * of using up the time, this does the work that the waiting processes would do in it.
 */
function sleepSync(ms: number): void {
  const blocked = running;
  for (const { owner, state, work } of [...backgroundWork]) {
    if (owner.isActive) continue;
    running = owner;
    owner.isActive = true;
    try {
      runWithInvocation(state, () => work(ms));
    } finally {
      owner.isActive = false;
      running = blocked;
    }
  }
}

function runWithInvocation<T>(state: Invocation, action: () => T): T {
  const own = runningProcess();
  const before = own.state;
  const restore = () => {
    own.state = before;
  };
  own.state = state;
  let result: T | undefined;
  try {
    result = action();
    return result instanceof Promise ? (result.finally(restore) as T) : result;
  } finally {
    if (!(result instanceof Promise)) restore();
  }
}

/** The processes of this tab. */
export const scheduledProcesses: Processes = {
  ownId,
  exists: (id) => id === ownId,
  isRunning: (identity) => (identity.startsWith(`${ownId} `) ? identities.has(identity) : isAnnounced(identity)),
  get ownCommand() {
    return runningProcess().ownState;
  },
  innerCommand: () => runningProcess().state,
  runWithInvocation,
  sleepSync,
  workWhileOthersBlock: (work) => {
    const owner = runningProcess();
    const entry = { owner, state: owner.state, work };
    backgroundWork.add(entry);
    return () => void backgroundWork.delete(entry);
  },
  handleSignals,
  beforeSignalEnd: (cleanUp) => {
    const { cleanUps } = runningProcess();
    cleanUps.add(cleanUp);
    return async () => void cleanUps.delete(cleanUp);
  },
  limitHeapGrowth: () => undefined,
};
