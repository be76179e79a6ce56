import { isTable, tableCells } from './tables';

/**
 * Replaces the offsets in the output of kafka-metadata-quorum, so that two runs can be compared. The offsets are
 * random, because the metadata log grows over time and with each election. The result still shows which nodes have the
 * whole log, which are behind, and for which nothing is known (-1).
 */
export function maskMetadataOffsets(lines: readonly string[]): string[] {
  // Only the output of describe --status has this line.
  const highWatermark = /^HighWatermark: +(\d+)$/m.exec(lines.join('\n'))?.[1];
  if (highWatermark !== undefined) return lines.map((line) => statusLine(line, Number(highWatermark)));
  return isTable(lines) ? replicationTable(lines) : [...lines];
}

/**
 * Replaces an offset or a lag by END, END+1 or N (any other number). END is the end of the log. END+1 is the lag of a
 * node whose offset is unknown (-1). The values 0 and -1 stay as they are.
 */
function maskOffset(offset: number, end: number): string {
  if (offset <= 0) return String(offset);
  if (offset === end) return 'END';
  return offset === end + 1 ? 'END+1' : 'N';
}

function statusLine(line: string, highWatermark: number): string {
  return (
    line
      .replace(/^((?:HighWatermark|MaxFollowerLag): +)(-?\d+)$/, (_, name: string, offset: string) => {
        return name + maskOffset(Number(offset), highWatermark);
      })
      // The epoch is random, because it also counts elections that no voter won. The time since a follower's last fetch
      // is random as well.
      .replace(/^(LeaderEpoch: +)\d+$/, '$1N')
      .replace(/^(MaxFollowerLagTimeMs: +)\d+$/, '$1N')
  );
}

/** The columns of describe --replication, without their widths, which depend on the numbers. */
function replicationTable(lines: readonly string[]): string[] {
  const [head, ...rows] = lines.map((line) => tableCells(line).map(([cell]) => cell));
  const end = Math.max(...rows.map((row) => Number(row[head!.indexOf('LogEndOffset')])));
  const masked = (cell: string, name: string): string => {
    // A broker may lag by a random amount between two fetches, or just after its start.
    if (name === 'LogEndOffset' || name === 'Lag') return maskOffset(Number(cell), end);
    return name.endsWith('Timestamp') ? cell.replace(/^\d+ ms ago$/, 'N ms ago') : cell;
  };
  return [head!, ...rows.map((row) => row.map((cell, column) => masked(cell, head![column]!)))].map((row) =>
    row.join('\t'),
  );
}

/** Sorts observers as text. Kafka prints them in the order of a Java map, which depends on random directory ids. */
export function sortObservers(lines: readonly string[]): string[] {
  const rows = lines.filter((line) => /\tObserver *\t$/.test(line)).sort();
  return lines.map((line) => {
    if (/\tObserver *\t$/.test(line)) return rows.shift()!;
    const list = /^(CurrentObservers: +\[)(.*)(\])$/.exec(line);
    if (list === null) return line;
    const entries = list[2]!.match(/\{[^}]*\}|[^,\s]+/g) ?? [];
    return list[1] + entries.sort().join(', ') + list[3];
  });
}
