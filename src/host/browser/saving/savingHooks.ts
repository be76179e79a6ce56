import type { MemoryFiles } from '../../memory/memoryFiles';
import type { SchedulerHooks } from '../scheduler';
import type { MemoryVfs } from '../sqlite/memoryVfs';
import type { KeeperLink, KeeperRequest } from './fileKeeper';
import { TrackedFolder } from './trackedFolder';

/** A tab loses the lease if it is frozen for some seconds. So the worker confirms the lease after this time, ms. */
const trustMs = 1000;
/** The worker keeps the lease this long after its last work, because more often follows, ms. */
const lingerMs = 300;
/** The shortest time with the lease. Without it, two tabs with consumers would do little but pass it on, ms. */
const minHoldMs = 100;

export interface SavingSettings {
  readonly files: MemoryFiles;
  readonly vfs: MemoryVfs;
  /** Only this folder is saved. */
  readonly folder: string;
  readonly keeper: KeeperLink;
  /** Runs a process that does nothing, and so calls the hooks. */
  readonly runEmptyProcess: () => Promise<void>;
}

/**
 * The worker's part of saving. A process runs only while this tab has the lease and the latest files. Changes go to the
 * page whenever no process runs, so each saved state is one that killing all processes could leave.
 */
export class SavingHooks implements SchedulerHooks {
  private readonly tracked: TrackedFolder;
  private readonly keeper: KeeperLink;
  /** Files are loading, or a process runs or is about to. */
  private isBusy = true;
  private heldSinceMs: number | undefined;
  private trustedUntilMs = 0;
  private isWanted = false;
  private needsRefresh = false;
  private lastSave: Promise<void> = Promise.resolve();
  private releaseTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly settings: SavingSettings) {
    this.keeper = settings.keeper;
    this.tracked = new TrackedFolder(settings.files, settings.vfs, settings.folder, () => {
      // A change outside of a process must be saved too.
      if (!this.isBusy) queueMicrotask(() => this.refresh());
    });
  }

  /** Loads the saved files. Call it once, before the first process. */
  async load(): Promise<void> {
    this.tracked.apply(await this.keeper.load((request) => this.answer(request)));
    this.isBusy = false;
  }

  beforeRun(): Promise<void> | undefined {
    this.isBusy = true;
    clearTimeout(this.releaseTimer);
    return this.needsRefresh || Date.now() >= this.trustedUntilMs ? this.acquire() : undefined;
  }

  afterRun(): void {
    this.isBusy = false;
    this.sendChanges();
    this.planRelease();
  }

  afterEnd(): Promise<void> {
    return this.lastSave;
  }

  private async acquire(): Promise<void> {
    this.needsRefresh = false;
    this.sendChanges();
    this.tracked.apply(await this.keeper.acquire());
    this.heldSinceMs ??= Date.now();
    this.trustedUntilMs = Date.now() + trustMs;
  }

  private sendChanges(): void {
    const changes = this.tracked.takeChanges();
    if (changes.length > 0) this.lastSave = this.keeper.save(changes);
  }

  private answer(request: KeeperRequest): void {
    if (request === 'refresh') {
      this.refresh();
      return;
    }
    this.isWanted = true;
    if (!this.isBusy) this.planRelease();
  }

  private refresh(): void {
    if (this.needsRefresh) return;
    this.needsRefresh = true;
    this.settings.runEmptyProcess();
  }

  private planRelease(): void {
    clearTimeout(this.releaseTimer);
    const delayMs = this.isWanted ? (this.heldSinceMs ?? 0) + minHoldMs - Date.now() : lingerMs;
    if (delayMs > 0) this.releaseTimer = setTimeout(() => this.release(), Math.min(delayMs, lingerMs));
    else this.release();
  }

  private release(): void {
    [this.heldSinceMs, this.trustedUntilMs, this.isWanted] = [undefined, 0, false];
    this.keeper.release();
  }
}
