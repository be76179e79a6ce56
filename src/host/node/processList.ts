import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { succeeds, unlessFailed } from '../../base/unlessFailed';

// The computer's processes: from /proc on Linux, and from `ps` on macOS. Windows lists none.

export interface ListedProcess {
  readonly id: number;
  readonly parentId: number;
  /** The first letter of what `ps` shows. */
  readonly state: string;
  /** The processes of one terminal or script share it. macOS shows no sessions, so there it is the user's id. */
  readonly session: number;
  /** It only orders the processes of one list. */
  readonly startTime: number;
  /** /proc separates the words by a zero byte, and `ps` by a space. Empty if the process has ended. */
  readonly commandLine: () => string;
}

export interface ProcessTree {
  get(id: number): ListedProcess | undefined;
  /** The oldest is the first. */
  childrenOf(id: number): readonly ListedProcess[];
}

/** Whether a process computes, or waits only for the processor or the disk. */
export const isWorking = ({ state }: Pick<ListedProcess, 'state'>): boolean => 'RDU'.includes(state);

const readProc = (path: string): string => unlessFailed(() => readFileSync(`/proc/${path}`, 'utf8')) ?? '';
const threadIdsOf = (id: number): readonly string[] => unlessFailed(() => readdirSync(`/proc/${id}/task`)) ?? [];

export function allProcesses(): readonly ListedProcess[] {
  if (process.platform === 'win32') return [];
  if (!existsSync('/proc/self/stat')) return processesFromPs();
  return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) && processAt(name)) || []);
}

/** Most Linux kernels list the children of a process, so the other processes need not be read. */
export function processTree(): ProcessTree {
  if (!existsSync('/proc/thread-self/children')) return treeOf(allProcesses());
  return {
    get: (id) => processAt(`${id}`),
    childrenOf: (id) =>
      threadIdsOf(id)
        .flatMap((thread) => readProc(`${id}/task/${thread}/children`).match(/\d+/g) ?? [])
        .flatMap((child) => processAt(child) ?? []),
  };
}

function treeOf(processes: readonly ListedProcess[]): ProcessTree {
  const byAge = [...processes].sort((one, other) => one.startTime - other.startTime);
  return {
    get: (id) => byAge.find((each) => each.id === id),
    childrenOf: (id) => byAge.filter(({ parentId }) => parentId === id),
  };
}

/**
 * Whether any thread of a process works.
 * @returns also `runs`, a text that changes whenever a thread has run. It is empty if the system does not count that
 */
export function activityOf(listed: ListedProcess): { readonly works: boolean; readonly runs: string } {
  const threads = threadIdsOf(listed.id).map((thread) => `${listed.id}/task/${thread}`);
  // The parent learns of the end only after the last thread, so an ended process proves nothing.
  if ('ZX'.includes(listed.state)) return { runs: '', works: threads.length > 1 };
  const runs = threads.map((path) => readProc(`${path}/schedstat`).replace(/^0 0 0\n/, '')).join('');
  return { runs, works: [listed, ...threads.flatMap((path) => processAt(path) ?? [])].some(isWorking) };
}

/** The function of Linux in which the first thread of a process sleeps. Empty on other systems. */
export const waitChannelOf = (id: number): string => readProc(`${id}/wchan`);

/**
 * What a process waits for, if Linux lists it as sleeping. A 'lock' may also be a fixed time.
 * A sleeping process can still need the 'processor'. A shell is listed as sleeping while it collects its ended child,
 * and a busy computer can interrupt it there. Linux hides the wait channel of every process in the processor's queue.
 */
export function waitOf({ id, state }: ListedProcess): 'processor' | 'lock' | 'other' {
  const channel = state === 'S' ? waitChannelOf(id) : '';
  if (channel === hiddenChannel && showsChannelOf(id)) return 'processor';
  return /futex|nanosleep/.test(channel) ? 'lock' : 'other';
}

const hiddenChannel = '0';

/** Some kernels hide all channels, even of Node's idle threads. All hide another user's channel and folder. */
function showsChannelOf(id: number): boolean {
  const showsOwn = threadIdsOf(process.pid).some((thread) => /\D/.test(readProc(`self/task/${thread}/wchan`)));
  return showsOwn && succeeds(() => readlinkSync(`/proc/${id}/cwd`));
}

/** The fields of a file `stat` follow the program's name, which may contain anything. */
const fieldsOf = (text: string): readonly string[] => text.slice(text.lastIndexOf(')') + 2).split(' ', 20);

function processAt(path: string): ListedProcess | undefined {
  const text = readProc(`${path}/stat`);
  const fields = fieldsOf(text);
  const [state, parentId, , session] = fields;
  if (!state) return undefined;
  return {
    id: Number.parseInt(text, 10),
    parentId: Number(parentId),
    state,
    session: Number(session),
    startTime: Number(fields.at(-1)),
    commandLine: () => readProc(`${path}/cmdline`),
  };
}

export interface ProcessGroups {
  readonly parentId: number;
  readonly groupId: number;
  /** The group that is the foreground job of the process's terminal. Not positive without a terminal. */
  readonly foregroundGroupId: number;
}

/** Undefined if the process has ended. */
export function groupsOf(id: number): ProcessGroups | undefined {
  const text = readProc(`${id}/stat`);
  if (text) {
    const [, parentId, groupId, , , foregroundGroupId] = fieldsOf(text).map(Number);
    return { parentId: parentId!, groupId: groupId!, foregroundGroupId: foregroundGroupId! };
  }
  const columns = ['ppid', 'pgid', 'tpgid'].flatMap((name) => ['-o', `${name}=`]);
  const { stdout } = spawnSync('/bin/ps', [...columns, '-p', `${id}`], { encoding: 'utf8' });
  const [parentId, groupId, foregroundGroupId] = stdout?.match(/-?\d+/g)?.map(Number) ?? [];
  return foregroundGroupId === undefined ? undefined : { parentId: parentId!, groupId: groupId!, foregroundGroupId };
}

export function processesFromPs(): readonly ListedProcess[] {
  const columns = ['pid', 'ppid', 'uid', 'etime', 'stat', 'command'].flatMap((name) => ['-o', `${name}=`]);
  // The command lines of Java programs can exceed Node's default limit together.
  const { stdout } = spawnSync('/bin/ps', ['-Aww', ...columns], { encoding: 'utf8', maxBuffer: Infinity });
  const rows = (stdout ?? '').matchAll(/^ *(\d+) +(\d+) +(-?\d+) +(\S+) +(\S)\S* *(.*)/gm);
  const found = Array.from(rows, ([, id, parentId, userId, age = '', state = '', line = '']) => ({
    id: Number(id),
    parentId: Number(parentId),
    state,
    session: Number(userId),
    // The age has the form DAYS-HH:MM:SS.
    startTime: -Number(age.replace(/\D/g, '')),
    commandLine: () => line,
  }));
  // Each waiting command runs `ps` again and again, so the others would never find the script still.
  return found.filter(({ commandLine }) => !/^(?:\/bin\/ps -|[[(]ps[\])])/.test(commandLine()));
}
