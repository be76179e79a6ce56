import { shellQuote } from '../../../base/text/shell';
import { type Command, printLines } from '../context';
import { Unsupported, usageExitCode } from '../errors';
import { signalNamed, signalNames, trapNames } from '../signals';
import { parseOptions } from './options';

export const trap: Command = (context, args) => {
  const { state } = context;
  const { options, operands } = parseOptions(args, 'lp');
  if (options.has('l')) throw new Unsupported('trap -l');
  if (operands.length === 0 || options.has('p')) {
    const traps = state.parentTraps ?? state.traps;
    const names = operands.length > 0 ? operands.map((text) => signalNamed(text)) : trapNames;
    const describe = (name: string) =>
      `trap -- ${shellQuote(traps.get(name)!)} ${signalNames.indexOf(name) > 0 ? 'SIG' : ''}${name}`;
    return printLines(context, names.filter((name) => traps.has(name)).map(describe));
  }
  const hasOnlySignals = operands.length === 1 || /^\d+$/.test(operands[0]!);
  const [command = '', ...texts] = hasOnlySignals ? ['-', ...operands] : operands;
  state.parentTraps = undefined;
  for (const text of texts) {
    const name = signalNamed(text, operands.length === 1 ? usageExitCode : 1);
    if (command === '-') state.traps.delete(name);
    else if (name === 'DEBUG') throw new Unsupported('trap DEBUG');
    else state.traps.set(name, command);
  }
  return 0;
};
