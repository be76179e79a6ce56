import { calculate } from '../arithmetic';
import { type Command, complain, printLines } from '../context';
import {
  ArithmeticError,
  CommandError,
  FatalError,
  Leave,
  LineError,
  LoopJump,
  Unsupported,
  usageExitCode,
} from '../errors';
import { expandHereText } from '../expansion';
import { noteLeave } from '../handling';
import { runText } from '../parse';
import { parseOptions, wholeNumber } from './options';
import { source } from './scripts';
import { trap } from './trap';

const leave =
  (what: Leave['what']): Command =>
  (context, [code, ...others]) => {
    if (what === 'function' && !context.isInFunction && !context.isSourced) {
      throw new CommandError("can only `return' from a function or sourced script", usageExitCode);
    }
    const name = what === 'shell' ? 'exit' : 'return';
    const beforeTrap = what === 'shell' ? context.trap?.exitCode : undefined;
    noteLeave(context, code !== undefined);
    if (code === undefined) throw new Leave(what, beforeTrap ?? context.state.exitCode);
    if (others.length > 0) throw new LineError(`${name}: too many arguments`);
    if (/^\s*[-+]?\d+\s*$/.test(code)) throw new Leave(what, Number(BigInt(code) & 0xffn));
    complain(context, `${name}: ${code}: numeric argument required`);
    throw new Leave(what, usageExitCode);
  };

const jump =
  (kind: LoopJump['kind']): Command =>
  ({ loopDepth }, [levels = '1', ...others]) => {
    if (loopDepth === 0) throw new CommandError("only meaningful in a `for', `while', or `until' loop", 0);
    if (!/^[-+]?\d+$/.test(levels)) throw new FatalError(`${kind}: ${levels}: numeric argument required`, 128);
    if (others.length > 0) throw new LineError(`${kind}: too many arguments`);
    if (Number(levels) < 1) throw new LineError(`${kind}: ${levels}: loop count out of range`);
    throw new LoopJump(kind, Math.min(Number(levels), loopDepth));
  };

const caller: Command = (context, [depth]) => {
  const [call, outer] = context.state.calls.slice(wholeNumber(depth ?? '0'));
  if (call && depth === undefined) return printLines(context, [`${call.line} ${outer?.file ?? 'NULL'}`]);
  return call && outer ? printLines(context, [`${call.line} ${outer.name} ${outer.file}`]) : 1;
};

/** The builtins that decide what runs next. */
export const controlBuiltins: Readonly<Record<string, Command>> = {
  ':': () => 0,
  true: () => 0,
  false: () => 1,
  exit: leave('shell'),
  return: leave('function'),
  break: jump('break'),
  continue: jump('continue'),
  eval: (context, args) => runText(context, parseOptions(args, '').operands.join(' '), context.state.line),
  source,
  '.': source,
  trap,
  caller,
  // The caller has already kept the redirections.
  exec: async (context, args) => {
    const { options, operands } = parseOptions(args, 'a:cl');
    if (options.size > 0) throw new Unsupported(`exec ${args[0]}`);
    if (operands.length === 0) return 0;
    context.state.traps.clear();
    throw new Leave('shell', await context.runner.runWords(context, operands));
  },
  let: async (context, expressions) => {
    let value = 0n;
    try {
      for (const expression of expressions) value = calculate(context, await expandHereText(context, expression));
    } catch (error) {
      throw error instanceof ArithmeticError ? new CommandError(error.message) : error;
    }
    return Number(value === 0n);
  },
};
