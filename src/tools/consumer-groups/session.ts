import type { AdminClient } from '../../clients/adminClient';
import type { TopicPartition } from '../../protocol/topicPartition';
import type { ToolContext } from '../tool';

/** One run of the tool with its admin client. */
export interface Session {
  readonly context: ToolContext;
  readonly admin: AdminClient;
}

/** A new offset for a group. */
export type NewOffset = TopicPartition & { readonly offset: number };
