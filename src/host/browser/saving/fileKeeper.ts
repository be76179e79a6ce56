import type { BrowserStorage, Stored } from './browserStorage';
import { GuardedStorage, type StorageProblem } from './guardedStorage';
import { Lease } from './lease';
import { mergeTrees } from './mergeTrees';
import { changedPaths, changesBetween, type EntryChange, type SavedTree, withChanges } from './savedTree';

/** The pause before the next attempt to save doubles from the first to the last of these times, ms. */
const firstRetryMs = 2000;
const lastRetryMs = 30_000;

/** What the page asks of the worker. 'release': give the lease up soon. 'refresh': acquire it again. */
export type KeeperRequest = 'release' | 'refresh';

/** What the worker calls on the page. */
export interface KeeperLink {
  load(onRequest: (request: KeeperRequest) => void): Promise<readonly EntryChange[]>;
  /** Waits for the lease, and returns the changes of other tabs. The worker sends nothing meanwhile. */
  acquire(): Promise<readonly EntryChange[]>;
  /** Returns when the changes are saved, or when that has failed. */
  save(changes: readonly EntryChange[]): Promise<void>;
  release(): Promise<void>;
}

/** What the user must know. */
export interface KeeperListener {
  /** Undefined when the problem has ended. */
  onProblem(problem: StorageProblem | undefined): void;
  onLongWait(isWaiting: boolean): void;
  /** This tab's versions of some files were moved into this folder, because another tab has changed them too. */
  onRescue(folder: string): void;
}

/**
 * Keeps the worker's files in the browser's storage. It runs on the page, and has its own copy of the files. So a new
 * worker gets them even if the storage does not work.
 */
export class FileKeeper {
  private readonly guarded: GuardedStorage;
  private readonly lease: Lease;
  /** What this tab has last read or written. */
  private stored: Stored = { revision: undefined, tree: new Map() };
  /** The stored tree on which `current` builds. It differs from `stored` until the worker can take a merge. */
  private base: SavedTree = this.stored.tree;
  /** The worker's files. */
  private current: SavedTree = this.base;
  private worker: { ask(request: KeeperRequest): void } | undefined;
  private problem: StorageProblem | undefined;
  private retryMs = firstRetryMs;
  private retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly storage: BrowserStorage,
    private readonly listener: KeeperListener,
  ) {
    this.guarded = new GuardedStorage(storage, (problem) => this.noteProblem(problem));
    this.lease = new Lease(this.guarded, {
      onWanted: () => this.worker?.ask('release'),
      onOtherTabSaved: () => this.worker?.ask('refresh'),
      onLongWait: (isWaiting) => listener.onLongWait(isWaiting),
    });
  }

  get hasUnsavedChanges(): boolean {
    return changedPaths(this.base, this.current).length > 0;
  }

  /** The link for a new worker. Calls of earlier workers have no effect any more, and never return. */
  newLink(): KeeperLink {
    const worker = { ask: (_: KeeperRequest): void => undefined };
    this.worker = worker;
    const ifCurrent = async <T>(action: () => T) =>
      this.worker === worker ? action() : new Promise<T>(() => undefined);
    return {
      load: async (onRequest) => {
        worker.ask = onRequest;
        await this.read();
        return ifCurrent(() => {
          this.merge();
          return changesBetween(new Map(), this.current);
        });
      },
      acquire: async () => {
        const hasLease = await ifCurrent(() => this.lease.acquire());
        const hasRead = await this.read();
        return ifCurrent(() => {
          const before = this.current;
          this.merge();
          if (this.hasUnsavedChanges) this.write();
          else if (hasLease && hasRead) this.noteSuccess();
          return changesBetween(before, this.current);
        });
      },
      save: async (changes) => {
        await ifCurrent(() => {
          this.current = withChanges(this.current, changes);
          return this.write();
        });
      },
      release: async () => {
        await ifCurrent(() => this.lease.release());
      },
    };
  }

  /** Removes all saved files, and ignores the worker from now on. Returns false if saved files may remain. */
  async erase(): Promise<boolean> {
    this.worker = undefined;
    await this.lease.acquire();
    const erased = await this.guarded.attempt((storage) => storage.erase());
    if (erased) this.lease.announceSave();
    await this.lease.release();
    if (!erased && (this.stored.tree.size > 0 || this.problem !== 'blocked')) return false;
    this.current = this.base;
    return true;
  }

  /** Call this when the page is closed. It does not wait for other operations, because the page has no time. */
  leave(): void {
    this.storage.dequeue(this.lease.tab).catch(() => undefined);
  }

  private async read(): Promise<boolean> {
    const hasRead = await this.guarded.attempt(async (storage) => {
      const stored = await storage.read(this.stored);
      // If the browser has cleared the storage, all files of this tab are new.
      if (stored.revision === undefined) this.base = stored.tree;
      this.stored = stored;
      return true;
    });
    return hasRead === true;
  }

  private merge(): void {
    if (this.base === this.stored.tree) return;
    const { tree, rescueFolder } = mergeTrees(this.base, this.current, this.stored.tree);
    [this.base, this.current] = [this.stored.tree, tree];
    if (rescueFolder !== undefined) this.listener.onRescue(rescueFolder);
  }

  private async write(): Promise<void> {
    await this.guarded.attempt(async (storage) => {
      if (this.retryTimer !== undefined || !this.hasUnsavedChanges) return;
      const written = this.base === this.stored.tree ? await storage.write(this.stored, this.current) : undefined;
      if (!written) return this.worker?.ask('refresh');
      [this.stored, this.base] = [written, written.tree];
      this.lease.announceSave();
      this.noteSuccess();
    });
  }

  private noteProblem(problem: StorageProblem): void {
    this.setProblem(problem);
    this.retryTimer ??= setTimeout(() => {
      this.retryTimer = undefined;
      this.retryMs = Math.min(this.retryMs * 2, lastRetryMs);
      this.worker?.ask('refresh');
    }, this.retryMs);
  }

  private noteSuccess(): void {
    clearTimeout(this.retryTimer);
    [this.retryTimer, this.retryMs] = [undefined, firstRetryMs];
    this.setProblem(undefined);
  }

  private setProblem(problem: StorageProblem | undefined): void {
    if (problem === this.problem) return;
    this.problem = problem;
    this.listener.onProblem(problem);
  }
}
