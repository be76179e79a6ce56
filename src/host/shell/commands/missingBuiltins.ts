import type { Command } from '../context';
import { CommandError, Unsupported } from '../errors';

const refusal =
  (name: string): Command =>
  () => {
    throw new Unsupported(name);
  };

/** A setting for the process or the prompt does not change what a script prints. A question has no answer. */
const withoutEffect =
  (name: string): Command =>
  (_, args) => {
    if (args.every((word) => word.startsWith('-'))) throw new Unsupported(name);
    throw new CommandError('has no effect in this shell', 0);
  };

/** The builtins of bash that the shell lacks. "command not found" would let a script go on. */
export const missingBuiltins: ReadonlyMap<string, Command> = new Map([
  ...'bg compgen compopt enable fc help history logout suspend times'
    .split(' ')
    .map((name) => [name, refusal(name)] as const),
  ...['bind', 'complete', 'ulimit', 'umask'].map((name) => [name, withoutEffect(name)] as const),
]);
