import type { Words } from '../diagnosis/trials';

/** Each step needs a trial. A longer fix repeats one command for many topics or brokers. */
const maxTriedSteps = 6;

/** Such a step changes the cluster even if no partition needs the node, as with a third voter. */
const bringsNodeBack = ([, , verb]: Words): boolean => verb === 'start' || verb === 'resume';

/**
 * The steps of a fix are guessed from the state, so it is tried without each one, the last first.
 * @param tryShorter returns the fix with these commands, if it does as much as `best`
 */
export async function withoutIdleSteps<Fix extends { readonly commands: readonly Words[] }>(
  whole: Fix,
  tryShorter: (commands: readonly Words[], best: Fix) => Promise<Fix | undefined>,
): Promise<Fix> {
  let best = whole;
  if (whole.commands.length > maxTriedSteps) return whole;
  for (let index = whole.commands.length - 1; index >= 0 && best.commands.length > 1; index--) {
    if (!bringsNodeBack(best.commands[index]!))
      best = (await tryShorter(best.commands.toSpliced(index, 1), best)) ?? best;
  }
  return best;
}
