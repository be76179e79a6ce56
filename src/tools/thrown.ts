import { CallFailed } from '../clients/callFailures';
import { exceptionOf, type JavaException } from '../clients/exceptions';
import type { OutputLine } from '../parsing/parseOutcome';
import type { Failure } from '../protocol/errors';

/** The phase in which a tool throws an exception: before it catches any, or during its command. */
export type ThrownIn = 'options' | 'command';

/** A Java exception that a tool throws. */
export class Thrown extends Error {
  constructor(
    readonly thrown: JavaException,
    readonly thrownIn: ThrownIn = 'command',
  ) {
    super(thrown.message ?? '');
  }
}

/** Stops the tool after these lines (System.exit, or a usage text that is printed while the command runs). */
export class ToolExit extends Error {
  constructor(
    readonly lines: readonly OutputLine[],
    readonly exitCode = 1,
  ) {
    super(lines[0]?.text);
  }
}

/** Stops the tool with one line on standard error, as for a TerseException. */
export function exitError(message: string): ToolExit {
  return new ToolExit([{ stream: 'stderr', text: message }]);
}

/** Runs a step that the tool does before it catches exceptions, for example creating its client. @throws Thrown */
export function beforeCommand<T>(step: () => T): T {
  try {
    return step();
  } catch (error) {
    if (error instanceof Thrown || error instanceof CallFailed) throw new Thrown(error.thrown, 'options');
    throw error;
  }
}

/** Returns the outcome, or throws its exception. @throws Thrown */
export function orThrow<T extends object>(outcome: T | { readonly thrown: JavaException }): T {
  if ('thrown' in outcome) throw new Thrown(outcome.thrown);
  return outcome;
}

/** Throws the first failure. @throws Thrown */
export function throwFirst(results: readonly Failure[]): void {
  const failed = results.find(({ errorCode }) => errorCode !== 'NONE');
  if (failed) throw new Thrown(exceptionOf(failed));
}
