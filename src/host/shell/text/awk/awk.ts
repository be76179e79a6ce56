import { parseOptions } from '../../commands/options';
import type { Command } from '../../context';
import { textOf } from '../../rawBytes';
import { readNamed } from '../lines';
import { Interpreter } from './interpreter';
import { parseAwk } from './parser';
import { assignWord } from './streams';
import { fatal, inputValue } from './values';

/** The awk of POSIX, with `gensub`, `strftime`, `systime` and the array of `match` from GNU's. */
export const awk: Command = async (context, args) => {
  const { operands, list, valuesOf } = parseOptions(args, 'F:f:v:', { assign: 'v', 'field-separator': 'F', file: 'f' });
  const words = [...operands];
  const sources: string[] = [];
  for (const name of valuesOf('f')) sources.push(textOf(await readNamed(context, name)));
  if (sources.length === 0) sources.push(...words.splice(0, 1));
  if (sources.length === 0) throw fatal('usage: awk [-F separator] [-v name=value] PROGRAM [FILE]...');
  const interpreter = new Interpreter(context, parseAwk(sources.join('\n')));
  const { memory } = interpreter;
  for (const [name, value] of Object.entries(context.state.variables.environment()))
    memory.array('ENVIRON').set(name, inputValue(value));
  for (const [index, word] of ['awk', ...words].entries()) memory.array('ARGV').set(String(index), inputValue(word));
  memory.set('ARGC', words.length + 1);
  for (const [letter, value] of list) {
    if (letter !== 'f' && !assignWord(memory, letter === 'F' ? `FS=${value}` : value))
      throw fatal(`-v needs name=value, not ${value}`);
  }
  return interpreter.run();
};
