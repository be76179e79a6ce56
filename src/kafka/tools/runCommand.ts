import type { JavaException } from '../../base/jvm/exception';
import { runWaiting, type Waiting } from '../../base/waiting';
import { CallFailed } from '../clients/callFailures';
import type { OutputLine, ParseOutcome } from '../parsing/parseOutcome';
import { openAdminFor } from './adminSession';
import { failUncaught } from './failures';
import { Thrown, type ThrownIn, ToolExit } from './thrown';
import type { BasicContext, ToolOutput } from './tool';

/**
 * Prints a tool's exception and returns the exit code.
 * @param thrownIn the phase that threw: 'command', or 'options' for everything before the command
 * @param options undefined if reading the options failed
 */
export type ExceptionHandler<O> = (
  context: BasicContext,
  thrown: JavaException,
  thrownIn: ThrownIn,
  options?: O,
) => number;

/**
 * Prints the parser's output, and runs the command if the options are valid. Returns the exit code.
 * @param run runs the command; may return an exit code, default 0
 */
export async function runCommand<O>(
  context: BasicContext,
  parsed: ParseOutcome<O>,
  run: (options: O) => Waiting<unknown> | Promise<number> | number | undefined,
  fail: ExceptionHandler<O> = failUncaught,
): Promise<number> {
  context.noteParsed?.(parsed);
  if (parsed.kind !== 'ok' && parsed.client) {
    try {
      openAdminFor(context, parsed.client.options);
    } catch (error) {
      if (!(error instanceof Thrown)) throw error;
      print(context, parsed.client.linesBefore);
      return fail(context, error.thrown, parsed.client.thrownIn);
    }
  }
  print(context, parsed.lines);
  if (parsed.kind === 'usage') return parsed.exitCode; // Any early exit: --help, --version or an invalid option.
  if (parsed.kind !== 'ok') return fail(context, parsed, parsed.thrownIn);
  const { options } = parsed;
  try {
    const work = run(options);
    const exitCode = await (typeof work === 'object' && 'next' in work ? runWaiting(work) : work);
    return typeof exitCode === 'number' ? exitCode : 0;
  } catch (error) {
    if (error instanceof Thrown || error instanceof CallFailed) context.reportProblem?.({ fatal: error.thrown });
    if (error instanceof Thrown) return fail(context, error.thrown, error.thrownIn, options);
    if (error instanceof CallFailed) return fail(context, error.thrown, 'command', options);
    if (!(error instanceof ToolExit)) throw error;
    context.reportProblem?.({ kind: 'Refused', message: error.message });
    print(context, error.lines);
    return 1;
  }
}

function print(context: ToolOutput, lines: readonly OutputLine[]): void {
  for (const line of lines) {
    if (line.stream === 'stdout') context.out(line.text);
    else context.err(line.text, line.unterminated ? '' : '\n');
  }
}
