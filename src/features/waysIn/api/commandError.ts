import { translatorFor } from '../../../base/text/language';
import { shellText } from '../../../base/text/shell';
import { interruptedExitCode } from '../../../host/process/exitCodes';
import type { Cluster, CommandError, Language, RunResult } from './types';

/** The message shows only this many last characters of each stream. The error's fields have the whole output. */
const maxShownLength = 4000;

/** The error for a command whose exit code is not 0. */
export function commandError(
  typed: Parameters<Cluster['run']>[0],
  result: RunResult,
  language: Language | undefined,
): CommandError {
  const translate = translatorFor(language);
  const command = typeof typed === 'string' ? typed.trim() : shellText(typed.map(String));
  const lines = [translate(['The command failed with exit code {0}: {1}', String(result.exitCode), command])];
  if (result.exitCode === interruptedExitCode)
    lines.push(
      translate([
        'A command would have waited for ever, so it was ended as Ctrl-C does. With set -e, that ends the script',
      ]),
    );
  // Some of Kafka's tools print their errors to standard output.
  for (const text of [result.stdout.trimEnd(), result.stderr.trimEnd()])
    if (text !== '') lines.push(text.length > maxShownLength ? `...${text.slice(-maxShownLength)}` : text);
  return Object.assign(new Error(lines.join('\n')), { name: 'CommandError' as const, command, ...result });
}
