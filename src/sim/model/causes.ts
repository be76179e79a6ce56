/** The node whose timer expired. */
interface WithNode {
  readonly node: { readonly role: 'broker' | 'controller'; readonly id: number };
}

/** The configuration that set the deadline, and its value at that time. */
interface WithConfig {
  readonly config: { readonly name: string; readonly value: string };
}

interface WithTransaction {
  readonly transactionalId: string;
}

interface WithGroup {
  readonly group: string;
}

/** The timer is that of one follower. An event has `followerIds` if its leader has removed several at once. */
type WithFollowers = WithNode & { readonly followerIds?: readonly number[] };

/** The cause of records that no command asked for: a timer expired (see DueEvent). `rule` is its kind. */
export type DueCause = { readonly kind: 'due' } & (
  | ({ readonly rule: 'session-expired' } & WithNode & WithConfig)
  /** A follower has not fetched for longer than the configured time. */
  | ({ readonly rule: 'stopped-fetching' } & WithFollowers & WithConfig)
  /** A follower fetches, but has lacked some of its leaders' records for longer than the configured time. */
  | ({ readonly rule: 'fell-behind' } & WithFollowers & WithConfig)
  /** A broker gets a session with ZooKeeper or the KRaft controller. `wasRunning`: its process was not restarted. */
  | ({ readonly rule: 'came-up'; readonly wasRunning?: true } & WithNode)
  /**
   * A follower has fetched the records that it lacked. `throttled`: only as many as its quotas allow.
   * `isThrottleIdle`: no throttle has held it back, only its time to catch up or the cluster's rate of copies.
   */
  | ({ readonly rule: 'caught-up'; readonly throttled: boolean; readonly isThrottleIdle?: true } & WithNode)
  | ({ readonly rule: 'disk-full'; readonly dir: string } & WithNode)
  /** A broker has told the controller about a directory that failed earlier. */
  | ({ readonly rule: 'dir-reported' } & WithNode)
  /** A broker could not tell the controller about a failed directory in time, so it begins to shut down. */
  | ({ readonly rule: 'dir-unreported'; readonly dir: string } & WithNode & WithConfig)
  /** A broker that waited to shut down has reached the controller. */
  | ({ readonly rule: 'shutdown-approved' } & WithNode)
  /** A broker has given up its controlled shutdown. */
  | ({ readonly rule: 'shutdown-timed-out' } & WithNode)
  /** A starting broker did not get a session in time, so its process exits. */
  | ({ readonly rule: 'start-timed-out' } & WithNode & WithConfig)
  /** The broker has copied replicas into other directories. */
  | ({ readonly rule: 'moved-directories' } & WithNode)
  /** One fetch of a follower, while followers fetch one at a time (`kafka-lab replication stepwise`). */
  | ({ readonly rule: 'fetched'; readonly partition: string; readonly fromOffset: number } & WithNode)
  /** A follower's fetch has arrived over a link with a network delay. */
  | ({ readonly rule: 'fetched-slowly' } & WithNode)
  /** A fast load has paused, so the followers of this leader get its newest batch. */
  | ({ readonly rule: 'load-paused' } & WithNode)
  /** The KRaft leader was silent for too long, so the quorum elects another one. */
  | ({ readonly rule: 'controller-lost' } & WithConfig)
  /** A majority of a new quorum's voters runs for the first time. */
  | { readonly rule: 'first-election' }
  | ({ readonly rule: 'leader-imbalance-check' } & WithConfig)
  | ({ readonly rule: 'unclean-election-check' } & WithConfig)
  /** A broker's periodic check deletes segments because of retention.ms. */
  | ({ readonly rule: 'retention' } & WithNode & WithConfig)
  /** A broker's periodic check deletes segments because of retention.bytes. */
  | ({ readonly rule: 'size-limit' } & WithNode & WithConfig)
  | ({ readonly rule: 'compaction' } & WithNode & WithConfig)
  /** A broker's periodic check deletes old offsets of groups. */
  | ({ readonly rule: 'offset-retention' } & WithNode & WithConfig)
  /** A controller is available again, so a broker sends it a request whose client no longer waits. */
  | ({ readonly rule: 'request-forwarded'; readonly apiKey: string } & WithNode)
  /** The ZooKeeper session of a zookeeper-shell has expired. */
  | { readonly rule: 'shell-session-expired' }
  /** A transaction has been open for longer than its timeout. */
  | ({ readonly rule: 'transaction-overdue' } & WithTransaction & WithConfig)
  /** The coordinator can now write the end markers of a transaction. */
  | ({ readonly rule: 'transaction-markers' } & WithTransaction)
  /** The coordinator can now store the final state of a transaction. */
  | ({ readonly rule: 'transaction-ended' } & WithTransaction)
  /** The followers of the coordinator's log have fetched the transaction's new state. */
  | ({ readonly rule: 'transaction-replicated' } & WithTransaction)
  /** The followers of the coordinator's log did not fetch the transaction's new state in time. */
  | ({ readonly rule: 'transaction-not-replicated' } & WithTransaction)
  /** A new coordinator reads its log. */
  | ({ readonly rule: 'transaction-loaded' } & WithTransaction)
  | ({ readonly rule: 'transaction-id-expired' } & WithConfig)
  /** The time for JoinGroup requests has ended. */
  | ({ readonly rule: 'members-missing' } & WithGroup)
  /** The time for SyncGroup requests has ended. */
  | ({ readonly rule: 'assignments-missing' } & WithGroup)
  /** The record with a group's assignments was not replicated in time. */
  | ({ readonly rule: 'assignments-unreplicated' } & WithGroup)
  /** A broker loads a group, because it has become the group's coordinator or has restarted. */
  | ({ readonly rule: 'group-loaded' } & WithGroup)
  /** In a consumer protocol group, a member did not release revoked partitions, or a classic member did not rejoin. */
  | ({ readonly rule: 'partitions-unreleased' } & WithGroup)
  /** A member sent no heartbeat within its session timeout. */
  | ({ readonly rule: 'members-silent'; readonly sessionTimeoutMs: number } & WithGroup)
  /** The producer of `kafka-lab replication load` writes. */
  | { readonly rule: 'load' }
  /** The time of a command with `--after` has come. */
  | { readonly rule: 'scheduled'; readonly words: readonly string[] }
  /** Not a timer: a command that only reads found expired timers. It opened an SQLite transaction to run them. */
  | { readonly rule: 'time-passed' }
);

