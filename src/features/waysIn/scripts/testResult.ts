import type { ProfileId } from '../../../base/profiles/profile';
import type { Phrase } from '../../../base/text/phrase';
import type { DiffPart } from './outputDiff';
import type { Finding, ScriptError } from './verdict';

/** The result of one file, with one profile. */
export interface TestResult {
  /** As the user has named it, or its folder. */
  readonly path: string;
  /** Undefined if the test has passed. */
  readonly failure: Finding | undefined;
  /** `--update` would make the test pass. */
  readonly isAcceptable?: boolean;
  /** The errors that the script has not handled. */
  readonly errors?: readonly (ScriptError & { readonly isExpected: boolean })[];
  /** If the script has failed by itself, the last of our commands before that, if that has failed too. */
  readonly lastFailed?: Finding | undefined;
  readonly diff?: readonly DiffPart[];
  /** The end of a failed script's output. */
  readonly lastOutput?: readonly string[];
  /** What the output was compared with. */
  readonly golden?: string | undefined;
  readonly isUpdated?: boolean;
  /** See `Verdict`. It is that of the last run. */
  readonly assertCount?: number;
  readonly isInBash: boolean;
  /** See `ScriptEnd`. */
  readonly notes?: readonly Phrase[];
  /** The script has called neither kafka-lab nor one of Kafka's tools. */
  readonly hasNoCalls?: boolean;
  /** The option --profile of this run. */
  readonly profile?: ProfileId | undefined;
  /** The seed of the last run, if an option has chosen it. */
  readonly seed?: bigint | undefined;
  readonly runs: number;
  readonly realMs: number;
  readonly clusterMs: number;
}

/** A result before anything is written, so that the file can still turn out to be no test. */
export interface PendingResult extends Omit<TestResult, 'realMs'> {
  /** What `--update` will write into `golden`. */
  readonly newGolden?: Uint8Array;
  /** See `ScriptEnd`. */
  readonly sourcedFiles?: readonly string[];
}
