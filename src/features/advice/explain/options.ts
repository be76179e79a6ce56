import type { FormatOption } from '../../common/command/printing/output';

export const planKinds = ['more-replicas', 'replace-replicas'] as const;
export type PlanKind = (typeof planKinds)[number];

export interface ExplainOptions extends FormatOption {
  /** The language of the explanation, such as "ko". */
  readonly lang?: string;
  /** The text to explain: a line of --describe output, a log line, or an error message. */
  readonly line?: string;
  /** Prints more than fits the screen. Without a name, it also diagnoses more causes. */
  readonly all?: boolean;
  /** Prints only the reassignment plan of this fix. */
  readonly plan?: PlanKind;
}