/** A command with its arguments as the user typed them, without the shell's quotes. */
export interface CommandCause {
  readonly kind: 'command';
  readonly words: readonly string[];
}

/**
 * A cause from version 1 of the file format, which stored only a sentence. The file's upgrade added the node that the
 * sentence mentions.
 */
interface LegacyCause extends Partial<WithNode> {
  /** 'told' means that the cause is only a sentence (`text`). `by` says whether it describes a command or a timer. */
  readonly kind: 'told';
  readonly by: 'command' | 'due';
  readonly text: string;
}

/** The command or the due event that caused records. */
export type Cause = CommandCause | DueCause | LegacyCause;

/** Whether a command caused the records, at once or with `--after`. */
export function isByCommand(cause: Cause): boolean {
  return cause.kind === 'command' || (cause.kind === 'due' && cause.rule === 'scheduled');
}

/** The timers with which a leader removes lagging followers from the ISR. */
export const lagTimers = ['stopped-fetching', 'fell-behind'] as const;

export type LagCause = Extract<DueCause, { readonly rule: (typeof lagTimers)[number] }>;

/** Whether the kind of a timer is one of `lagTimers`. */
export const isLagTimer = (rule: string | undefined): boolean => lagTimers.some((each) => each === rule);

/** Whether one of `lagTimers` is the cause. */
export const isLagCause = (cause: { readonly kind: string; readonly rule?: string }): cause is LagCause =>
  isLagTimer(cause.rule);
