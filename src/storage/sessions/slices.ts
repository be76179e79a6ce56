import { currentHost } from '../../host/host';
import type { OpenWrite, Transactions } from './transactions';
import type { TransactionWriter } from './writer';

/** A slice ends with its first change after this real time, ms. Other writers wait meanwhile. */
const sliceMs = 40;
/** SQLite has no queue for its write lock. A waiting writer only polls, so the lock must stay free for a while, ms. */
const sliceGapMs = { alone: 2, afterOtherWriters: 15 } as const;

/** A transaction costs as much as a request. So the changes of a load tool share one in each *slice* of real time. */
export class Slices {
  /** The transaction that is open between two changes. */
  private open: OpenWrite | undefined;
  private readonly firstDataVersion: number;

  constructor(private readonly transactions: Transactions) {
    this.firstDataVersion = transactions.store.dataVersion;
  }

  /** A live clock stands still in a slice. Apart from that, each action is like a transaction of its own. */
  write<T>(action: (writer: TransactionWriter) => T): T {
    const { transactions, open: earlier } = this;
    this.open = undefined;
    return transactions.rollingBackOnError(() => {
      const slice = earlier ?? transactions.beginWrite(/* isCommand */ true);
      if (earlier) transactions.continueWrite(earlier);
      const result = action(slice.writer);
      if (Math.abs(transactions.wallClock() - slice.wallMs) < sliceMs) this.open = slice;
      else this.commitAndLetOthersWrite(slice);
      return result;
    });
  }

  /** Commits the open slice, if there is one. */
  finish(): void {
    const { open } = this;
    this.open = undefined;
    if (open) this.transactions.rollingBackOnError(open.commit);
  }

  private commitAndLetOthersWrite(slice: OpenWrite): void {
    const { databases, processes } = currentHost();
    slice.commit();
    const isAlone = this.transactions.store.dataVersion === this.firstDataVersion;
    if (!databases.isWaitingUseless) processes.sleepSync(isAlone ? sliceGapMs.alone : sliceGapMs.afterOtherWriters);
  }
}
