import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { delimiter } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Deadline } from '../../../base/deadline';
import { unlessFailed } from '../../../base/unlessFailed';
import type { BashTimeout, Environment } from '../../interfaces/processes';
import { currentCommand } from '../../process/commandState';
import { timeoutsVariable } from '../../process/scriptClock';
import { removeIfExists } from '../removal';
import { processExists } from '../runningProcess';

// A running `timeout` has a file with its next deadline. A command that reaches the deadline renames the file, and
// the watcher removes that after the signal.

interface TimeoutFile {
  readonly deadline: Deadline;
  readonly clusterPath: string;
  readonly watcherId: number;
}

const pollMs = 5;

/** The program writes the process id of its command into this file. */
export const childFileOf = (file: string): string => `${file}.child`;
export const dueFileOf = (file: string): string => `${file}.due`;

/** Undefined removes the deadline. */
export function writeDeadline(file: string, clusterPath: string, deadline: Deadline | undefined): void {
  const content: TimeoutFile | undefined = deadline && { deadline, clusterPath, watcherId: process.pid };
  // The folder is gone if the script has ended.
  unlessFailed(() => (content ? writeFileSync(file, JSON.stringify(content)) : removeIfExists(file)));
}

function readTimeout(file: string): TimeoutFile | undefined {
  return unlessFailed(() => JSON.parse(readFileSync(file, 'utf8')));
}

/** See `BashScript`. */
export function timeoutAround(environment: Environment, clusterPath: string): BashTimeout | undefined {
  const running = (environment[timeoutsVariable] ?? '').split(delimiter).flatMap((file) => {
    const content = file ? (readTimeout(file) ?? readTimeout(dueFileOf(file))) : undefined;
    return content?.clusterPath === clusterPath && processExists(content.watcherId) ? [{ ...content, file }] : [];
  });
  const [first] = running.sort((one, other) => one.deadline.atMs - other.deadline.atMs);
  if (!first) return undefined;
  const { deadline, file, watcherId } = first;
  const expire = async () => {
    // After its first sleep, a command survives the signal.
    await currentCommand().sleep(0);
    if (readTimeout(file)?.deadline.atMs === deadline.atMs) unlessFailed(() => renameSync(file, dueFileOf(file)));
    while (existsSync(dueFileOf(file)) && processExists(watcherId)) await delay(pollMs);
  };
  return { deadline, expire };
}
