import { timeoutFailedExitCode } from '../../process/exitCodes';
import { requireClock, waitForLimit } from '../clock';
import { type Command, printError } from '../context';
import { exitCodeOfSignal } from '../jobs';
import { runToEnd, shellsIn, subshellOf } from '../subshell';
import type { Limit, Task } from '../tasks';
import { nameOfSignal, parseTimeout } from './timeoutCall';

/** It counts the script's time wherever `sleep` does, and otherwise the real time. */
export const timeout: Command = async (context, args) => {
  const { state, task } = context;
  const { time } = state.system;
  const call = parseTimeout(args);
  const usesClock = requireClock(context, timeoutFailedExitCode).advance !== undefined || time.isSimulated;
  const startMs = usesClock ? time.scriptMs(state) : performance.now();
  const pending = call.signals.map(({ afterMs, signal }) => ({
    untilMs: startMs + afterMs,
    signal: exitCodeOfSignal(nameOfSignal(signal)),
  }));
  const none = { untilMs: Number.POSITIVE_INFINITY, signal: 0 };
  // A tool's wait moves the clock in one step. So of several jobs, that with the shortest limit begins.
  if (usesClock)
    await task.scheduler.timers.during(startMs, 0, (timer) => task.waitUntil(() => timer.isOver), 'limit', [
      pending[0]?.untilMs ?? 0,
      ...task.place,
    ]);
  const child = task.startChild((own) =>
    runToEnd(subshellOf(context, { task: own }), (subshell) => subshell.runner.runWords(subshell, call.words)),
  );
  let lastSignal: number | undefined;
  const limit: Limit = {
    ...(pending.shift() ?? none),
    jobs: [],
    expire: () => {
      lastSignal = limit.signal;
      const report = call.reportOf(lastSignal);
      if (report) printError(context, report);
      for (const each of [child, ...(call.sparesChildren ? [] : limit.jobs)]) sendSignal(each, lastSignal);
      Object.assign(limit, pending.shift() ?? none);
    },
  };
  if (usesClock) child.limits = [...task.limits, limit];
  // A signal reaches the child too, so these waits need not react to it.
  while (child.exitCode === undefined && Number.isFinite(limit.untilMs)) {
    const { untilMs } = limit;
    const isDone = () => child.exitCode !== undefined || limit.untilMs !== untilMs;
    await (usesClock ? waitForLimit(context, limit, isDone) : task.scheduler.wait(isDone, untilMs - performance.now()));
    if (!isDone()) limit.expire();
  }
  Object.assign(limit, none);
  const exitCode = await task.join(child);
  return call.exitCodeAfter(lastSignal) ?? exitCode;
};

function sendSignal(task: Task, signal: number): void {
  const name = nameOfSignal(signal);
  const shells = shellsIn(task);
  if (name === 'KILL') for (const { traps } of shells) traps.clear();
  // The outermost shell is only a copy of the caller.
  if (!shells.slice(1).some(({ traps }) => traps.get(name) === '')) task.kill(signal);
}
