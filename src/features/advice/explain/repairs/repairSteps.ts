import { shellText } from '../../../../base/text/shell';
import type { ClusterNode } from '../../../../sim/model/cluster';
import type { TrialChange, TrialStep, Words } from '../diagnosis/trials';

/** A step of a repair that a user can type. */
export type CommandStep =
  | { readonly kind: 'command'; readonly words: Words; readonly mayRepeat?: true }
  | { readonly kind: 'start'; readonly role: 'broker' | 'controller'; readonly ids: readonly string[] };

/** Only a trial can make a `change`, because no command does exactly that. */
export type RepairStep = CommandStep | { readonly kind: 'change'; readonly apply: TrialChange };

/** A command that is never joined with another one. */
export const commandStep = (words: Words): CommandStep => ({ kind: 'command', words });

/** The steps that bring nodes back: `resume` for frozen processes, `start` for the others. */
export function stepsThatStart(nodes: readonly ClusterNode[]): readonly CommandStep[] {
  const idsOf = (some: readonly ClusterNode[]) => some.map(({ id }) => String(id)).sort();
  const frozenIds = idsOf(nodes.filter(({ process }) => process === 'paused'));
  const down = nodes.filter(({ process }) => process !== 'paused');
  const controllerIds = idsOf(down.filter(({ role }) => role === 'controller'));
  const brokerIds = idsOf(down.filter(({ role }) => role !== 'controller'));
  const steps: CommandStep[] = [];
  if (frozenIds.length > 0) steps.push(commandStep(['kafka-lab', 'fault', 'resume', ...frozenIds]));
  if (controllerIds.length > 0) steps.push({ kind: 'start', role: 'controller', ids: controllerIds });
  if (brokerIds.length > 0) steps.push({ kind: 'start', role: 'broker', ids: brokerIds });
  return steps;
}

/** The steps as a user types them. */
export function commandsOf(steps: readonly CommandStep[]): readonly Words[] {
  return joined(steps)
    .filter((step) => step.kind !== 'change')
    .map(wordsOf);
}

export function trialStepsOf(steps: readonly RepairStep[]): readonly TrialStep[] {
  return joined(steps).map((step) => (step.kind === 'change' ? step.apply : wordsOf(step)));
}

function wordsOf(step: CommandStep): Words {
  return step.kind === 'start' ? ['kafka-lab', step.role, 'start', ...step.ids] : step.words;
}

/** Leaves out repeated commands, and starts nodes together: a voter alone may find no majority. */
function joined(steps: readonly RepairStep[]): readonly RepairStep[] {
  const result: RepairStep[] = [];
  for (const step of steps) {
    const mayRepeat = step.kind === 'command' && step.mayRepeat;
    if (!mayRepeat && result.some((earlier) => isSameCommand(earlier, step))) continue;
    const last = result.at(-1);
    if (step.kind === 'start' && last?.kind === 'start' && last.role === step.role) {
      result[result.length - 1] = { ...last, ids: [...last.ids, ...step.ids] };
    } else result.push(step);
  }
  return result;
}

function isSameCommand(one: RepairStep, other: RepairStep): boolean {
  return one.kind !== 'change' && other.kind !== 'change' && shellText(wordsOf(one)) === shellText(wordsOf(other));
}
