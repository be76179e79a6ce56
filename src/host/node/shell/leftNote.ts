// A job's standard error often goes to a log that the user does not read. So its note about real time waits in a file
// for a command that has the script's own standard error. If the system does not show that, the next command takes it.

import { existsSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RealTimeCause } from '../../../base/text/realTimeNote';
import { unlessFailed } from '../../../base/unlessFailed';
import type { TurnQueue } from './turnQueue';

const noteFile = (folder: string): string => join(folder, 'note');

export function leaveNote(folder: string, newQueue: () => TurnQueue, cause: RealTimeCause): void {
  const queue = newQueue();
  if (queue.listProcesses().sharesStandardError() === true) return;
  // The folder is gone if the script has ended.
  unlessFailed(() => writeFileSync(noteFile(folder), JSON.stringify({ cause, by: queue.files.commandId })));
}

export function takeNote(folder: string, newQueue: () => TurnQueue): RealTimeCause | undefined {
  const file = noteFile(folder);
  if (!existsSync(file)) return undefined;
  const queue = newQueue();
  if (queue.listProcesses().sharesStandardError() === false) return undefined;
  // Another command may take it first.
  return unlessFailed(() => {
    const { cause, by }: { cause: RealTimeCause; by: number } = JSON.parse(readFileSync(file, 'utf8'));
    if (by === queue.files.commandId) return undefined;
    unlinkSync(file);
    return cause;
  });
}
