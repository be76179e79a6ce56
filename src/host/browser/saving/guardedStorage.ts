import type { BrowserStorage } from './browserStorage';

/** Why the files are only in memory. 'newer': a later release of the site has converted the storage. */
export type StorageProblem = 'full' | 'blocked' | 'newer';

/** How long commands wait for the storage before they go on without it, ms. */
const patienceMs = 20_000;

/** Runs the operations on a storage in their order, and keeps their failures away from the commands. */
export class GuardedStorage {
  private last: Promise<unknown> = Promise.resolve();
  private overdueCount = 0;

  constructor(
    private readonly storage: BrowserStorage,
    private readonly onProblem: (problem: StorageProblem) => void,
  ) {}

  /** Returns undefined if the operation fails or takes too long. A slow operation still runs to its end. */
  attempt<T>(operation: (storage: BrowserStorage) => Promise<T>): Promise<T | undefined> {
    if (this.overdueCount > 0) return Promise.resolve(undefined);
    const result = this.last.then(() => operation(this.storage)).catch((error) => this.report(error));
    this.last = result;
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.overdueCount++;
        result.then(() => this.overdueCount--);
        this.onProblem('blocked');
        resolve(undefined);
      }, patienceMs);
      result.then((value) => {
        clearTimeout(timer);
        resolve(value);
      });
    });
  }

  private report(error: unknown): undefined {
    const problems: Readonly<Record<string, StorageProblem>> = { QuotaExceededError: 'full', VersionError: 'newer' };
    this.onProblem(problems[(error as Error | null)?.name ?? ''] ?? 'blocked');
    return undefined;
  }
}
