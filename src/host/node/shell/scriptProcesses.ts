import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { unlessFailed } from '../../../base/unlessFailed';

/** The process that has started a script, or whose `cluster.env` the script has. */
export interface ScriptOwner {
  readonly id: number;
  readonly runsTools: boolean;
}

interface ListedProcess {
  readonly id: number;
  readonly parentId: number;
  /** The first letter of what `ps` shows. */
  readonly state: string;
}

/** Whether a process computes, or waits only for the processor or the disk. */
export const isWorking = ({ state }: Pick<ListedProcess, 'state'>): boolean => 'RDU'.includes(state);

/**
 * The other processes of the script to which this process belongs. Empty on a system that lists no processes.
 * Undefined if this process no longer descends from the owner.
 */
export function otherProcessesOfScript(owner: ScriptOwner): readonly ListedProcess[] | undefined {
  const all = new Map(allProcesses().map((each) => [each.id, each]));
  if (!all.has(process.pid)) return [];
  let root = all.get(process.pid);
  // A test may run several scripts, and other programs beside them.
  while (root && (owner.runsTools ? root.id : root.parentId) !== owner.id) {
    root = root.id > 1 ? all.get(root.parentId) : undefined;
  }
  if (!root) return undefined;
  const found = withDescendants(root, [...all.values()]);
  return found.filter(({ id, state }) => id !== process.pid && state !== 'Z').map(withBusiestThread);
}

/** The jobs that the script has started before this process. Each has its descendants after its first process. */
export function earlierJobs(owner: ScriptOwner): readonly (readonly ListedProcess[])[] {
  const others = otherProcessesOfScript(owner) ?? [];
  const childrenOf = (parent: number) => others.filter(({ parentId }) => parentId === parent);
  const ancestry = [{ id: process.pid, parentId: process.ppid }];
  for (const { parentId } of ancestry) ancestry.push(...others.filter(({ id }) => id === parentId));
  const jobs = ancestry.flatMap((own) => childrenOf(own.parentId).filter(({ id }) => id < own.id));
  return jobs.map((first) => withDescendants(first, others));
}

function withDescendants(first: ListedProcess, all: readonly ListedProcess[]): readonly ListedProcess[] {
  const found = [first];
  for (const { id } of found) found.push(...all.filter(({ parentId }) => parentId === id));
  return found;
}

/** Linux gives the state of a process's first thread, which may wait for another one. */
function withBusiestThread(listed: ListedProcess): ListedProcess {
  const threads = unlessFailed(() => processesIn(`/proc/${listed.id}/task`)) ?? [];
  return { ...listed, state: (threads.find(isWorking) ?? listed).state };
}

function allProcesses(): readonly ListedProcess[] {
  if (process.platform === 'win32') return [];
  return existsSync('/proc/self/stat') ? processesIn('/proc') : processesFromPs();
}

function processesIn(folder: string): readonly ListedProcess[] {
  const found: ListedProcess[] = [];
  for (const id of readdirSync(folder).map(Number).filter(Number.isInteger)) {
    const text = unlessFailed(() => readFileSync(`${folder}/${id}/stat`, 'utf8'));
    // The fields follow the program's name, which may contain anything.
    const [state, parentId] = text?.slice(text.lastIndexOf(')') + 2).split(' ', 2) ?? [];
    if (state) found.push({ id, parentId: Number(parentId), state });
  }
  return found;
}

/** For macOS. */
export function processesFromPs(): readonly ListedProcess[] {
  const { stdout, pid } = spawnSync('/bin/ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'stat='], {
    encoding: 'utf8',
  });
  const rows = [...(stdout ?? '').matchAll(/^ *(\d+) +(\d+) +(\S)/gm)];
  const found = rows.map(([, id, parentId, state]) => ({ id: Number(id), parentId: Number(parentId), state: state! }));
  return found.filter(({ id }) => id !== pid);
}

/** The children of a process, except this one. Their own descendants follow, unless `onlyChildren` is true. */
export function processesBelow(rootId: number, onlyChildren = false): readonly number[] {
  const all = allProcesses().filter(({ id, state }) => id !== process.pid && state !== 'Z');
  const childrenOf = (parent: number) => all.filter(({ parentId }) => parentId === parent).map(({ id }) => id);
  const found = childrenOf(rootId);
  if (!onlyChildren) for (const id of found) found.push(...childrenOf(id));
  return found;
}

const toolLine = /(?:sh|node|\.cjs)[\0 ](?!-c)[^\0\n]*\/(?:kafka-|zookeeper-|docker)[\w-]*(?:\.sh|\.cjs)?(?:[\0 ]|$)/m;

/** Whether one of these processes has the name of one of our commands, after that of sh or Node. */
export function includesTool(ids: readonly number[]): boolean {
  const lines = existsSync('/proc/self/stat')
    ? ids.map((id) => unlessFailed(() => readFileSync(`/proc/${id}/cmdline`, 'utf8')) ?? '').join('\n')
    : spawnSync('/bin/ps', ['-o', 'command=', '-p', ids.join()], { encoding: 'utf8' }).stdout;
  return toolLine.test(lines ?? '');
}

/** Whether a pipe leads from the output of one process to the input of another. Only Linux shows that. */
export function writesTo(writerId: number, readerId: number): boolean {
  const [output, input] = [`${writerId}/fd/1`, `${readerId}/fd/0`].map((end) =>
    unlessFailed(() => readlinkSync(`/proc/${end}`)),
  );
  return output === input && output?.startsWith('pipe:') === true;
}
