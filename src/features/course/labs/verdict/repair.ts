import type { Repair } from '../../../../storage/files/stepRuns';
import { isFinal } from '../../../common/harm/harm';
import type { Stuck } from '../attempt/labAdvisor';
import type { LabAttempt } from '../attempt/labAttempt';
import { restoringLine } from '../operator/fileDamage';
import type { Remark } from './remarks';
import type { StepCommands } from './stepCommands';
import { positionOf } from './stepMoment';

// After a mistake, the step's own command often cannot work. So the guide offers what the terminal has named.

/** What the terminal tells the learner to run before the step's commands. Undefined if they only need to try again. */
export function repairAfter(attempt: LabAttempt, verdict: Remark | { readonly stuck: Stuck }): Repair | undefined {
  const command = 'stuck' in verdict ? repairOfHarm(verdict.stuck) : repairIn(verdict);
  return command === undefined ? undefined : { command, position: attempt.read(positionOf) };
}

function repairOfHarm({ harms: [harm] = [], isBeyondRepair, repair, wayBack, files }: Stuck): string {
  if (files) return restoringLine(files) ?? wayBack;
  if (!harm) return repair ?? wayBack;
  return isFinal(harm) || isBeyondRepair ? wayBack : (harm.repair ?? wayBack);
}

function repairIn({ next: [first, second] }: Remark): string | undefined {
  if (typeof first !== 'string') return undefined;
  // A command that writes a missing file leaves no trace, so the command that reads the file comes with it.
  const readsItsFile = !first.startsWith('kafka-lab ') && typeof second === 'object' && !second.isHidden;
  return readsItsFile ? `${first}\n${second.text}` : first;
}

/** The repair that was named last, until the learner changes the cluster or runs a command of the step. */
export function openRepair(attempt: LabAttempt, { runs, matches }: StepCommands): string | undefined {
  const at = runs.findLastIndex(({ repair }) => repair !== undefined);
  const repair = runs[at]?.repair;
  if (!repair || attempt.read(positionOf) !== repair.position) return undefined;
  const hasGoneOn = matches.some(
    ({ run, hasWorked }) => hasWorked && run.problem === undefined && runs.indexOf(run) > at,
  );
  return hasGoneOn ? undefined : repair.command;
}
