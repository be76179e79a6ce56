import { unlessFailed } from '../../base/unlessFailed';
import { fileSystem } from '../host';

/** Wakes a sleeping command when a watched folder changes, or when other code calls `trigger` (after a key press). */
export class WakeUp {
  private watcher: { close(): void } | undefined;
  private folder = '';
  private wake: () => void = () => undefined;

  readonly trigger = (): void => this.wake();

  get isWatching(): boolean {
    return this.watcher !== undefined;
  }

  /** Resolves at the next call of `trigger`. */
  next(): Promise<void> {
    return new Promise((resolve) => {
      this.wake = resolve;
    });
  }

  /** Calls `trigger` at each change in a folder, if the folder can be watched. */
  tryToWatch(folder: string): void {
    if (this.watcher && folder === this.folder) return;
    this.stop();
    this.folder = folder;
    this.watcher = unlessFailed(() => fileSystem().watch(folder, this.trigger, () => this.stop()));
  }

  stop(): void {
    this.watcher?.close();
    this.watcher = undefined;
  }
}
