import type { TopicPartition } from '../../base/protocol/topicPartition';
import type { Message } from '../../base/text/phrase';
import type { LinkGroup } from './faults';

export interface DiskOptions {
  readonly dir?: string | undefined;
  readonly unformatted?: true | undefined;
}

export type ZooKeeperChange = 'stop' | 'kill' | 'start' | 'pause' | 'resume' | 'lose-disk';

/** What a command for nodes or faults does. It is plain data, so that it can be stored until its time has come. */
export type Action =
  | {
      readonly kind: 'stop' | 'kill' | 'start';
      readonly role: 'broker' | 'controller';
      readonly ids: readonly number[];
    }
  | { readonly kind: 'pause' | 'resume' | 'power-off' | 'slow-follower' | 'clear'; readonly ids: readonly number[] }
  | ({ readonly kind: 'lose-disk' | 'fill-disk'; readonly ids: readonly number[] } & DiskOptions)
  | { readonly kind: 'change-zookeeper'; readonly change: ZooKeeperChange }
  | ({ readonly kind: 'lose-ack' } & TopicPartition)
  | {
      readonly kind: 'cut';
      readonly node: number;
      readonly peer: number | LinkGroup | 'all';
      readonly isOutgoing: boolean;
    }
  | {
      readonly kind: 'delay';
      readonly node: number;
      readonly peer: number | 'clients' | 'all';
      readonly delayMs: number;
    };

/** The subcommands of `kafka-lab fault`. A table with these keys stops compiling when a new one is added. */
export type FaultCommand = Exclude<Action['kind'], 'stop' | 'kill' | 'start' | 'change-zookeeper'>;

/** The action of a command with `--after`. */
export interface ScheduledAction {
  /** The history offset of the record that scheduled it. */
  readonly id: number;
  /** Cluster time, ms. */
  readonly atMs: number;
  /** The command as typed. */
  readonly words: readonly string[];
  readonly action: Action;
  /** Why the action was impossible at its time. An action without it is pending. */
  readonly problem?: Message;
}
