import { shellQuote } from '../../../base/text/shell';
import { type Command, printLines } from '../context';
import { CommandError, Unsupported, usageExitCode } from '../errors';
import { parseOptions } from './options';

/** The signals of Linux. The index is the number. */
const signals: readonly string[] = (
  'EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU ' +
  'URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'
).split(' ');
const events: readonly string[] = [...signals, 'DEBUG', 'ERR', 'RETURN'];

function eventNamed(text: string, exitCode = 1): string {
  const name = /^\s*\d+\s*$/.test(text) ? signals[Number(text)] : text.toUpperCase().replace(/^SIG/, '');
  if (name === undefined || !events.includes(name))
    throw new CommandError(`${text}: invalid signal specification`, exitCode);
  return name;
}

export const trap: Command = (context, args) => {
  const { state } = context;
  const { options, operands } = parseOptions(args, 'lp');
  if (options.has('l')) throw new Unsupported('trap -l');
  if (operands.length === 0 || options.has('p')) {
    const traps = state.parentTraps ?? state.traps;
    const names = operands.length > 0 ? operands.map((text) => eventNamed(text)) : events;
    const describe = (name: string) =>
      `trap -- ${shellQuote(traps.get(name)!)} ${signals.indexOf(name) > 0 ? 'SIG' : ''}${name}`;
    return printLines(context, names.filter((name) => traps.has(name)).map(describe));
  }
  const hasOnlyEvents = operands.length === 1 || /^\d+$/.test(operands[0]!);
  const [command = '', ...texts] = hasOnlyEvents ? ['-', ...operands] : operands;
  state.parentTraps = undefined;
  for (const text of texts) {
    const name = eventNamed(text, operands.length === 1 ? usageExitCode : 1);
    if (command === '-') state.traps.delete(name);
    else if (name === 'DEBUG') throw new Unsupported('trap DEBUG');
    else state.traps.set(name, command);
  }
  return 0;
};
