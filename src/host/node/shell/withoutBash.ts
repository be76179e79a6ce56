import { setTimeout as delay } from 'node:timers/promises';
import { currentHost } from '../../host';
import type { Environment, Invocation } from '../../interfaces/processes';
import type { Shell } from '../../interfaces/shell';
import { portableShell } from '../../portableShell';
import { changedInvocation, currentCommand, runWithInvocation } from '../../process/commandState';
import { signalExitCodes } from '../../process/exitCodes';
import { shellPath } from '../../shell/shellPaths';
import type { Sleep } from '../../shell/tasks';
import { withTypedPaths } from '../../shell/typedPaths';
import { forgetInterrupt, sleepUntilSignal, survivingInterrupts } from '../signals';
import { unixPrograms, windowsPrograms } from './installedPrograms';

/** How often a waiting job checks whether it can continue, ms. */
const jobPollMs = 20;

const portable = portableShell({
  withOwnInterrupt: (runLine) => {
    forgetInterrupt();
    return runLine(sleepUntilSignal).finally(forgetInterrupt);
  },
  programs: process.platform === 'win32' ? windowsPrograms : unixPrograms,
  startProcess: (job) =>
    void runWithInvocation(changedInvocation(currentCommand(), { sleep: sleepWithoutSignals }), job),
});

/** For a Unix without bash, such as Alpine. */
export const unixShell: Shell = {
  ...portable,
  withPromptShell: (tools, action) => survivingInterrupts(() => portable.withPromptShell(tools, action)),
};

/** The prompt does not sleep, so it would not notice SIGHUP and SIGTERM. The other listeners clean up first. */
export const withBuiltInPrompt: Shell['withPromptShell'] = (tools, action) => {
  const end = (signal: 'SIGHUP' | 'SIGTERM') => setImmediate(() => process.exit(signalExitCodes[signal]));
  process.on('SIGHUP', end).on('SIGTERM', end);
  return unixShell.withPromptShell(tools, action).finally(() => process.off('SIGHUP', end).off('SIGTERM', end));
};

/** The number of scripts and prompts that run. Their tools run in this process. */
let openShells = 0;

/** Windows has no bash, so the portable shell runs labs, scripts and the prompt. */
export const windowsShell: Shell = {
  ...portable,
  get userShell() {
    return openShells > 0 ? 'bash' : 'windows';
  },
  startForLab: (...settings) => runWithInvocation(bashLikeInvocation(), () => portable.startForLab(...settings)),
  runScript: (script, tools) => asUserShell(() => portable.runScript(script, tools)),
  withPromptShell: (tools, action) =>
    survivingInterrupts(() => asUserShell(() => portable.withPromptShell(tools, action))),
  fromTyped: (text) => withTypedPaths(text),
};

async function asUserShell<T>(action: () => Promise<T>): Promise<T> {
  openShells++;
  try {
    return await runWithInvocation(bashLikeInvocation(), action);
  } finally {
    openShells--;
  }
}

function bashLikeInvocation(): Invocation {
  const command = currentCommand();
  const { homeFolder } = currentHost().user;
  const isProcessEnvironment = command.environment === process.env;
  const variables = isProcessEnvironment ? withCapitalNames(command.environment) : command.environment;
  return changedInvocation(command, {
    environment: { ...variables, HOME: shellPath(currentHost(), variables.HOME ?? homeFolder) },
  });
}

/** Windows ignores the case of a variable's name, and writes Path. Scripts expect PATH. */
function withCapitalNames(environment: Environment): Environment {
  return Object.fromEntries(Object.entries(environment).map(([name, value]) => [name.toUpperCase(), value]));
}

/** Ctrl-C does not reach a job in the background. */
const sleepWithoutSignals: Sleep = async (ms, shouldWake) => {
  const untilMs = performance.now() + ms;
  do await delay(Math.max(0, Math.min(jobPollMs, untilMs - performance.now())));
  while (performance.now() < untilMs && !shouldWake?.());
  return undefined;
};
