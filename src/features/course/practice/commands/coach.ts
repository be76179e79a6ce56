import { english } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import { Round } from '../round/round';
import { RoundPrinter } from './printer';
import { goOn } from './verbs';

/** Judges the cluster after each line of a prompt, and shows the next exercise after a right one. */
export class PracticeCoach {
  /** A line that only looks gets no verdict again. */
  private lastReason: string | undefined;

  async afterLine(context: CliContext): Promise<void> {
    const round = Round.active(context);
    const printer = await RoundPrinter.of(context, round);
    // `answer` and `check` have printed their verdict.
    const wasDone = round.item.isDone;
    const verdict = round.judge();
    const changeCount = round.typedCalls.filter(({ changes }) => changes).length;
    const reason = verdict.reason && `${changeCount} ${verdict.kind} ${english(verdict.reason)}`;
    const isNews = verdict.kind === 'right' ? !wasDone : reason && reason !== this.lastReason;
    this.lastReason = reason;
    context.flush();
    // Some of Kafka's tables lack their last line end.
    if (isNews && !context.streams.output.isAtLineStart) context.out('');
    if (isNews) printer.printVerdict(verdict);
    context.flush();
    if (verdict.kind === 'right') await goOn(round, printer);
  }
}
