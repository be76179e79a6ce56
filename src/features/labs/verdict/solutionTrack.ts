import type { LabAttempt } from '../labAttempt';
import type { StepCommand, StepCommands } from './stepCommands';
import { positionOf, type StepMoment } from './stepMoment';

const withoutLayout = (command: string): string => command.replaceAll('\\\n', '').replaceAll(/\s+/g, ' ').trim();

/** A learner may leave out a command that only shows something. A consumer also moves the clock. */
const mayBeLeftOut = ({ shape }: StepCommand): boolean =>
  !shape || !(shape.changes || shape.action.includes('consumer'));

/** Knows whether a learner has typed exactly the step's solution so far. Then no trial is needed, which can be slow. */
export class SolutionTrack {
  private latest: { readonly moment: StepMoment; readonly nextIndex: number } | undefined;

  /** Must get each line that has changed the cluster. */
  follows(attempt: LabAttempt, commands: StepCommands, line: string, before: StepMoment, after: StepMoment): boolean {
    const from = this.nextIndexAt(attempt, before);
    this.latest = undefined;
    if (from === undefined) return false;
    const isTyped = ({ text }: StepCommand) => withoutLayout(text) === withoutLayout(line);
    const index = commands.all.findIndex((each, at) => at >= from && (isTyped(each) || !mayBeLeftOut(each)));
    const command = commands.all[index];
    // The learner's file or variable may differ from the solution's.
    if (!command || !isTyped(command) || line.includes('$') || commands.withItsFile(command).length > 1) return false;
    this.latest = { moment: after, nextIndex: index + 1 };
    return true;
  }

  private nextIndexAt(attempt: LabAttempt, { lab, step, position }: StepMoment): number | undefined {
    const { moment, nextIndex } = this.latest ?? {};
    if (moment?.lab === lab && moment.step === step && moment.position === position) return nextIndex;
    return attempt.readStepStart(positionOf) === position ? 0 : undefined;
  }
}
