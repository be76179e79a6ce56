import { unlessFailed } from '../../base/unlessFailed';
import type { CliContext } from '../command/context';
import { printRemark } from '../labs/commands/remark';
import { LineJudge, momentOf, type StepMoment } from '../labs/verdict/verdict';
import { activeAttempt } from './promptSteps';

/** Follows the lines of one prompt while a lab is active, and answers each one with its verdict. */
export class LabCoach {
  private readonly judge = new LineJudge();
  private before: StepMoment | undefined;

  beforeLine(context: CliContext): void {
    // The line may be the one that repairs a damaged lab.
    this.before = unlessFailed(() => {
      const attempt = activeAttempt(context);
      return attempt && momentOf(attempt);
    });
  }

  async afterLine(context: CliContext, line: string): Promise<void> {
    const attempt = activeAttempt(context);
    if (!attempt) return;
    const verdict = await this.judge.judge(attempt, line, this.before);
    if (verdict.kind === 'done') await context.runAttached('kafka-lab', ['lab', 'check']);
    if (verdict.kind === 'wrong') await printRemark(context, attempt, verdict);
  }
}
