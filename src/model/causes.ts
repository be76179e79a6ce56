/** The node that an event happened to. */
interface OfNode {
  readonly node: { readonly role: 'broker' | 'controller'; readonly id: number };
}

/** The configuration that set the deadline, and its value at that time. */
interface ByConfig {
  readonly config: { readonly name: string; readonly value: string };
}

interface OfTransaction {
  readonly transactionalId: string;
}

interface OfGroup {
  readonly group: string;
}

/** A due event as a cause: its rule, its node, and the configuration that set the deadline. */
export type DueCause = { readonly kind: 'due' } & (
  | ({ readonly rule: 'session-expired' } & OfNode & ByConfig)
  /** A follower has not fetched for longer than the configured time. */
  | ({ readonly rule: 'stopped-fetching' } & OfNode & ByConfig)
  /** A follower fetches, but has lacked some of its leaders' records for longer than the configured time. */
  | ({ readonly rule: 'fell-behind' } & OfNode & ByConfig)
  | ({ readonly rule: 'came-up'; readonly wasRunning?: true } & OfNode)
  | ({ readonly rule: 'caught-up'; readonly throttled: boolean } & OfNode)
  | ({ readonly rule: 'disk-full'; readonly dir: string } & OfNode)
  /** The broker has copied replicas into other directories. */
  | ({ readonly rule: 'moved-directories' } & OfNode)
  | ({ readonly rule: 'fetched'; readonly partition: string; readonly fromOffset: number } & OfNode)
  | ({ readonly rule: 'fetched-slowly' } & OfNode)
  | ({ readonly rule: 'controller-lost' } & ByConfig)
  | ({ readonly rule: 'leader-imbalance-check' } & ByConfig)
  | ({ readonly rule: 'unclean-election-check' } & ByConfig)
  /** A broker's upkeep of the logs that it leads. */
  | ({ readonly rule: 'retention' } & OfNode & ByConfig)
  | ({ readonly rule: 'size-limit' } & OfNode & ByConfig)
  | ({ readonly rule: 'compaction' } & OfNode & ByConfig)
  | ({ readonly rule: 'offset-retention' } & OfNode & ByConfig)
  | { readonly rule: 'shell-session-expired' }
  | ({ readonly rule: 'transaction-overdue' } & OfTransaction & ByConfig)
  | ({ readonly rule: 'transaction-markers' } & OfTransaction)
  | ({ readonly rule: 'transaction-ended' } & OfTransaction)
  /** The followers of the coordinator's log have fetched the new state, or did not fetch it in time. */
  | ({ readonly rule: 'transaction-replicated' } & OfTransaction)
  | ({ readonly rule: 'transaction-not-replicated' } & OfTransaction)
  /** A new coordinator reads its log. */
  | ({ readonly rule: 'transaction-loaded' } & OfTransaction)
  | ({ readonly rule: 'transaction-id-expired' } & ByConfig)
  | ({ readonly rule: 'members-missing' } & OfGroup)
  | ({ readonly rule: 'assignments-missing' } & OfGroup)
  /** The record with a group's assignments was not replicated in time. */
  | ({ readonly rule: 'assignments-unreplicated' } & OfGroup)
  /** Another broker coordinates a group, or the same one after a restart. */
  | ({ readonly rule: 'group-loaded' } & OfGroup)
  | ({ readonly rule: 'partitions-unreleased' } & OfGroup)
  | ({ readonly rule: 'members-silent'; readonly sessionTimeoutMs: number } & OfGroup)
  /** The cluster's clock was moved to the present, and events were due. */
  | { readonly rule: 'time-passed' }
);

/** A command with its arguments as the user typed them, without the shell's quotes. */
export interface CommandCause {
  readonly kind: 'command';
  readonly words: readonly string[];
}

/**
 * A cause in a file of layout 1, which stored only a sentence. The migration added the node that the sentence names.
 */
interface ToldCause extends Partial<OfNode> {
  readonly kind: 'told';
  readonly by: 'command' | 'due';
  readonly text: string;
}

/** The command or the due event that caused records. */
export type Cause = CommandCause | DueCause | ToldCause;
