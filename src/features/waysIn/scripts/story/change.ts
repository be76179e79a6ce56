import type { Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { Moment } from './moment';
import type { Question } from './question';

/** Two moments of a story. `view` shows the later one. */
export interface Span {
  readonly view: StoredCluster;
  readonly before: Moment;
  readonly after: Moment;
  /** The address of a running broker, for the commands that show a change. */
  readonly server: string;
}

/** What has changed in one respect, such as the nodes or the records of a topic. Its phrases are clauses. */
export interface Change {
  /** What the commands have done, such as "broker 1 stops". It gives away no answer. */
  readonly cause?: Phrase | undefined;
  /** What has followed, such as "broker 2 leads orders-0". */
  readonly effects?: readonly Phrase[];
  /** Why that has followed. These are whole sentences. */
  readonly reasons?: readonly Phrase[];
  /** Replaces the first effect directly after the cause, which has named its broker already. */
  readonly shortEffect?: Phrase | undefined;
  /** They pass at the later moment, and at least one fails at the earlier one. */
  readonly checks: readonly string[];
  /** The commands that show the effects. */
  readonly shownBy?: readonly string[];
  /** The best one comes first. */
  readonly questions?: readonly Question[];
  /** It is a failure that Kafka may notice only later, or what follows from that at once. */
  readonly mayBeNoticedLater?: boolean;
  /** Set for a write. Neighbouring writes with the same text have had the same fate in the same topic. */
  readonly kindOfWrite?: string | undefined;
}

/** A part names at most this many partitions, topics, nodes or settings, so that a large cluster stays readable. */
export const maxNamed = 3;

/** Brokers in any order, as a check and a sentence name them. */
export const idsText = (ids: readonly number[]): string => ids.toSorted((one, other) => one - other).join() || 'none';
