import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb';
import { unlessFailed } from '../../../base/unlessFailed';
import { changedPaths, type EntryFacts, type SavedEntry, type SavedTree, uniqueId } from './savedTree';

const databaseName = 'kafka-lab';
/**
 * The version of the stored form. A release that changes the form increases it, and converts older forms in `upgrade`.
 * IndexedDB then refuses the tabs of older releases.
 */
const formVersion = 1;

/** A tab's place in the queue for the lease. The tab with the lowest number has the lease. */
export interface Ticket {
  readonly tab: string;
  readonly number: number;
  /** The tab holds a Web Lock with its name as long as it is open. */
  readonly hasWebLock: boolean;
}

interface Form extends DBSchema {
  /** By path. */
  entries: { key: string; value: { path: string; version: string; facts: EntryFacts; blockIds: readonly string[] } };
  /** By id. */
  blocks: { key: string; value: Uint8Array };
  state: { key: 'revision'; value: string };
  queue: { key: string; value: Ticket };
}

const fileStores = ['entries', 'blocks', 'state'] as const;

/** The files in the storage at one moment. */
export interface Stored {
  /** Each write changes it. Undefined if nothing was ever written, or if the browser has cleared the storage. */
  readonly revision: string | undefined;
  readonly tree: SavedTree;
}

/**
 * The saved files and the queue of the tabs, in IndexedDB. Each method is one transaction. Its errors are those of
 * IndexedDB, such as QuotaExceededError and VersionError.
 */
export class BrowserStorage {
  private db: IDBPDatabase<Form> | undefined;

  /** @param known the last result. Only what differs from it is read */
  async read(known: Stored): Promise<Stored> {
    const transaction = (await this.open()).transaction(fileStores);
    return whole(transaction, async () => {
      const revision = await transaction.objectStore('state').get('revision');
      if (revision === known.revision) return known;
      const entries = (await transaction.objectStore('entries').getAll()).map(async (row) => {
        const { path, version, facts, blockIds } = row;
        const old = known.tree.get(path);
        if (old?.version === version) return [path, old] as const;
        const blocks = blockIds.map(async (id, index) => {
          if (old?.blocks[index]?.id === id) return old.blocks[index];
          const bytes = await transaction.objectStore('blocks').get(id);
          if (!bytes) throw new Error(`A block of ${path} is missing`);
          return { id, bytes };
        });
        return [path, { version, facts, blocks: await Promise.all(blocks) }] as const;
      });
      return { revision, tree: new Map<string, SavedEntry>(await Promise.all(entries)) };
    });
  }

  /** Writes what differs from `known`. Returns undefined, and writes nothing, if another tab has written since. */
  async write(known: Stored, tree: SavedTree): Promise<Stored | undefined> {
    const transaction = (await this.open()).transaction(fileStores, 'readwrite');
    return whole(transaction, async () => {
      const [entries, blocks] = [transaction.objectStore('entries'), transaction.objectStore('blocks')];
      if ((await transaction.objectStore('state').get('revision')) !== known.revision) return undefined;
      for (const path of changedPaths(known.tree, tree)) {
        const entry = tree.get(path);
        const unusedIds = new Set(known.tree.get(path)?.blocks.map(({ id }) => id));
        for (const { id, bytes } of entry?.blocks ?? []) if (!unusedIds.delete(id)) send(blocks.put(bytes, id));
        for (const id of unusedIds) send(blocks.delete(id));
        if (!entry) {
          send(entries.delete(path));
          continue;
        }
        const { version, facts } = entry;
        send(entries.put({ path, version, facts, blockIds: entry.blocks.map(({ id }) => id) }));
      }
      return { revision: commitRevision(transaction), tree };
    });
  }

  async erase(): Promise<Stored> {
    const transaction = (await this.open()).transaction(fileStores, 'readwrite');
    return whole(transaction, async () => {
      for (const name of fileStores) send(transaction.objectStore(name).clear());
      return { revision: commitRevision(transaction), tree: new Map() };
    });
  }

  /** Adds the tab to the queue unless it is there, and returns the first ticket. */
  async enqueue(ticket: Omit<Ticket, 'number'>): Promise<Ticket> {
    const transaction = (await this.open()).transaction('queue', 'readwrite');
    return whole(transaction, async () => {
      const queue = (await transaction.store.getAll()).sort((a, b) => a.number - b.number);
      if (!queue.some(({ tab }) => tab === ticket.tab)) {
        queue.push({ ...ticket, number: (queue.at(-1)?.number ?? 0) + 1 });
        send(transaction.store.put(queue.at(-1)!));
      }
      transaction.commit();
      return queue[0]!;
    });
  }

  /** It needs no answer from IndexedDB, so it also works while the page is closing. */
  async dequeue(tab: string): Promise<void> {
    if (!this.db) return;
    const transaction = this.db.transaction('queue', 'readwrite');
    send(transaction.store.delete(tab));
    transaction.commit();
    await transaction.done;
  }

  private async open(): Promise<IDBPDatabase<Form>> {
    const close = () => {
      this.db?.close();
      this.db = undefined;
    };
    this.db ??= await openDB<Form>(databaseName, formVersion, {
      upgrade(db) {
        db.createObjectStore('entries', { keyPath: 'path' });
        db.createObjectStore('blocks');
        db.createObjectStore('state');
        db.createObjectStore('queue', { keyPath: 'tab' });
      },
      // A tab of a newer release waits until this connection is closed.
      blocking: close,
      terminated: close,
    });
    return this.db;
  }
}

/** Waits for the end of the transaction. If `work` fails, none of its changes remain. */
async function whole<T>(
  transaction: { readonly done: Promise<void>; readonly error: Error | null; abort(): void },
  work: () => Promise<T>,
): Promise<T> {
  const abort = (error: unknown) => {
    // It may have ended already.
    unlessFailed(() => transaction.abort());
    throw error;
  };
  try {
    const [result] = await Promise.all([work().catch(abort), transaction.done]);
    return result;
  } catch (error) {
    throw transaction.error ?? error;
  }
}

/** A failed request aborts its transaction, which reports the error. */
function send(request: Promise<unknown>): void {
  request.catch(() => undefined);
}

/** After an explicit commit the transaction needs nothing from the page, which may be closed or frozen. */
function commitRevision(transaction: IDBPTransaction<Form, typeof fileStores, 'readwrite'>): string {
  const revision = uniqueId();
  send(transaction.objectStore('state').put(revision, 'revision'));
  transaction.commit();
  return revision;
}
