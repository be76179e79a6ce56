import { readlinkSync } from 'node:fs';
import { unlessFailed } from '../../../base/unlessFailed';
import { allProcesses, type ListedProcess, withBusiestThread } from '../processList';

/** The process that has started a script, or whose `cluster.env` the script has. */
export interface ScriptOwner {
  readonly id: number;
  readonly runsTools: boolean;
}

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

/** The children of a process, except this one. Their own descendants follow, unless `onlyChildren` is true. */
export function processesBelow(rootId: number, onlyChildren = false): readonly ListedProcess[] {
  const all = allProcesses().filter(({ id, state }) => id !== process.pid && state !== 'Z');
  const childrenOf = (parent: number) => all.filter(({ parentId }) => parentId === parent);
  const found = childrenOf(rootId);
  if (!onlyChildren) for (const { id } of found) found.push(...childrenOf(id));
  return found;
}

const toolLine = /(?:sh|node|\.cjs)[\0 ](?!-c)[^\0\n]*\/(?:kafka-|zookeeper-|docker)[\w-]*(?:\.sh|\.cjs)?(?:[\0 ]|$)/m;

/** Whether a process has the name of one of our commands, after that of sh or Node. */
export const isTool = ({ commandLine }: ListedProcess): boolean => toolLine.test(commandLine());

/** Whether a pipe leads from the output of one process to the input of another. Only Linux shows that. */
export function writesTo(writerId: number, readerId: number): boolean {
  const [output, input] = [`${writerId}/fd/1`, `${readerId}/fd/0`].map((end) =>
    unlessFailed(() => readlinkSync(`/proc/${end}`)),
  );
  return output === input && output?.startsWith('pipe:') === true;
}
