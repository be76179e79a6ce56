import type { EntryParser } from './entryParser';
import type { SavedDir } from './savedCluster';

// A parser's `read` returns a function that adds the parsed data to the saved cluster. It returns undefined if the
// lines are not a complete entry. `expected` describes a valid entry for the error message.

interface PrintedDir {
  readonly logDir: string;
  readonly error: string | null;
  readonly partitions: readonly { readonly partition: string; readonly size: number; readonly isFuture: boolean }[];
}

/** The JSON of `kafka-log-dirs --describe`, in one line or formatted. */
export const logDirsParser: EntryParser = {
  isFirstLine: (line) => /^\s*\{\s*"(?:brokers|version)"|^\{\s*$/.test(line),
  read(lines) {
    // Parse only if this line can be the end of the JSON text. Parsing after every line would be too slow.
    if (lines.length > 1 && !/^(?:\S.*)?\}\s*$/.test(lines.at(-1)!)) return undefined;
    try {
      const printed = JSON.parse(lines.join('')) as { brokers: { broker: number; logDirs: PrintedDir[] }[] };
      const read = printed.brokers.map(({ broker, logDirs }) => [requireCount(broker), logDirs.map(dirOf)] as const);
      return ({ brokers, logDirs }) => {
        for (const [id, dirs] of read) {
          if (!brokers.has(id)) brokers.set(id, { dynamicConfigs: new Map() });
          if (dirs.length > 0) logDirs.set(id, dirs);
        }
      };
    } catch {
      return undefined;
    }
  },
  expected: ['the whole JSON text of kafka-log-dirs --describe'],
};

function dirOf({ logDir, error, partitions }: PrintedDir): SavedDir {
  const currentReplicas = partitions.filter(({ isFuture }) => !isFuture);
  const sizes = new Map(currentReplicas.map(({ partition, size }) => [partition.trim(), requireCount(size)]));
  return { path: logDir.trim(), hasFailed: Boolean(error), sizes };
}

function requireCount(value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw new TypeError(`${value} is not a count`);
  return value;
}

const offsetLine = /^\s*([\w.-]+):(\d{1,9}):(\d{0,15})\s*$/;

/** A line of `kafka-get-offsets`, with the end offset of a partition. */
export const endOffsetParser: EntryParser = {
  isFirstLine: (line) => offsetLine.test(line),
  read(lines) {
    const [, topic, partition, offset] = offsetLine.exec(lines.join(' ')) ?? [];
    if (offset === undefined) return undefined;
    // The tool prints an empty offset if it has found none. Such a line adds nothing.
    // The caller ignores the return value of the function below.
    return ({ offsets }) => offset === '' || offsets.latest.set(`${topic}-${partition}`, Number(offset));
  },
  expected: ['a line of {0}, such as: {1}', 'kafka-get-offsets', 'orders:0:1500'],
};
