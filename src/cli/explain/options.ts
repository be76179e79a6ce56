import type { FormatOption } from '../format';

/** The options of `kafka-lab explain`. */
export interface ExplainOptions extends FormatOption {
  /** The language of the explanation, such as "ko". */
  readonly lang?: string;
  /** A line that a tool printed. */
  readonly line?: string;
}
