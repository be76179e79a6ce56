import type { Message } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import { courseLabs, startCommand } from './course';
import { withLabProgress } from './listedLab';

/** Says how far the learner is on the core path. Undefined if the learner has started none of its labs. */
export function placeOnCorePath(context: CliContext): Message | undefined {
  const labs = withLabProgress(
    context,
    courseLabs(context.packageFolder, 'en').filter(({ isCore }) => isCore),
  );
  if (labs.every(({ state }) => state === 'new')) return undefined;
  const open = labs.filter(({ state }) => state !== 'done');
  const next = open.find(({ state }) => state === 'begun') ?? open[0];
  if (!next) return ['You have finished the core path.'];
  return [
    'Core path: {0} of {1} labs done. Go on: {2}',
    labs.length - open.length,
    labs.length,
    startCommand(next.lab),
  ];
}
