import { type Readiness, readinesses } from '../../base/jobOrder';
import type { Invocation } from '../interfaces/processes';
import { currentCommand, runWithInvocation } from '../process/commandState';
import { FatalError, Signalled } from './errors';
import { comparePlaces, type Place } from './places';
import { Timers } from './timers';

// The parts of a pipeline run at the same time, as *tasks* inside one process of the host. Only one task runs at a
// time, and it gives way only in the waits of this file. So the order of their work is repeatable, and a host without
// AsyncLocalStorage knows which tool is running.

export type Sleep = Invocation['sleep'];

/** After this much work, the host gets a turn to notice Ctrl-C, ms. */
const sliceMs = 40;
/** Timers overflow with very long times, ms. */
const longestSleepMs = 3_600_000;
/** A host reports one Ctrl-C again and again. So a `trap` gets this long before the signal reaches it too, ms. */
const cleanUpMs = 2000;
const maxTasks = 500;
/** In a repeatable script, a task that never waits gives way after this many commands or lines. */
const stepsPerTurn = 1000;
/** A ready command waits for at most this many turns of other tasks, because they may never stop working. */
const maxPassedTurns = 5000;
/** A command's turn, and a turn that ends without a wait, count as this many. */
const commandWeight = 10;
const longTurnWeight = 200;

/** A command that goes on when no task has other work. */
interface ReadyCommand {
  readonly priority: number;
  readonly place: Place;
  readonly lastTurn: number;
}

interface Wait {
  readonly ready?: ReadyCommand | undefined;
  readonly condition: () => boolean;
  readonly untilMs: number;
  readonly resume: () => void;
  /** The state of a waiting tool. */
  readonly command?: Invocation;
  isOver?: boolean;
  failure?: { readonly error: unknown };
}

/** Runs tasks one after the other. */
export class Scheduler {
  private readonly tasks = new Set<Task>();
  private readonly waits: Wait[] = [];
  private endTurn: () => void = () => undefined;
  private sliceEndMs = 0;
  private startedTasks = 0;
  private turns = 0;

  /** @param isRepeatable the speed of the computer must not change the order of the tasks */
  constructor(
    readonly isRepeatable = false,
    readonly timers = new Timers(),
  ) {}

  get taskCount(): number {
    return this.tasks.size;
  }

  /** Creates a task. It begins when the running task gives way. The action must not throw. */
  start(action: (task: Task) => Promise<number>, parent?: Task): Task {
    if (this.tasks.size >= maxTasks) throw new FatalError('fork: Resource temporarily unavailable');
    const task = new Task(this, [...(parent?.place ?? []), this.startedTasks++]);
    const run = async () => {
      const exitCode = await action(task);
      task.exitCode ??= exitCode;
      this.tasks.delete(task);
      this.endTurn();
    };
    this.tasks.add(task);
    this.timers.busySchedulers.add(this);
    this.waits.push({ condition: () => true, untilMs: 0, resume: () => void run() });
    return task;
  }

  /** Runs all tasks until `main` has ended, and returns its exit code. A signal of the host goes to `main`. */
  async runUntilEnd(main: Task, sleep: Sleep): Promise<number> {
    await this.run(
      () => main.exitCode !== undefined,
      sleep,
      (signal) => main.kill(signal),
    );
    return main.exitCode!;
  }

  /** Runs the tasks that are left until all have ended. A signal of the host goes to all of them. */
  runRest(sleep: Sleep): Promise<void> {
    return this.run(
      () => this.tasks.size === 0,
      sleep,
      (signal) => {
        for (const task of this.tasks) task.kill(signal);
      },
    );
  }

  private async run(isDone: () => boolean, sleep: Sleep, onSignal: (signal: number) => void): Promise<void> {
    let signalledMs = Number.NEGATIVE_INFINITY;
    this.sliceEndMs = performance.now() + sliceMs;
    let busySinceMs = performance.now();
    while (!isDone()) {
      while (!this.waits.some(isOver) && this.timers.canStep(this)) {
        this.timers.step();
        busySinceMs = performance.now();
      }
      if (this.timers.endOverdue(performance.now() - busySinceMs)) busySinceMs = performance.now();
      if (this.isSliceOver || !this.waits.some(isOver)) {
        const signal = await this.waitForHost(sleep);
        if (signal !== undefined && performance.now() > signalledMs + cleanUpMs) {
          signalledMs = performance.now();
          onSignal(signal);
        }
      }
      const next = this.nextWait();
      if (next) await this.giveTurn(this.waits.splice(this.waits.indexOf(next), 1)[0]!);
    }
    this.timers.busySchedulers.delete(this);
  }

  private nextWait(): Wait | undefined {
    const compare = ({ ready: one }: Wait, { ready: other }: Wait) =>
      one!.priority - other!.priority || comparePlaces(one!.place, other!.place);
    return (
      this.waits.find((wait) => (wait.ready ? this.turns > wait.ready.lastTurn : isOver(wait))) ??
      this.waits.filter(({ ready }) => ready).sort(compare)[0]
    );
  }

  /** Lets all tasks work that come before this one. See base/jobOrder. */
  waitAsReady(readiness: Readiness, { place }: Task, command?: Invocation): Promise<void> {
    const ready = { priority: readinesses.indexOf(readiness), place, lastTurn: this.turns + maxPassedTurns };
    return this.wait(() => true, 0, command, ready);
  }

  /** Ends the turn of a task that could go on. */
  interruptWork(): Promise<void> {
    this.turns += longTurnWeight;
    return this.wait(() => true, 0);
  }

