import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { unlessFailed } from '../../base/unlessFailed';

// The computer's processes: from /proc on Linux, and from `ps` on macOS. Windows lists none.

export interface ListedProcess {
  readonly id: number;
  readonly parentId: number;
  /** The first letter of what `ps` shows. */
  readonly state: string;
  /** The processes of one terminal or script share it. macOS shows no sessions, so there it is the user's id. */
  readonly session: number;
  /** /proc separates the words by a zero byte, and `ps` by a space. Empty if the process has ended. */
  readonly commandLine: () => string;
}

/** Whether a process computes, or waits only for the processor or the disk. */
export const isWorking = ({ state }: Pick<ListedProcess, 'state'>): boolean => 'RDU'.includes(state);

export function allProcesses(): readonly ListedProcess[] {
  if (process.platform === 'win32') return [];
  return existsSync('/proc/self/stat') ? processesIn('/proc') : processesFromPs();
}

/** Linux gives the state of a process's first thread, which may wait for another one. */
export function withBusiestThread(listed: ListedProcess): ListedProcess {
  const threads = unlessFailed(() => processesIn(`/proc/${listed.id}/task`)) ?? [];
  return { ...listed, state: (threads.find(isWorking) ?? listed).state };
}

function processesIn(folder: string): readonly ListedProcess[] {
  const found: ListedProcess[] = [];
  for (const id of readdirSync(folder).map(Number).filter(Number.isInteger)) {
    const read = (name: string) => unlessFailed(() => readFileSync(`${folder}/${id}/${name}`, 'utf8')) ?? '';
    const text = read('stat');
    // The fields follow the program's name, which may contain anything.
    const [state, parentId, , session] = text.slice(text.lastIndexOf(')') + 2).split(' ', 4);
    const commandLine = () => read('cmdline');
    if (state) found.push({ id, parentId: Number(parentId), state, session: Number(session), commandLine });
  }
  return found;
}

export function processesFromPs(): readonly ListedProcess[] {
  const columns = ['pid', 'ppid', 'uid', 'stat', 'command'].flatMap((name) => ['-o', `${name}=`]);
  // The command lines of Java programs can exceed Node's default limit together.
  const { stdout, pid } = spawnSync('/bin/ps', ['-Aww', ...columns], { encoding: 'utf8', maxBuffer: Infinity });
  const rows = (stdout ?? '').matchAll(/^ *(\d+) +(\d+) +(-?\d+) +(\S)\S* *(.*)/gm);
  const found = Array.from(rows, ([, id, parentId, userId, state = '', line = '']) => ({
    id: Number(id),
    parentId: Number(parentId),
    state,
    session: Number(userId),
    commandLine: () => line,
  }));
  return found.filter(({ id }) => id !== pid);
}
