import { unlessFailed } from '../../base/unlessFailed';
import { whyUntrusted } from '../../host/files/ownership';
import { fileSystem } from '../../host/host';
import { dirname, join } from '../../host/paths';

/**
 * How many lines a new shell loads from the file, for the arrow keys. When a running shell has more than twice as many
 * lines in memory, it keeps only this many of the newest lines and rewrites the file.
 */
const maxLines = 1000;
/** The first line identifies the file as ours. */
const header = '# What was typed into kafka-lab shell here';

/**
 * The lines typed into `kafka-lab shell`. They are in a file in the cluster's folder. Only this user can read it, but
 * the folder may be copied or committed. So a line with a password lasts only for this run.
 */
export class ShellHistory {
  private readonly file: string;
  private readonly entries: string[];

  /** @param home the cluster's folder */
  constructor(
    home: string,
    private readonly mayHaveSecret: (line: string) => boolean,
  ) {
    this.file = join(home, 'shell-history');
    this.entries = this.read();
  }

  /** Oldest first. */
  get lines(): readonly string[] {
    return this.entries.slice(-maxLines);
  }

  add(line: string): void {
    if (line.trim() === '' || line === this.entries.at(-1)) return;
    this.entries.push(line);
    if (this.isUntrusted() || this.mayHaveSecret(line)) return;
    // If the file cannot be written, the history only lasts for this run.
    unlessFailed(() => {
      if (!fileSystem().exists(this.file)) fileSystem().write(this.file, `${header}\n`, { mode: 0o600 });
      if (!this.isOurs()) return;
      fileSystem().write(this.file, `${line}\n`, { ifExists: 'append' });
      if (this.entries.length <= 2 * maxLines) return;
      this.entries.splice(0, this.entries.length - maxLines);
      fileSystem().write(
        this.file,
        `${[header, ...this.entries.filter((each) => !this.mayHaveSecret(each))].join('\n')}\n`,
      );
    });
  }

  remove(): void {
    if (this.isOurs()) fileSystem().remove(this.file);
  }

  /** Whether another user controls the file or its folder. That user could read the typed lines, or add lines. */
  private isUntrusted(): boolean {
    return [dirname(this.file), this.file].some((path) => whyUntrusted(path) !== undefined);
  }

  private isOurs(): boolean {
    return (
      !this.isUntrusted() &&
      fileSystem().exists(this.file) &&
      fileSystem().readText(this.file).startsWith(`${header}\n`)
    );
  }

  private read(): string[] {
    return this.isOurs() ? fileSystem().readText(this.file).split('\n').slice(1, -1) : [];
  }
}
