import { unlessFailed } from '../../../base/unlessFailed';
import type { CliContext } from '../../common/command/context';
import { practiceServer } from '../../course/practice/format/variation';
import { Round } from '../../course/practice/round/round';
import type { CompletionSources, Completions } from './candidates';
import { complete, type TypedLine } from './complete';

/** The values of these options are the same in each exercise of a release. */
const neutralOption =
  /^--(?:(?:add-|delete-)?config|override|entity-type|isolation-level|offset|bootstrap-controller)$/;

/**
 * Of an exercise's cluster, Tab offers only the address and the names that the learner has been given. It offers no
 * numbers, which would show the stopped brokers or the count of partitions.
 */
export async function completeInRound(
  line: TypedLine,
  sources: CompletionSources,
  context: CliContext,
): Promise<Completions> {
  let isFromCluster = false;
  const read: CompletionSources['read'] = (action) => {
    isFromCluster = true;
    return sources.read(action);
  };
  const completions = await complete(line, { ...sources, read });
  if (completions === 'files' || !isFromCluster || neutralOption.test(line.before.at(-1) ?? '')) return completions;
  const goal = unlessFailed(() => Round.active(context).exercise.goal) ?? '';
  const givenNames = [...practiceServer.split(' '), ...(goal.match(/[\w.-]*[\w-]/g) ?? [])];
  return completions.filter(({ text }) => /\D/.test(text) && givenNames.includes(text));
}
