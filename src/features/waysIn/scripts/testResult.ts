import type { ProfileId } from '../../../base/profiles/profile';
import type { Phrase } from '../../../base/text/phrase';

/** The result of one file, with one profile. */
export interface TestResult {
  /** As the user has named it, or its folder. */
  readonly path: string;
  /** Undefined if the test has passed. */
  readonly failure: Phrase | undefined;
  /** A diff, or the end of a failed script's output. */
  readonly details: readonly string[];
  /** `details` is a diff, which `--update` would accept. */
  readonly isDifference: boolean;
  /** What the output was compared with. Without it, the exit code has decided. */
  readonly golden?: string | undefined;
  readonly isUpdated?: boolean;
  /** Why the script has run in bash: what the built-in shell lacks. */
  readonly neededBashFor?: string | undefined;
  /** The option --profile of this run. */
  readonly profile?: ProfileId | undefined;
  /** The seed of the last run, if an option has chosen it. */
  readonly seed?: bigint | undefined;
  readonly runs: number;
  readonly realMs: number;
  readonly clusterMs: number;
}
