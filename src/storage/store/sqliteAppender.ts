import type { Cause } from '../../sim/model/causes';
import type { Partition } from '../../sim/model/cluster';
import { isPartOfCopying } from '../../sim/model/knowledge';
import type { ClusterRecord } from '../../sim/model/records';
import type { Appender, CommandEffect } from '../../sim/model/store';
import { type StoryFacts, usesControlRequests } from '../../sim/story/facts';
import { Story } from '../../sim/story/story';
import { insertBatch, insertCleanedBatch } from './batchWriter';
import { BeforeImages } from './beforeImages';
import { EventWriter } from './eventRows';
import { insertFailedAction } from './failedActions';
import { sameCommandAs } from './historyRows';
import type { LatestCommands, NewCommand } from './latestCommands';
import type { Replay } from './replay';
import { dataWithoutReasons, ReasonSharer } from './sharedReasons';
import type { StateView } from './stateView';
import { storedCause, storedFailure, storedRecord } from './storedRecords';
import type { StoredView } from './storedView';

/**
 * Writes each record of a transaction to the history, the events, the data for undo and the state tables. None of them
 * gets a password.
 */
export class SqliteAppender implements Appender {
  /** The offset that the next record gets in the history. */
  nextOffset: number;
  private readonly events: EventWriter;
  /** Converts records to the events that `kafka-lab events` shows. */
  private readonly story: Story;
  private readonly images: BeforeImages;
  private readonly reasons = new ReasonSharer();
  /** The id of the current command or timer in table `cause`; undefined until it has written its first record. */
  private causeId: number | undefined;
  private isDryRun = false;
  /** The current cause builds an imported cluster. Its changes never happened there, so they have no reasons. */
  private isCopying = false;
  /** The command that begins in this transaction; undefined if none begins. */
  private command: NewCommand | undefined;
  /** The last command that this transaction has stored in full. */
  private lastCommand: { readonly cause: Cause; readonly id: number } | undefined;

  constructor(
    private readonly view: StoredView,
    private readonly replay: Replay,
    private readonly commands: LatestCommands,
  ) {
    this.images = new BeforeImages(view);
    this.events = new EventWriter(view);
    this.story = new Story(viewFacts(view), this.events.addEvent);
    this.nextOffset = view.past.nextOffset();
  }

  readonly storeBatch: Appender['storeBatch'] = (partition, batch) =>
    insertBatch(this.view, partition, batch, this.nextOffset);

  readonly storeCleanedBatch: Appender['storeCleanedBatch'] = (partition, batch) =>
    insertCleanedBatch(this.view, partition, batch, this.nextOffset);

  /** Stores a failed start of a node or a failed election, for the nodes' log files. It adds no record. */
  readonly storeFailure: Appender['storeFailure'] = (action, nextOffset = this.nextOffset) =>
    insertFailedAction(this.view, storedFailure(action), nextOffset);

  /** @param before for a PartitionChangeRecord: the partition before the change */
  append(cause: Cause, emitted: ClusterRecord, before?: Partition): void {
    const { view } = this;
    const record = storedRecord(emitted);
    this.causeId ??= this.insertCause(cause);
    // A dry run is rolled back, so it has no events.
    if (!this.isDryRun) this.story.addRecord(record, this.nextOffset, before);
    const isPlain = this.isDryRun || this.isCopying;
    const data = isPlain ? dataWithoutReasons(record) : this.reasons.dataOf(record, this.nextOffset);
    // `newRecords` is a buffer. Its `flush` writes the records to the history, and `drop` discards them.
    view.newRecords.add(this.nextOffset++, view.nowMs, record.type, data, this.causeId);
    this.images.saveRowsOf(record, before);
    this.replay.apply(record);
  }

  private insertCause(cause: Cause): number {
    const { view, lastCommand } = this;
    const isRepeated = cause === lastCommand?.cause;
    this.isCopying = isPartOfCopying(cause);
    const data = isRepeated ? sameCommandAs(lastCommand.id) : JSON.stringify(storedCause(cause));
    const id = Number(
      view.sql('INSERT INTO cause (time_ms, data) VALUES (?, ?)').run(view.nowMs, data).lastInsertRowid,
    );
    if (cause.kind === 'command' && !isRepeated && !this.isDryRun) this.lastCommand = { cause, id };
    return id;
  }

  finishCause(): void {
    this.view.newRecords.flush();
    if (this.causeId === undefined) return;
    this.story.finishCause(this.nextOffset - 1);
    this.events.finish(this.causeId);
    this.reasons.clear();
    this.causeId = undefined;
  }

  dryRun<T>(action: () => T): T {
    const { view, nextOffset, causeId, isDryRun } = this;
    const imagesBefore = this.images.mark();
    this.isDryRun = true;
    view.newRecords.flush();
    view.db.exec('SAVEPOINT trial');
    try {
      return action();
    } finally {
      view.newRecords.drop();
      view.db.exec('ROLLBACK TO trial; RELEASE trial');
      view.clearCache();
      view.reads.clear();
      this.images.rollBackTo(imagesBefore);
      this.nextOffset = nextOffset;
      this.causeId = causeId;
      this.isDryRun = isDryRun;
    }
  }

  /**
   * Marks the point to which undo returns.
   * @param words the command as typed; undefined if no command asked for the change
   * @param meta values for the table `meta` that are valid at this point, but not written yet
   */
  beginCommand(words: readonly string[] | undefined, meta: Readonly<Record<string, string>>): void {
    // The changes so far were made by timers. Undo reverts them with the previous command.
    this.commands.saveDueChanges(this.images);
    this.command = words && this.commands.captureStart(words, meta);
  }

  /**
   * Stores the data for undo at the end of the transaction.
   * @param effect says whether the transaction changed anything, and whether the command itself made a change
   */
  finishCommand(effect: CommandEffect): void {
    this.view.recordCount.save();
    this.commands.saveEffect(this.command, effect, this.images);
  }
}

/** The facts of the current state that the class Story needs to describe records in words. */
function viewFacts(view: StateView): StoryFacts {
  return {
    nodes: () => view.nodes(),
    activeController: () => view.activeController(),
    topicName: (topicId) => view.topicById(topicId)?.name ?? topicId,
    partitionsOf: (topicId) => {
      const topic = view.topicById(topicId);
      return topic ? view.partitions(topic) : [];
    },
    // Control requests are LeaderAndIsr, UpdateMetadata and StopReplica. The controller of ZooKeeper mode sends them to
    // the brokers (`sendsRequests`). KRaft brokers read the metadata log instead.
    hasControlRequests() {
      const { phase } = view.migration();
      const beganWithZooKeeper = view.controller.sendsRequests || phase !== 'not-started';
      return usesControlRequests(beganWithZooKeeper, phase);
    },
  };
}
