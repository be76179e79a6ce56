import { succeeds } from '../../base/unlessFailed';
import { fileSystem } from '../host';

/** Wakes a sleeping command when a watched folder changes, or when other code calls `trigger` (after a key press). */
export class WakeUp {
  private watcher: { close(): void } | undefined;
  private folder = '';
  private wake: () => void = () => undefined;

  readonly trigger = (): void => this.wake();

  /** Resolves at the next call of `trigger`. */
  next(): Promise<void> {
    return new Promise((resolve) => {
      this.wake = resolve;
    });
  }

  /** Calls `trigger` at each change in a folder. Returns false if the folder cannot be watched. */
  tryToWatch(folder: string): boolean {
    if (this.watcher && folder === this.folder) return true;
    this.stop();
    this.folder = folder;
    return succeeds(() => {
      this.watcher = fileSystem().watch(folder, this.trigger, () => this.stop());
    });
  }

  stop(): void {
    this.watcher?.close();
    this.watcher = undefined;
  }
}
