import { type Context, complain, errorText, printError } from './context';
import { ArithmeticError, LineError, WrongSyntax } from './errors';
import { readLine, readStatements } from './parser/commands';
import { Scanner } from './parser/scanner';
import type { Statements } from './syntax';
import { noteWrongSyntax } from './watching';

/** A scanner for a text that belongs to the running line, unless it has its own `firstLine`. */
export function scannerOf(context: Context, text: string, firstLine = context.state.line): Scanner {
  const { options, aliases } = context.state;
  const aliasOf = (name: string) => (options.has('expand_aliases') ? aliases.get(name) : undefined);
  const warn = (message: string, line: number) => complain(context, message, line);
  return new Scanner(text, { firstLine, aliasOf, warn }, readStatements);
}

/** @throws WrongSyntax */
export function parse(context: Context, text: string): Statements {
  const scanner = scannerOf(context, text);
  const statements = readStatements(scanner);
  if (scanner.next !== '') throw scanner.unexpected();
  return statements;
}

/** Runs commands in the shell of the context. Like bash, it reads a line only after the line before it has run. */
export async function runText(context: Context, text: string, firstLine = 1): Promise<number> {
  const { state, runner } = context;
  const scanner = scannerOf(context, text, firstLine);
  let exitCode = 0;
  for (;;) {
    try {
      const start = scanner.at;
      const statements = readLine(scanner);
      if (!statements) return exitCode;
      if (state.options.has('verbose')) printError(context, scanner.sourceFrom(start));
      exitCode = await runner.runStatements(context, statements);
    } catch (error) {
      if (error instanceof WrongSyntax) {
        complain(context, error.message, error.line);
        noteWrongSyntax(context, error);
        return error.exitCode;
      }
      if (!(error instanceof LineError) || state.subshellDepth > 0 || state.options.has('posix')) throw error;
      if (state.options.has('errexit') && !(error instanceof ArithmeticError)) throw error;
      printError(context, `${errorText(context, error)}\n`);
      exitCode = error.exitCode;
      state.exitCode = exitCode;
    }
  }
}
