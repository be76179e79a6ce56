import { unlessFailed } from '../../../base/unlessFailed';
import { notFoundExitCode } from '../../../host/process/exitCodes';
import { stepRunsIn } from '../../../storage/files/stepRuns';
import type { ByActivity } from '../../common/activity/activity';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { ignoreFailedSearch } from '../../common/command/hints/hint';
import { phraseInLesson } from '../../common/command/hints/labAdvice';
import { localized } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import { isBesideGuide } from '../../common/command/printing/guide';
import type { LabAttempt } from '../../course/labs/attempt/labAttempt';
import { momentOf, type StepMoment } from '../../course/labs/verdict/stepMoment';
import { LineJudge } from '../../course/labs/verdict/verdict';
import type { PracticeCoach } from '../../course/practice/commands/coach';
import { BrokerLogs } from '../../operations/servers/brokerLogs';
import { hintAtAnswer } from './bareAnswers';
import { activeAttempt } from './promptSteps';
import { StepPicture } from './stepPicture';

/** Follows the lines of one prompt while a lab is active, and answers each one with a picture and a verdict. */
export class LabCoach {
  private readonly judge = new LineJudge();
  private readonly logs = new BrokerLogs();
  private practice: PracticeCoach | undefined;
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
    // These commands leave a cluster that is not the learner's work.
    if (/^kafka-lab (?:learn|lab skip)\b/.test(line)) return;
    if (exitCode === notFoundExitCode) await hintAtAnswer(context, line);
    const judges: ByActivity<() => Promise<void>> = {
      lab: () => this.judgeStep(context, line, exitCode),
      round: () => this.judgeExercise(context),
    };
    await judges[currentActivity().activityKind]?.();
  }

  private async judgeStep(context: CliContext, line: string, exitCode: number): Promise<void> {
    const attempt = activeAttempt(context);
    if (!attempt) return;
    // Brokers also log while the learner sleeps.
    unlessFailed(() => this.logs.write(context, attempt.folder.cluster));
    const hasError = exitCode !== 0 || this.hasToolProblem(attempt);
    // A command such as `lab reset` has filled the screen with the step's text.
    const drawing = /^kafka-lab lab\b/.test(line) ? [] : await this.drawingOf(context, attempt, hasError);
    // The line may have removed or damaged the lab's cluster. The prompt reports that itself.
    const verdict = await this.judge.judge(attempt, line, exitCode, this.before).catch(ignoreFailedSearch);
    // A small screen has no room for a drawing beside an error, its hint and the verdict.
    if (!(hasError && verdict?.kind === 'wrong')) for (const row of drawing) context.out(row);
    // The end of a step has this remark too.
    if (verdict?.kind !== 'done') await this.remarkOnStart(context, attempt, line);
    if (verdict?.kind === 'done') await context.runAttached('kafka-lab', ['lab', 'check']);
    else if (verdict && verdict.kind !== 'nothing')
      await (await import('../../course/labs/commands/remark')).printRemark(context, attempt, verdict);
  }

  private async remarkOnStart(context: CliContext, attempt: LabAttempt, line: string): Promise<void> {
    if (!attempt.lab.frontMatter.operator || !this.before || !line.includes('kafka-server-start')) return;
    const { printEarlyStart } = await import('../../course/labs/commands/remark');
    await printEarlyStart(context, attempt, this.before.nextOffset).catch(ignoreFailedSearch);
  }

  private async judgeExercise(context: CliContext): Promise<void> {
    this.practice ??= new (await import('../../course/practice/commands/coach')).PracticeCoach();
    // The prompt must stay, so that the learner can skip a broken exercise.
    await this.practice
      .afterLine(context)
      .catch((error: unknown) => context.err(localized(context, phraseInLesson(error))));
  }

  /** Some tools print an error, and exit with 0. */
  private hasToolProblem({ folder }: LabAttempt): boolean {
    const runs = unlessFailed(() => stepRunsIn(folder.path)) ?? [];
    return runs.slice(this.before?.runCount).some(({ problem }) => problem !== undefined);
  }

  private async drawingOf(context: CliContext, attempt: LabAttempt, hasError: boolean): Promise<readonly string[]> {
    const canvas = await terminalCanvas(context);
    // Damaged records must not end the shell.
    return unlessFailed(() => this.picture?.changes(attempt, canvas, hasError)) ?? [];
  }
}
