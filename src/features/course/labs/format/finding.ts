import type { Message } from '../../../../base/text/phrase';

/** An error or a warning that `kafka-lab lab lint` found in a lab's file. */
export interface Finding {
  /** The line number in the file, from 1. */
  readonly line: number;
  readonly message: Message;
  /** Details: a diff of the expected and the actual output, or the output of a failed command. May be empty. */
  readonly lines: readonly string[];
  /** Set if only teaching text differs. This does not fail a user's lab. */
  readonly isTeachingText?: boolean;
  /** Set if an exercise works all the same. */
  readonly isWarning?: boolean;
}
