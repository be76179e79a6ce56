import type { TopicPartition } from './topicPartition';

// What only a client knows about its failure. The hint after a tool reads it beside the requests.

/** What a client has needed for a request, and has not found. So the request was not sent. */
export type Setback =
  | { readonly kind: 'bootstrap' | 'zookeeper-server' }
  | { readonly kind: 'broker'; readonly id: number }
  | { readonly kind: 'controller'; readonly id: number | undefined }
  | { readonly kind: 'topic'; readonly topic: string }
  | ({ readonly kind: 'leader' } & TopicPartition);

export type TopicSubscription =
  | { readonly kind: 'topics'; readonly topics: readonly string[] }
  | { readonly kind: 'pattern'; readonly matches: (topic: string) => boolean };

/** A consumer's source: topics by name or pattern through its group, or one partition without a group. */
export type Subscription =
  | TopicSubscription
  | {
      readonly kind: 'partition';
      readonly topic: string;
      readonly partition: number;
      readonly offset: 'earliest' | 'latest' | 'committed' | number;
    };

/** What a consumer wants to read, and how far it has come. */
export interface ConsumerState {
  readonly subscription: Subscription;
  readonly group: string;
  readonly settings: {
    readonly isolation: 'read_uncommitted' | 'read_committed';
    readonly allowsAutoCreateTopics: boolean;
  };
  readonly positions: readonly ConsumerPosition[];
}

export interface ConsumerPosition extends TopicPartition {
  /** Offset of the next record; undefined until the start is known. */
  offset: number | undefined;
  /** The offset of the first fetch. */
  firstOffset?: number | undefined;
}
