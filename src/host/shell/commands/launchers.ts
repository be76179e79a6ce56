import { interruptedExitCode } from '../../process/exitCodes';
import { isTerminal } from '../channels';
import { sleepFor, waitAtMost } from '../clock';
import { type Command, type Context, print, printLines } from '../context';
import { CommandError, usageExitCode } from '../errors';
import { runText } from '../parse';
import { runToEnd, subshellOf } from '../subshell';
import { durationMs, parseOptions, sleepMs } from './options';
import { timeout } from './timeout';

const clearScreen = '\u001b[H\u001b[2J';

/** Runs a command as a program would start it. So it cannot change the shell. */
function launch(subshell: Context, words: readonly string[]): Promise<number> {
  return runToEnd(subshell, () => subshell.runner.runWords(subshell, words));
}

const env: Command = (context, args) => {
  const { options, operands } = parseOptions(args, 'iu:', { 'ignore-environment': 'i', unset: 'u' });
  const subshell = subshellOf(context);
  const { variables } = subshell.state;
  for (const name of variables.names()) if (options.has('i') || name === options.get('u')) variables.unset(name);
  const words = [...operands];
  while (words[0]?.includes('=')) {
    const [name = '', value = ''] = words.shift()!.split(/=(.*)/s);
    // The variable may be read-only in the shell, as UID is.
    variables.unset(name);
    variables.export(name, value);
  }
  return words.length > 0 ? launch(subshell, words) : printenv(subshell, []);
};

const printenv: Command = async (context, names) => {
  const environment = new Map(Object.entries(context.state.variables.environment()));
  if (names.length === 0)
    return printLines(
      context,
      [...environment].map(([name, value]) => `${name}=${value}`),
    );
  const values = names.map((name) => environment.get(name)).filter((value) => value !== undefined);
  await printLines(context, values);
  return Number(values.length < names.length);
};

const sleep: Command = async (context, times) => {
  const ms = sleepMs(times);
  await sleepFor(context, ms);
  // An endless wait ends as after Ctrl-C if nothing else can happen.
  return Number.isFinite(ms) ? 0 : interruptedExitCode;
};

const watch: Command = async (context, args) => {
  const { options, operands } = parseOptions(args, 'n:t', { interval: 'n', 'no-title': 't' });
  if (operands.length === 0) throw new CommandError('usage: watch [-n seconds] command', usageExitCode);
  const intervalMs = Math.max(100, durationMs(options.get('n') ?? '2'));
  const text = operands.join(' ');
  const title = options.has('t') ? '' : `Every ${(intervalMs / 1000).toFixed(1)}s: ${text}\n\n`;
  for (;;) {
    if (isTerminal(context.channels.get(1))) await context.runner.runWords(context, ['clear', '-x']);
    await print(context, title);
    await runToEnd(subshellOf(context), (subshell) => runText(subshell, text));
    await waitAtMost(context, intervalMs, () => context.task.signal !== undefined);
    context.task.throwIfSignalled();
  }
};

/** Programs that run other commands, wait, or show the surroundings. */
export const launchers: Readonly<Record<string, Command>> = {
  env,
  printenv,
  sleep,
  timeout,
  watch,
  nohup: (context, words) => launch(subshellOf(context), words),
  clear: (context) => print(context, clearScreen).then(() => 0),
  whoami: (context) => printLines(context, [context.state.system.user.name]),
};
