/**
 * Why a rule has decided a change: a kind, and the facts that the rule has used. They describe the moment of the
 * decision. `sim/story/reasonText` has the sentences.
 *
 * Cluster files store these objects, and `events --format json` prints them. So never rename a kind or a field.
 */
export type Reason = LeaderReason | TimerReason | ReplicaReason | WatermarkReason | TruncationReason | ControllerReason;

/** A setting, and its value at that time. */
export interface DecidingConfig {
  readonly name: string;
  readonly value: string;
}

interface Elected {
  readonly leader: number;
  /** In their order, which decides between candidates. */
  readonly replicas: readonly number[];
  /** The leader's process had ended or was frozen, but it still had its session. */
  readonly isUnnoticed?: true;
}

interface PassedOver {
  /** The online replicas that come before the leader, but were not in the list from which it was chosen. */
  readonly passedOver: readonly number[];
}

/** Why this replica has become the leader. */
export type LeaderReason = Elected &
  (
    | { readonly kind: 'first-leader' }
    | { readonly kind: 'preferred' }
    /** `candidates` are the online members of that list, in the list's own order. */
    | ({ readonly kind: 'first-in-isr' | 'first-in-elr'; readonly candidates: readonly number[] } & PassedOver)
    | ({ readonly kind: 'last-known-leader' } & PassedOver)
    /** An unclean election, which a client has requested or unclean.leader.election.enable has allowed. */
    | { readonly kind: 'first-online'; readonly allowedBy: 'setting' | 'request' }
  );

/** Why an election took place while only time passed. */
export type TimerReason =
  | { readonly kind: 'leader-imbalance-check' | 'unclean-election-check'; readonly config: DecidingConfig }
  /** ZooKeeper: a new controller does not wait for the interval. */
  | { readonly kind: 'first-imbalance-check' };

/** Why the replicas on `brokers` have left or joined the ISR or the ELR. */
export type ReplicaReason = { readonly brokers: readonly number[] } & (
  | { readonly kind: 'stopped' | 'unregistered' | 'restarted' | 'dir-failed' | 'reassigned' | 'topic-deleted' }
  | { readonly kind: 'session-expired' | 'lagged'; readonly config: DecidingConfig }
  | { readonly kind: 'caught-up' }
  /** KRaft: a cancelled reassignment would have left the ISR empty. */
  | { readonly kind: 'forced-into-isr' }
  /** They have joined the ELR, or have left it. */
  | { readonly kind: 'below-min-isr' | 'min-isr-reached'; readonly minIsr: number }
  | { readonly kind: 'unclean-shutdown' | 'elr-disabled' }
);

/** Why the high watermark has moved past records that had to wait. */
export type WatermarkReason = { readonly highWatermark: number } & (
  | { readonly kind: 'watermark-after-fetch' | 'watermark-after-shrink'; readonly brokers: readonly number[] }
  /** `brokers` had left the ISR earlier, but the release moves the high watermark only with a write (KAFKA-13091). */
  | { readonly kind: 'watermark-after-write'; readonly brokers: readonly number[] }
  /** `brokers` have joined an ISR that was too small to commit records (KIP-966). */
  | { readonly kind: 'watermark-at-min-isr'; readonly brokers: readonly number[]; readonly minIsr: number }
  /** No replica has changed, but the leader has: for example, it has resumed, or has got a lower min ISR. */
  | { readonly kind: 'watermark-in-isr'; readonly isr: readonly number[] }
);

/** Why a follower has removed the end of its log. */
export interface TruncationReason {
  readonly kind: 'diverged';
  readonly broker: number;
  readonly leader: number;
  /** The first offset at which the two logs differ. */
  readonly offset: number;
  /** The leader's log ended at that offset. Otherwise it had other records there. */
  readonly isLeaderShorter: boolean;
  /** The leaders that wrote the removed records. An imported cluster does not know them. */
  readonly writers: readonly { readonly leader: number; readonly epoch: number }[];
}

/** Why this node has become the active controller. If there are several `candidates`, chance decides in Kafka. */
export type ControllerReason =
  /** ZooKeeper: the first broker that creates the znode /controller wins. */
  | { readonly kind: 'controller-race'; readonly candidates: readonly number[] }
  /** KRaft: `candidates` are the voters with the longest metadata log that a majority can reach. */
  | { readonly kind: 'controller-vote'; readonly candidates: readonly number[] }
  | { readonly kind: 'controller-resigned'; readonly formerController: number; readonly candidates: readonly number[] }
  | { readonly kind: 'majority-returned' | 'migration' };

/** What a reason explains. Of two reasons with one subject, the later one tells the present state. */
export type ReasonSubject = 'leader' | 'timer' | 'isr' | 'elr' | 'watermark' | 'truncation' | 'controller';

export const reasonSubjects = {
  'first-leader': 'leader',
  preferred: 'leader',
  'first-in-isr': 'leader',
  'first-in-elr': 'leader',
  'last-known-leader': 'leader',
  'first-online': 'leader',
  'leader-imbalance-check': 'timer',
  'unclean-election-check': 'timer',
  'first-imbalance-check': 'timer',
  stopped: 'isr',
  unregistered: 'isr',
  restarted: 'isr',
  'dir-failed': 'isr',
  reassigned: 'isr',
  'topic-deleted': 'isr',
  'session-expired': 'isr',
  lagged: 'isr',
  'caught-up': 'isr',
  'forced-into-isr': 'isr',
  'below-min-isr': 'elr',
  'min-isr-reached': 'elr',
  'unclean-shutdown': 'elr',
  'elr-disabled': 'elr',
  'watermark-after-fetch': 'watermark',
  'watermark-after-shrink': 'watermark',
  'watermark-after-write': 'watermark',
  'watermark-at-min-isr': 'watermark',
  'watermark-in-isr': 'watermark',
  diverged: 'truncation',
  'controller-race': 'controller',
  'controller-vote': 'controller',
  'controller-resigned': 'controller',
  'majority-returned': 'controller',
  migration: 'controller',
} as const satisfies Readonly<Record<Reason['kind'], ReasonSubject>>;

/** Those of `reasons` that explain one of these subjects. */
export function reasonsAbout(reasons: readonly Reason[], ...subjects: readonly ReasonSubject[]): readonly Reason[] {
  return reasons.filter(({ kind }) => subjects.includes(reasonSubjects[kind]));
}

/** The part of a record that says why it was written. */
export interface WithReasons {
  /** Missing in records from before layout 21, and in those that have built an imported cluster. */
  readonly reasons?: readonly Reason[];
}
