import { readdirSync, readFileSync, type Stats, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { succeeds, unlessFailed } from '../../../base/unlessFailed';
import { type ListedProcess, type ProcessTree, processTree } from '../processList';
import { processIdentity } from '../runningProcess';

/** The process that has started a script, or whose `cluster.env` the script has. */
export interface ScriptOwner {
  readonly id: number;
  readonly runsTools: boolean;
}

/** The file with the id of the script's bash, if the owner runs only this one script. */
export const bashIdName = 'bash-id';

/**
 * What the commands of a script remember about a job, in the name of a file:
 * - adopted: its parent has ended, but it still belongs to the script
 * - noted: it has printed a note about that
 * - endless: it does not stop working, so only sleeps wait for it
 */
type JobMark = 'adopted' | 'noted' | 'endless';

/** The processes of the script around a command, at one moment. On Windows there are none. */
export class ScriptProcesses {
  /** In the order of the script: earlier processes come first, and a process comes after all that it has started. */
  readonly all: readonly ListedProcess[];
  /** The command's process, its parent, and so on. */
  readonly ancestry: readonly ListedProcess[];
  /** The first process of the command's job, if that no longer descends from the owner. */
  readonly leftJob: ListedProcess | undefined;
  readonly hasOwner: boolean;
  private readonly tree = processTree();

  /** @param folder has the marks */
  constructor(
    private readonly folder: string,
    owner: ScriptOwner,
    commandId: number,
  ) {
    const { tree } = this;
    const isRoot = ({ id, parentId }: ListedProcess) => id === owner.id || (!owner.runsTools && parentId === owner.id);
    this.ancestry = ancestryOf(tree, commandId, isRoot);
    // A test may run several scripts, and other programs beside them.
    let root = this.ancestry.find(isRoot);
    if (!root) {
      const ofOwner = ancestryOf(tree, owner.id, () => false);
      this.ancestry = this.ancestry.filter(({ id }) => !ofOwner.some((each) => each.id === id));
      this.leftJob = this.ancestry.at(-1);
      // The owner ends a moment after its bash, and that moment must not decide a result.
      root = this.hasBashEnded() ? undefined : ofOwner[0];
      if (root && this.leftJob) this.mark('adopted', this.leftJob);
    }
    this.hasOwner = root !== undefined;
    this.all = root ? [...this.marked('adopted'), ...withDescendants(tree, root)] : [];
  }

  /** -1 for a process of another script. */
  placeOf(id: number): number {
    return this.all.findIndex((each) => each.id === id);
  }

  isAncestor(id: number): boolean {
    return this.ancestry.some((each) => each.id === id);
  }

  /** Whether the command has the standard error of the script. Undefined if the system does not show that. */
  sharesStandardError(): boolean | undefined {
    if (this.leftJob) return false;
    const [own, script] = [this.ancestry[0], this.ancestry.at(-1)].map((each) => each && statusAt(each.id, 2));
    return own && script && own.dev === script.dev && own.ino === script.ino;
  }

  /** Returns whether the mark is new. */
  mark(mark: JobMark, { id }: ListedProcess): boolean {
    return succeeds(() => writeFileSync(join(this.folder, `${mark}_${processIdentity(id)}`), '', { flag: 'wx' }));
  }

  /** The processes of the jobs with this mark. */
  marked(mark: JobMark): readonly ListedProcess[] {
    return (unlessFailed(() => readdirSync(this.folder)) ?? []).flatMap((name) => {
      const [prefix, identity = ''] = name.split('_');
      const first = prefix === mark ? this.tree.get(Number.parseInt(identity, 10)) : undefined;
      return first && processIdentity(first.id) === identity ? withDescendants(this.tree, first) : [];
    });
  }

  /** The processes whose output reaches a process through pipes, also through filters. Only Linux shows that. */
  writersTo(readerId: number): readonly number[] {
    const found = new Set([readerId]);
    for (const reader of found) {
      const input = pipeAt(reader, 0);
      for (const { id } of input ? this.all : []) if (pipeAt(id, 1) === input) found.add(id);
    }
    return [...found].slice(1);
  }

  private hasBashEnded(): boolean {
    const id = Number(unlessFailed(() => readFileSync(join(this.folder, bashIdName), 'utf8')));
    return id > 0 && (this.tree.get(id)?.state ?? 'Z') === 'Z';
  }
}

function statusAt(id: number, descriptor: number): Stats | undefined {
  return unlessFailed(() => statSync(`/proc/${id}/fd/${descriptor}`));
}

function pipeAt(id: number, descriptor: number): string | undefined {
  const status = statusAt(id, descriptor);
  return status?.isFIFO() ? `${status.dev} ${status.ino}` : undefined;
}

function ancestryOf(tree: ProcessTree, id: number, isLast: (each: ListedProcess) => boolean): ListedProcess[] {
  const own = tree.get(id);
  if (!own) return [];
  return isLast(own) || id <= 1 ? [own] : [own, ...ancestryOf(tree, own.parentId, isLast)];
}

function withDescendants(tree: ProcessTree, parent: ListedProcess): readonly ListedProcess[] {
  return [...tree.childrenOf(parent.id).flatMap((child) => withDescendants(tree, child)), parent];
}

/** The children of a process, except this one. Their own descendants follow, unless `onlyChildren` is true. */
export function processesBelow(rootId: number, onlyChildren = false): readonly ListedProcess[] {
  const tree = processTree();
  const childrenOf = (parent: number) =>
    tree.childrenOf(parent).filter(({ id, state }) => id !== process.pid && state !== 'Z');
  const found = childrenOf(rootId);
  if (!onlyChildren) for (const { id } of found) found.push(...childrenOf(id));
  return found;
}
