import type { Topic } from '../../sim/model/cluster';
import type { HistoryEntry } from '../../sim/model/history';
import { AbsentBrokers } from './absentBrokers';
import type { Statements } from './connection';
import { EmptyGaps } from './emptyGaps';
import { deletionRanges } from './eventRanges';
import { history, typesOfAllTopics } from './history';
import { LossCauses } from './losses';
import { RemovalCauses } from './removals';

/** What the history says about the records of a topic. */
export interface TopicPast {
  losses(): LossCauses;
  removals(): RemovalCauses;
  /** Only a replay has them. */
  readonly emptyGaps?: EmptyGaps;
}

/** Reads each part at its first use, because today's logs explain most records. */
export function storedPast(file: Statements, { name, topicId }: Pick<Topic, 'name' | 'topicId'>): TopicPast {
  let losses: LossCauses | undefined;
  let removals: RemovalCauses | undefined;
  return {
    losses() {
      if (losses) return losses;
      losses = new LossCauses();
      for (const entry of history(file, { topicId })) losses.apply(entry);
      return losses;
    },
    removals() {
      if (removals) return removals;
      removals = new RemovalCauses(topicId);
      for (const { first, last } of deletionRanges(file, name))
        for (const entry of history(file, { firstOffset: first, lastOffset: last })) removals.apply(entry);
      return removals;
    },
  };
}

/** Follows a replay, whose database has no history. */
export class ReplayedPasts {
  readonly byTopicId = new Map<string, TopicPast>();
  private readonly absentBrokers = new AbsentBrokers();

  apply(entry: HistoryEntry): void {
    const { record } = entry;
    this.absentBrokers.apply(record);
    if (record.type === 'TopicRecord') {
      const losses = new LossCauses(new AbsentBrokers(this.absentBrokers));
      const removals = new RemovalCauses(record.topicId);
      this.byTopicId.set(record.topicId, {
        losses: () => losses,
        removals: () => removals,
        emptyGaps: new EmptyGaps(),
      });
    }
    if (typesOfAllTopics.includes(record.type)) for (const past of this.byTopicId.values()) past.losses().apply(entry);
    const past = 'topicId' in record ? this.byTopicId.get(record.topicId) : undefined;
    past?.losses().apply(entry);
    past?.removals().apply(entry);
    past?.emptyGaps?.apply(record);
  }
}
