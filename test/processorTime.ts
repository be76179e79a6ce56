import { readdirSync, readFileSync } from 'node:fs';

/** /proc counts in ticks, which have this length on every Linux. */
const ticksPerSecond = 100;

/**
 * The processor seconds that this process and all its descendants have used so far. Without /proc, as on macOS, the
 * descendants are unknown.
 */
export function usedProcessorSeconds(): number {
  if (process.platform !== 'linux') {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  }
  const processes = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? statusOf(Number(name)) : []));
  const ticksOfTree = (root: Status): number =>
    processes.filter(({ parent }) => parent === root.id).reduce((sum, child) => sum + ticksOfTree(child), root.ticks);
  return ticksOfTree(processes.find(({ id }) => id === process.pid)!) / ticksPerSecond;
}

interface Status {
  readonly id: number;
  readonly parent: number;
  /** Its own time, and that of its children that have ended. */
  readonly ticks: number;
}

function statusOf(id: number): Status[] {
  try {
    const text = readFileSync(`/proc/${id}/stat`, 'latin1');
    // The fields after the program's name, which may contain spaces. `man 5 proc` counts the first of them as 3.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const field = (number: number) => Number(fields[number - 3]);
    return [{ id, parent: field(4), ticks: field(14) + field(15) + field(16) + field(17) }];
  } catch {
    // The process has just ended.
    return [];
  }
}
