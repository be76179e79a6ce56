import { countPhrase } from '../../../base/text/phrase';
import type { CliContext } from '../../common/command/context';
import { conditionAdvice } from '../../common/command/scripts/setUpAdvice';
import { compareFile } from '../../course/labs/commands/run';
import { refuseLinkOutOfProject } from './scriptProject';
import type { PendingResult } from './testResult';

/** Runs the console blocks of a file as `lab run` does. The file is its own golden file. */
export async function testMarkdown(
  context: CliContext,
  path: string,
  { update, isInBash }: { readonly update: boolean; readonly isInBash: boolean },
): Promise<PendingResult> {
  if (update) refuseLinkOutOfProject(path);
  const { differences, isUpdated } = await compareFile(context, path, { update, shell: isInBash });
  const result = { path, golden: path, isUpdated, isInBash, runs: 1, clusterMs: 0 };
  const placeOf = ({ line, profile, command }: (typeof differences)[number]) => ({
    file: path,
    line,
    command: profile === '' ? command : `${command}  # ${profile}`,
  });
  const withAssert = differences.find(({ hasFailedAssert }) => hasFailedAssert);
  if (withAssert) {
    const printed = withAssert.lines.filter((line) => line.startsWith('+')).map((line) => line.slice(2));
    return {
      ...result,
      failure: {
        reason: ['an assert fails'],
        place: placeOf(withAssert),
        message: printed.join('\n'),
        hint: conditionAdvice,
      },
    };
  }
  if (update || differences.length === 0) return { ...result, failure: undefined };
  const diff = differences.map((difference) => ({ place: placeOf(difference), lines: difference.lines }));
  const reason = ['the output of {0} differs', countPhrase(differences.length, 'command')] as const;
  return { ...result, failure: { reason, place: diff[0]!.place }, diff, isAcceptable: true };
}
