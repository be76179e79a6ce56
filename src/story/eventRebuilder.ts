import type { ClusterRecord } from '../model/records';
import { Story, type StoryListener } from './story';
import { TrackedStoryFacts } from './trackedFacts';

/**
 * Creates the events of a whole history from its records alone. It does not read the cluster's state, but tracks the
 * state that it needs in memory.
 */
export class EventRebuilder {
  private readonly facts = new TrackedStoryFacts();
  private readonly story: Story;
  /** The id of the command or timer that wrote the current records. */
  private cause: number | undefined;
  private lastOffset = -1;

  /** @param finishCause called with a cause's id after its last event */
  constructor(
    onEvent: StoryListener,
    private readonly finishCause: (cause: number) => void,
  ) {
    this.story = new Story(this.facts, onEvent);
  }

  addRecord(record: ClusterRecord, offset: number, cause: number): void {
    if (this.cause !== cause) this.finish();
    this.cause = cause;
    this.lastOffset = offset;
    const before = 'partitionId' in record ? this.facts.partition(record.topicId, record.partitionId) : undefined;
    this.story.addRecord(record, offset, before);
    this.facts.apply(record);
  }

  /** Finishes the events of the current cause. Call this after the last record. */
  finish(): void {
    if (this.cause === undefined) return;
    this.story.finishCause(this.lastOffset);
    this.finishCause(this.cause);
    this.cause = undefined;
  }
}
