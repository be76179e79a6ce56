import { fittedOutput } from '../../../../base/text/tabs';
import { currentActivity } from '../../activity/current';
import { terminalColumns } from '../commandStreams';
import type { CommandStreams } from '../context';
import { terminalTranslator } from '../language';
import { printOwnMessage } from './ownText';

const warning = /^\[.*?\] WARN (.*)$/;
/** The parts of a warning that change with each retry. */
const retryCounters = /correlation id \d+|\d+ attempts left/g;

/**
 * Keeps a tool's output readable. Every terminal folds repeated warnings. That of a lab, a drill or `kafka-lab shell`
 * also wraps the lines of --describe. A pipe gets Kafka's text.
 */
export class LabOutput {
  private readonly shownWarnings = new Set<string>();
  private foldedCount = 0;

  private constructor(
    private readonly streams: CommandStreams,
    private readonly wrapsFields: boolean,
  ) {}

  /** Call it only if standard error is a terminal. */
  static unlessTurnedOff(streams: CommandStreams): LabOutput | undefined {
    const { KAFKA_LAB_NO_HINTS, KAFKA_LAB_PROMPT } = streams.invocation.environment;
    if (KAFKA_LAB_NO_HINTS) return undefined;
    const isInDrill = streams.hidesHints;
    return new LabOutput(streams, Boolean(KAFKA_LAB_PROMPT || isInDrill || currentActivity().clusterId !== undefined));
  }

  /** The text to print for a line of the tool. Undefined for a warning that the terminal shows already. */
  textFor(stream: 1 | 2, line: string): string | undefined {
    const text = stream === 2 ? warning.exec(line)?.[1]?.replace(retryCounters, '') : undefined;
    if (text !== undefined && this.shownWarnings.has(text)) {
      this.foldedCount++;
      return undefined;
    }
    if (text === undefined) this.endFolding();
    else this.shownWarnings.add(text);
    // A terminal of 80 columns would break a line of kafka-topics --describe within "Isr: 1,2,3".
    const columns =
      this.wrapsFields && stream === 1 && /^\t?Topic: /.test(line) ? terminalColumns(this.streams) : undefined;
    return columns === undefined ? line : fittedOutput(line, columns).join('\n');
  }

  /** Says how many warnings were left out. */
  endFolding(): void {
    if (this.foldedCount > 0) {
      const text = terminalTranslator(this.streams)(['repeated warnings left out: {0}', this.foldedCount]);
      printOwnMessage(this.streams, `kafka-lab: ${text}`);
    }
    this.foldedCount = 0;
    this.shownWarnings.clear();
  }
}
