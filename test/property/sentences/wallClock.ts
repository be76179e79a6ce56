import { vi } from 'vitest';
import type { terminalFolder } from '../../features/advice/explain/terminalFolder';

export type Folder = ReturnType<typeof terminalFolder>;
export type RunOptions = Parameters<Folder['run']>[1];

/**
 * Runs a command at a fixed real time, which moves only while the command sleeps. So a live clock gives the same result
 * on each computer, and a consumer's wait for other members ends at once.
 */
export async function runAtFixedTime(folder: Folder, line: string, options: RunOptions) {
  let wallMs = Date.UTC(2026, 5, 1);
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => wallMs);
  const sleep = async (ms: number) => {
    wallMs += ms;
    return undefined;
  };
  return folder.run(line, { isTerminal: false, ...options, sleep }).finally(() => clock.mockRestore());
}
