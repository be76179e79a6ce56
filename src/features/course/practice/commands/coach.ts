import { phraseKey } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import { Round } from '../round/round';
import { RoundPrinter } from './printer';

/** Judges the cluster after each line of a prompt. */
export class PracticeCoach {
  /** A line that only looks gets no verdict again. */
  private lastReason: string | undefined;

  async afterLine(context: CliContext): Promise<void> {
    const round = Round.active(context);
    // `answer` and `check` have printed their verdict.
    if (round.isSolved) return;
    const printer = await RoundPrinter.of(context, round);
    const verdict = round.judge();
    const changeCount = round.typedCalls.filter(({ changes }) => changes).length;
    const reason = verdict.reason && `${changeCount} ${verdict.kind} ${phraseKey(verdict.reason)}`;
    const isNews = verdict.kind === 'right' || (reason && reason !== this.lastReason);
    this.lastReason = reason;
    context.flush();
    // Some of Kafka's tables lack their last line end.
    if (isNews && !context.streams.output.isAtLineStart) context.out('');
    if (isNews) printer.printVerdict(verdict);
    if (verdict.kind === 'right') printer.printWayOn();
    context.flush();
  }
}
