import { simpleCommandsOf } from '../../../../base/text/typedWords';
import type { ConsoleEntry } from '../format/lab';

/** The last line of a sample whose command must fail without an error message. */
const recordPattern = /^\[exit code \d+\]\s*$(?![\s\S])/m;

export const withoutExitRecord = (sample: string): string => sample.replace(recordPattern, '');

/**
 * The output as a sample must show it. A failure needs a record, unless the output is its error message.
 * @param hasToolFailed the last tool that the command has called has reported a problem
 */
export function withExitRecord(
  { command, expectedOutput }: ConsoleEntry,
  { output, exitCode }: { readonly output: string; readonly exitCode: number },
  hasToolFailed: boolean,
): string {
  if (exitCode === 0) return output;
  const mayBeError = simpleCommandsOf(command).length === 1 || (hasToolFailed && !command.includes('/dev/null'));
  const showsError = output !== '' && mayBeError && !recordPattern.test(expectedOutput);
  return showsError ? output : `${output}[exit code ${exitCode}]\n`;
}
