import type { Phrase } from '../../../../base/text/phrase';
import type { FirstLine } from '../../../views/description/forecast';
import type { TrialStep, Words } from '../diagnosis/trials';
import type { Trouble } from '../diagnosis/troubles';
import type { NewLeader } from '../partition/newLeader';
import type { Price } from './damage';

/** A way to end a symptom. `--format json` prints these fields. */
export interface Repair {
  /** `restore` and `earlier-id` remove the obstacles. */
  readonly kind:
    | 'restore'
    | 'unclean-election'
    | 'earlier-id'
    | 'more-replicas'
    | 'replace-replicas'
    | 'fewer-replicas'
    | 'more-brokers'
    | 'broker-settings'
    | 'lower-min-isr'
    | 'acks-1'
    | 'reset-offset';
  readonly text?: Phrase;
  readonly commands: readonly Words[];
  /** The content of plan.json, which a command reads. */
  readonly plan?: string;
  /** It loses no record, leaves no partition worse off in the end, and weakens no protection. */
  readonly isSafe: boolean;
  /** What it has cost on a copy, without the records that `newLeader` names. */
  readonly price?: Price | undefined;
  /** The whole cluster after it, on that copy. */
  readonly outcome?: Outcome;
  /** How long the symptom lasts after the last command, ms. */
  readonly waitMs?: number;
  /** Set if it gives a partition a leader again. */
  readonly newLeader?: NewLeader;
  /** How `status` begins when the symptom has ended. Missing in JSON. */
  readonly afterwards?: FirstLine | undefined;
  /** What a copy does to follow `text`, if the commands are not enough. Missing in JSON. */
  readonly trialSteps?: readonly TrialStep[];
}

/** The whole cluster after a repair, or after waiting. `--format json` prints these fields. */
export interface Outcome {
  /** The number of partitions that have a trouble now, and none soon after the symptom's end. */
  readonly recovered: number;
  /** These need longer, but no further command. */
  readonly later: readonly string[];
  /** The troubles that last. */
  readonly remaining: readonly Trouble[];
  /** The troubles that the repair has caused, and that last a minute or more. `remaining` does not list them. */
  readonly worse: readonly Trouble[];
  /** What is then in the way of the first of them. Missing if there is none. */
  readonly because?: readonly Phrase[];
  /** The outages that the repair causes between its commands. */
  readonly meanwhile?: readonly Trouble[];
  readonly lessProtected: readonly string[];
  /** Those that are still active, such as "slow-follower 3". */
  readonly faults: readonly string[];
  /** The acknowledged records that waiting alone loses, if they are lost here. A new leader names its own. */
  readonly lostByWaiting?: RecordCount;
  /** The records that are lost already, and whose last copy the repair deletes. */
  readonly deletedCopies?: RecordCount;
}

export interface RecordCount {
  readonly records: number;
  readonly partitions: readonly string[];
}
