import { quietInputMs } from '../../base/jobOrder';
import type { Invocation, ScriptTurns, ScriptWaits } from '../interfaces/processes';
import { currentCommand } from '../process/commandState';
import { interruptedExitCode } from '../process/exitCodes';
import { Pipe } from './channels';
import { clockOf, noteRealTime, rankOfSleep } from './clock';
import type { Context } from './context';
import type { Sleep } from './tasks';
import { noteObstacle } from './watching';

const forever = Number.POSITIVE_INFINITY;

/** How a tool of the shell waits. @param sleepOfTask waits in real time */
export function waitsOfTool(
  context: Context,
  sleepOfTask: Sleep,
): Pick<Invocation, 'sleep' | 'script' | 'takesNoTurns'> {
  const { time } = context.state.system;
  const sleep: Sleep = (ms, shouldWake) => {
    time.forgetClock();
    if (ms > 0) noteEndlessWriter(context);
    return sleepOfTask(ms, shouldWake);
  };
  const script = () => {
    if (context.isSleep) return undefined;
    // The shell of a container is a part of the script around it.
    return time.isSimulated || clockOf(context).advance ? scriptWaits(context) : context.process.script?.();
  };
  const takesNoTurns = context.task.scheduler.taskCount > 1 && !clockOf(context).takesTurns;
  return { sleep: time.isSimulated ? untilOthersWork(context, sleep) : sleep, script, takesNoTurns };
}

function noteEndlessWriter({ channels }: Context): void {
  const output = channels.get(1)?.sink;
  if (output instanceof Pipe) output.isEndless = true;
}

/** Under a simulated clock, other commands may come before the start or the end of a tool. */
export async function letJobsWork(context: Context, readiness: 'starting' | 'ending'): Promise<void> {
  const { task } = context;
  if (task.scheduler.taskCount > 1 && clockOf(context).takesTurns) await task.scheduler.waitAsReady(readiness, task);
}

function scriptTurns({ state, task }: Context): ScriptTurns {
  const { time } = state.system;
  const { scheduler } = task;
  return {
    waitForWriters: async (hasInput) => {
      time.forgetClock();
      await scheduler.waitAsReady('reading', task, currentCommand());
      const isOver = () => hasInput() || scheduler.timers.pending(task.limits).length > 0;
      // A program of the computer may still write.
      return time.isSimulated || isOver() ? task.signal : task.sleep(quietInputMs, isOver);
    },
    waitForNews: async (hasNews) => {
      let signal: number | undefined;
      const id = scheduler.timers.beginWaitForNews();
      do signal = await currentCommand().sleep(forever, hasNews);
      while (signal === undefined && !hasNews());
      scheduler.timers.waitsForNews.delete(id);
      await scheduler.waitAsReady('woken', task, currentCommand());
      return signal ?? task.signal;
    },
  };
}

/** A tool that waits for other commands ends as after Ctrl-C if nothing can wake it. */
function untilOthersWork(context: Context, sleep: Sleep): Sleep {
  const { timers } = context.task.scheduler;
  let isAbandoned = false;
  return async (ms, shouldWake) => {
    if (isAbandoned) return interruptedExitCode;
    if (ms <= 0) return sleep(0);
    const { round } = timers;
    let signal: number | undefined;
    const { isOver } = await timers.during(0, forever, async (timer) => {
      signal = await sleep(forever, () => timer.isOver || round !== timers.round || (shouldWake?.() ?? false));
    });
    isAbandoned = isOver;
    if (isAbandoned && signal === undefined) noteObstacle(context, { kind: 'endless-wait' });
    return signal ?? (isAbandoned ? interruptedExitCode : undefined);
  };
}

function scriptWaits(context: Context): ScriptWaits {
  const { state, task } = context;
  const { time } = state.system;
  const { scheduler } = task;
  const { timers } = scheduler;
  /** A job that never waits would cost real time in each further wait. */
  let hasGivenUp = false;
  const turns = clockOf(context).takesTurns ? scriptTurns(context) : undefined;
  const sleep: ScriptWaits['sleep'] = async (ms, shouldWake, ignoresSignals) => {
    const signal = () => (ignoresSignals ? undefined : task.signal);
    time.forgetClock();
    timers.noteProgress();
    const { isOver, isOverdue } = await timers.during(
      time.scriptMs(state),
      ms,
      (timer) =>
        scheduler.wait(() => timer.isOver || signal() !== undefined || !!shouldWake?.(), forever, currentCommand()),
      'sleep',
      rankOfSleep(context),
    );
    if (turns && !isOver) await scheduler.waitAsReady('woken', task, currentCommand());
    if (isOverdue && !hasGivenUp) noteRealTime(context);
    hasGivenUp ||= isOverdue === true;
    return signal();
  };
  return {
    isAlone: () => hasGivenUp || (scheduler.taskCount === 1 && context.session.jobTasks.size === 0),
    sleep,
    turns,
    letOthersWork: async (ignoresSignals) => {
      const signal = await sleep(0, undefined, ignoresSignals);
      const others = timers.pending(task.limits);
      const wakingMs = Math.min(...others.map(({ untilMs }) => untilMs)) - time.scriptMs(state);
      // A killed tool notices its signal in its next sleep.
      return {
        wakingMs: signal === undefined ? wakingMs : 0,
        ids: [...others.map(({ id }) => id), ...timers.waitsForNews].join(),
      };
    },
  };
}