  get isSliceOver(): boolean {
    return performance.now() >= this.sliceEndMs;
  }

  /** Ends the turn of the running task, and returns at its next turn. An error of the condition goes to that task. */
  wait(condition: () => boolean, ms: number, command?: Invocation, ready?: ReadyCommand): Promise<void> {
    this.turns += ready ? commandWeight : 1;
    // A tool expects that each of its sleeps notices a signal.
    if (command) this.sliceEndMs = 0;
    return new Promise((resolve, reject) => {
      const resume = () => (wait.failure ? reject(wait.failure.error) : resolve());
      const wait: Wait = { condition, untilMs: performance.now() + ms, resume, ready, ...(command && { command }) };
      this.waits.push(wait);
      this.endTurn();
    });
  }

  /** Gives the host a turn, and then continues the running task. */
  letHostRun(): Promise<void> {
    return new Promise((resume) => {
      this.waits.unshift({ condition: () => true, untilMs: 0, resume });
      this.endTurn();
    });
  }

  private async waitForHost(sleep: Sleep): Promise<number | undefined> {
    const canContinue = () => this.waits.some(isOver) || this.timers.canStep(this);
    const remainingMs = Math.min(...this.waits.map(({ untilMs }) => untilMs)) - performance.now();
    const ms = canContinue() ? 0 : Math.min(Math.max(1, Math.ceil(remainingMs)), longestSleepMs);
    if (ms > 0) this.timers.busySchedulers.delete(this);
    const signal = await sleep(ms, canContinue);
    this.timers.busySchedulers.add(this);
    this.sliceEndMs = performance.now() + sliceMs;
    return signal;
  }

  private giveTurn({ resume, command }: Wait): Promise<void> {
    return runWithInvocation(command ?? currentCommand(), () => {
      return new Promise((endTurn) => {
        this.endTurn = endTurn;
        resume();
      });
    });
  }
}

/** A tool's condition may be true only once, so the result is kept. */
function isOver(wait: Wait): boolean {
  const { untilMs, command, condition } = wait;
  try {
    wait.isOver ||= performance.now() >= untilMs || (command ? runWithInvocation(command, condition) : condition());
  } catch (error) {
    wait.failure = { error };
    wait.isOver = true;
  }
  return wait.isOver;
}

/** A running `timeout`. */
export interface Limit {
  /** The script's time of its next signal, or Infinity. */
  untilMs: number;
  signal: number;
  /** A tool or a `sleep` has run inside it. */
  hasUsedClock?: boolean;
  /** The jobs that its command has started. */
  readonly jobs: Task[];
  /** Sends the signal. */
  expire(): void;
}

/** What a process is for bash. Only the task's own code may call the methods that wait. */
export class Task {
  /** Undefined while the task runs. */
  exitCode: number | undefined;
  signal: number | undefined;
  /** The signal that the task gets after its present command. See `killOnlyLoop`. */
  lateSignal: number | undefined;
  /** Its present command is inside a loop. */
  isInLoop = false;
  isInTool = false;
  /** The outermost is the first. */
  limits: readonly Limit[] = [];
  private readonly children = new Set<Task>();
  private steps = 0;

  constructor(
    readonly scheduler: Scheduler,
    readonly place: Place,
  ) {}

  /** Starts a task that gets this task's signals too. Call `join` for it. */
  startChild(action: (task: Task) => Promise<number>): Task {
    const child = this.scheduler.start(action, this);
    child.limits = this.limits;
    this.children.add(child);
    return child;
  }

  /** Waits for the end of a child, also after a signal. Returns its exit code. */
  async join(child: Task): Promise<number> {
    const hasEnded = () => child.exitCode !== undefined;
    if (!hasEnded()) await this.scheduler.wait(hasEnded, Number.POSITIVE_INFINITY);
    this.children.delete(child);
    return child.exitCode!;
  }

  kill(signal: number): void {
    this.signal ??= signal;
    for (const child of this.children) child.kill(signal);
  }

  /** Like `kill`, but as in bash, the tool that a loop has started goes on. The task counts as ended at once. */
  killOnlyLoop(signal: number): void {
    if (this.isInLoop && [this, ...this.children].some(({ isInTool }) => isInTool))
      [this.exitCode, this.lateSignal] = [signal, signal];
    else this.kill(signal);
  }

  /** Waits until the condition is true, but at most `ms`. @throws Signalled */
  async waitUntil(condition: () => boolean, ms = Number.POSITIVE_INFINITY): Promise<void> {
    const mayContinue = () => this.signal !== undefined || condition();
    if (!mayContinue()) await this.scheduler.wait(mayContinue, ms);
    this.throwIfSignalled();
  }

  /** Lets the host and the other tasks run if this one has worked for long. @throws Signalled */
  async takeBreak(): Promise<void> {
    const { scheduler } = this;
    const isTurnOver = scheduler.isRepeatable ? ++this.steps % stepsPerTurn === 0 : scheduler.isSliceOver;
    if (isTurnOver) await scheduler.interruptWork();
    else if (scheduler.isSliceOver) await scheduler.letHostRun();
    this.throwIfSignalled();
  }

  throwIfSignalled(): void {
    if (this.signal !== undefined) throw new Signalled(this.signal);
  }

  /** The `sleep` of a tool that runs in this task. */
  readonly sleep: Sleep = async (ms, shouldWake) => {
    await this.scheduler.wait(() => this.signal !== undefined || (shouldWake?.() ?? false), ms, currentCommand());
    return this.signal;
  };
}
