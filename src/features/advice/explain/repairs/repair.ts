import type { Phrase } from '../../../../base/text/phrase';
import type { Words } from '../diagnosis/trials';
import type { NewLeader } from '../partition/newLeader';
import type { Price } from './damage';
import type { Outcome } from './outcome';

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
}
