import type { CommandState, ScriptWaits } from '../interfaces/processes';
import { currentCommand } from '../process/commandState';
import { interruptedExitCode } from '../process/exitCodes';
import { clockOf, noteRealTime } from './clock';
import type { Context } from './context';
import type { Sleep } from './tasks';

const forever = Number.POSITIVE_INFINITY;

/** How a tool of the shell waits. @param sleepOfTask waits in real time */
export function waitsOfTool(context: Context, sleepOfTask: Sleep): Pick<CommandState, 'sleep' | 'script'> {
  const { time } = context.state.system;
  const sleep: Sleep = (ms, shouldWake) => {
    time.forgetClock();
    return sleepOfTask(ms, shouldWake);
  };
  const script = () => {
    if (context.isSleep) return undefined;
    // The shell of a container is a part of the script around it.
    return time.isSimulated || clockOf(context).advance ? scriptWaits(context) : context.process.script?.();
  };
  return { sleep: time.isSimulated ? untilOthersWork(context, sleep) : sleep, script };
}

/** A tool that waits for other commands ends as after Ctrl-C if nothing can wake it. */
function untilOthersWork({ task }: Context, sleep: Sleep): Sleep {
  const { timers } = task.scheduler;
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
  const sleep: ScriptWaits['sleep'] = async (ms, shouldWake, ignoresSignals) => {
    const signal = () => (ignoresSignals ? undefined : task.signal);
    time.forgetClock();
    timers.noteProgress();
    const { isOverdue } = await timers.during(time.scriptMs(state), ms, (timer) =>
      scheduler.wait(() => timer.isOver || signal() !== undefined || !!shouldWake?.(), forever, currentCommand()),
    );
    if (isOverdue && !hasGivenUp) noteRealTime(context);
    hasGivenUp ||= isOverdue === true;
    return signal();
  };
  return {
    isAlone: () => hasGivenUp || (scheduler.taskCount === 1 && context.session.jobTasks.size === 0),
    sleep,
    msUntilOthersWake: async (ignoresSignals) => {
      // A killed tool notices its signal in its next sleep.
      if ((await sleep(0, undefined, ignoresSignals)) !== undefined) return 0;
      return timers.nextWakeMs(task.limits.map(({ untilMs }) => untilMs)) - time.scriptMs(state);
    },
  };
}
