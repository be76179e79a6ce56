import type { CommandState, ScriptWaits } from '../interfaces/processes';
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
  return { sleep: time.isSimulated ? untilOthersWork(context, sleep) : sleep, script: scriptWaits(context, sleep) };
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

function scriptWaits(context: Context, sleep: Sleep): ScriptWaits {
  const { state, task } = context;
  const { time } = state.system;
  const { timers } = task.scheduler;
  const sleepInScript: Sleep = async (ms, shouldWake) => {
    const realWaitMs = time.isSimulated ? undefined : clockOf(context).realWaitMs;
    if (realWaitMs !== undefined) return sleep(Math.min(ms, realWaitMs), shouldWake);
    time.forgetClock();
    timers.noteProgress();
    let signal: number | undefined;
    const { isOverdue } = await timers.during(time.scriptMs(state), ms, async (timer) => {
      signal = await sleep(forever, () => timer.isOver || (shouldWake?.() ?? false));
    });
    if (isOverdue && ms > 0) noteRealTime(context);
    return signal;
  };
  return {
    sleep: sleepInScript,
    msUntilOthersWake: async () => {
      if (!(time.isSimulated || clockOf(context).advance)) return forever;
      const signal = await sleepInScript(0);
      // A killed tool notices its signal in its first wait.
      return signal === undefined ? timers.nextWakeMs - time.scriptMs(state) : 0;
    },
  };
}
