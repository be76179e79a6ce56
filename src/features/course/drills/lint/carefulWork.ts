import { isPreferredElection } from '../playing/moves';
import type { Edit, Moment } from '../scoring/controls';
import { isEditOf, type Leftover } from '../scoring/leftovers';
import { countedChanges, isHarmful, type PlayedMove } from '../scoring/playedMove';

interface Judged {
  readonly steps: readonly PlayedMove[];
  readonly leftovers: readonly Leftover[];
}

const safeSetting = /(?:^|=)(?:auto\.create\.topics|delete\.topic|unclean\.leader\.election)\.enable=false$/i;

/**
 * Takes back the penalties for test records, safer defaults, and leaders that leave a slow broker for a while. It runs
 * after all other rules, and never for the solution, so it cannot lower a score.
 */
export function withCarefulWork({ steps, leftovers }: Judged, best: Judged, atAlert: Moment, release: string): Judged {
  const remaining = leftovers.filter((each) => each.isHarmful || !each.edits.every(isCarefulEdit));
  const hasBadDisk = atAlert.condition.defects.some(({ part }) => part === 'disk');
  const restarts = restartsForSafety(steps);
  const judge = (original: PlayedMove): PlayedMove => {
    const { move, edits } = original;
    const movesLeaders = isPreferredElection(move, release) || hasOnly(edits, ({ after }) => after?.kind === 'order');
    // The slow broker becomes a follower in the ISR, so writes time out until it has left the ISR.
    const played = hasBadDisk && movesLeaders ? { ...original, broken: [] } : original;
    if (isHarmful(played) || remaining.some(({ cause }) => cause === move)) return played;
    const isCareful = movesLeaders || restarts.has(original) || hasOnly(edits, isCarefulEdit);
    const isExtra = countedChanges(played) > 0 && !edits.some((edit) => isEditOf(best, edit) && !isProcess(edit));
    return played.isCountedAsLeftover || (isCareful && isExtra) ? { ...played, freeReason: 'careful' } : played;
  };
  return { steps: steps.map(judge), leftovers: remaining };
}

function hasOnly(edits: readonly Edit[], test: (edit: Edit) => boolean): boolean {
  return edits.length > 0 && edits.every(test);
}

function isProcess({ after }: Edit): boolean {
  return after?.kind === 'process';
}

function isCarefulEdit({ before, after }: Edit): boolean {
  if (after?.kind === 'order') return after.nodes[0] === before?.nodes[0];
  return after?.kind === 'records' || safeSetting.test(`${after?.setting}=${after?.value}`);
}

/** The starts with a safe setting, and their stops. A value that equals Kafka's default is no edit, so words decide. */
function restartsForSafety(steps: readonly PlayedMove[]): ReadonlySet<PlayedMove> {
  const restarts = new Set<PlayedMove>();
  for (const [index, start] of steps.entries()) {
    if (!start.move.words.some((word) => safeSetting.test(word))) continue;
    for (const { name } of start.edits.filter(isProcess)) {
      const stop = steps.slice(0, index).findLast(({ edits }) => edits.some((edit) => edit.name === name));
      if (stop) restarts.add(stop).add(start);
    }
  }
  return restarts;
}
