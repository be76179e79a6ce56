import { countPhrase } from '../../../base/text/phrase';
import type { CliContext } from '../../common/command/context';
import { compareFile } from '../../course/labs/commands/run';
import type { TestResult } from './testResult';

/** Runs the console blocks of a file as `lab run` does. The file is its own golden file. */
export async function testMarkdown(
  context: CliContext,
  path: string,
  update: boolean,
): Promise<Omit<TestResult, 'realMs'>> {
  const { differences, isUpdated } = await compareFile(context, path, update);
  const result = { path, golden: path, isUpdated, runs: 1, clusterMs: 0 };
  if (update || differences.length === 0) return { ...result, failure: undefined, details: [], isDifference: false };
  const details = differences.flatMap(({ line, profile, command, lines }) => [
    `  ${path}:${line}: ${profile === '' ? '' : `${profile}: `}$ ${command}`,
    ...lines,
  ]);
  const failure = ['the output of {0} differs', countPhrase(differences.length, 'command')] as const;
  return { ...result, failure, details, isDifference: true };
}
