import { unlessFailed } from '../../../base/unlessFailed';
import { terminalCanvas } from '../../common/command/canvas';
import type { CliContext } from '../../common/command/context';
import { isBesideGuide } from '../../common/command/guide';
import { ignoreFailedSearch } from '../../common/command/hint';
import type { LabAttempt } from '../../course/labs/attempt/labAttempt';
import { printRemark } from '../../course/labs/commands/remark';
import { momentOf, type StepMoment } from '../../course/labs/verdict/stepMoment';
import { LineJudge } from '../../course/labs/verdict/verdict';
import { activeAttempt } from './promptSteps';
import { StepPicture } from './stepPicture';

/** Follows the lines of one prompt while a lab is active, and answers each one with a picture and a verdict. */
export class LabCoach {
  private readonly judge = new LineJudge();
  private before: StepMoment | undefined;
  private picture: StepPicture | undefined;

  beforeLine(context: CliContext): void {
    this.picture = undefined;
    // The line may be the one that repairs a damaged lab.
    this.before = unlessFailed(() => {
      const attempt = activeAttempt(context);
      // The page has a picture of its own. In a lab without reasons, the learner must find out what happens.
      if (attempt?.lab.frontMatter.reasons && !isBesideGuide(context)) this.picture = new StepPicture(attempt);
      return attempt && momentOf(attempt);
    });
  }

  async afterLine(context: CliContext, line: string, exitCode: number): Promise<void> {
    const attempt = activeAttempt(context);
    if (!attempt) return;
    // A command such as `lab reset` has filled the screen with the step's text.
    if (!/^kafka-lab lab\b/.test(line)) await this.drawChanges(context, attempt);
    // The line may have removed or damaged the lab's cluster. The prompt reports that itself.
    const verdict = await this.judge.judge(attempt, line, exitCode, this.before).catch(ignoreFailedSearch);
    if (verdict?.kind === 'done') await context.runAttached('kafka-lab', ['lab', 'check']);
    else if (verdict && verdict.kind !== 'nothing') await printRemark(context, attempt, verdict);
  }

  private async drawChanges(context: CliContext, attempt: LabAttempt): Promise<void> {
    const canvas = await terminalCanvas(context);
    // Damaged records must not end the shell.
    for (const line of unlessFailed(() => this.picture?.changes(attempt, canvas)) ?? []) context.out(line);
  }
}
