import { javaDateText } from '../../../base/jvm/dates';
import type { Waiting } from '../../../base/waiting';
import type { ZnodeStat } from '../../../sim/zookeeper/zooKeeper';
import type { ZooKeeperClient } from '../../clients/zooKeeper';
import type { Shell, ShellCommand } from './command';
import { ShellFailure, znodeFailure } from './failures';
import { childPath, readZnode, subtree, validPath } from './paths';

/** Prints a znode's metadata. */
export const stat: ShellCommand = {
  usage: '[-w] path',
  options: { w: false },
  minWordsWithName: 2,
  deprecatedArgument: 'watch',
  *run(shell, { options, args }) {
    const path = validPath(args[1]!);
    const found = (yield* shell.clientOrThrow(path)).stat(path);
    if (options.has('w')) yield* shell.watch(path, 'data');
    if (!found) throw znodeFailure(shell, 'NoNode', path);
    printStat(shell, found);
  },
};

/** Prints a znode's data, with `-s` also its metadata. */
export const get: ShellCommand = {
  usage: '[-s] [-w] path',
  options: { s: false, w: false },
  minWordsWithName: 2,
  deprecatedArgument: 'watch',
  *run(shell, { options, args }) {
    const path = validPath(args[1]!);
    // In older releases `get` prints errors as Java exceptions. The argument 'get' applies this to connection errors.
    const client = yield* shell.clientOrThrow(path, 'get');
    const problem = whyUnreadable(client, path);
    if (problem && shell.release.printsExceptionsInGet)
      throw new ShellFailure(
        `org.apache.zookeeper.KeeperException$${problem}Exception: KeeperErrorCode = ${problem} for ${path}`,
      );
    const znode = yield* readZnode(shell, path);
    if (options.has('w')) yield* shell.watch(path, 'data');
    shell.out(znode.data ?? 'null');
    if (options.has('s')) printStat(shell, (yield* shell.clientOrThrow(path)).stat(path)!);
  },
};

/** Lists a znode's children, with `-R` all znodes below it. */
export const ls: ShellCommand = {
  usage: '[-s] [-w] [-R] path',
  options: { '?': false, s: false, w: false, R: false },
  minWordsWithName: 2,
  deprecatedArgument: 'watch',
  *run(shell, { options, args }) {
    const path = validPath(args[1]!);
    const znode = yield* readZnode(shell, path);
    if (options.has('w')) yield* shell.watch(path, 'children');
    if (options.has('R')) {
      shell.out(path);
      yield* printTree(shell, path, znode.children);
    } else if (!options.has('s')) {
      shell.out(`[${znode.children.join(', ')}]`);
    } else {
      const { printsNewlineBeforeStatInLs: endsListBeforeStat } = shell.release;
      shell.write(`[${znode.children.join(', ')}]${endsListBeforeStat ? '\n' : ''}`);
      printStat(shell, (yield* shell.clientOrThrow(path)).stat(path)!);
      if (!endsListBeforeStat) shell.out('');
    }
  },
};

/** The old command to list children with metadata. */
export const ls2: ShellCommand = {
  usage: 'path [watch]',
  options: {},
  minWordsWithName: 2,
  *run(shell, { args }) {
    shell.err("'ls2' has been deprecated. Please use 'ls [-s] path' instead.");
    const path = validPath(args[1]!);
    yield* readZnode(shell, path); // Throws if the znode does not exist or the client may not read it.
    if (args.length > 2) yield* shell.watch(path, 'children');
    shell.out(`[${(yield* shell.clientOrThrow(path)).children(path).join(', ')}]`);
    printStat(shell, (yield* shell.clientOrThrow(path)).stat(path)!);
  },
};

/** Counts all znodes below a path. */
export const getAllChildrenNumber: ShellCommand = {
  usage: 'path',
  options: {},
  minWordsWithName: 2,
  *run(shell, { args }) {
    const path = validPath(args[1]!);
    yield* readZnode(shell, path);
    shell.out(String((yield* subtree(shell, path)).length - 1));
  },
};

/** Prints the children first, and then the znodes below each of them (ZKUtil.visitSubTreeDFS). */
function* printTree(shell: Shell, path: string, children: readonly string[]): Waiting<void> {
  for (const child of children) shell.out(childPath(path, child));
  for (const child of children)
    yield* printTree(
      shell,
      childPath(path, child),
      (yield* shell.clientOrThrow(path)).read(childPath(path, child))?.children ?? [],
    );
}

/** org.apache.zookeeper.cli.StatPrinter */
export function printStat(shell: Shell, znode: ZnodeStat): void {
  shell.out(`cZxid = 0x${znode.czxid.toString(16)}`);
  shell.out(`ctime = ${javaDateText(znode.ctimeMs)}`);
  shell.out(`mZxid = 0x${znode.mzxid.toString(16)}`);
  shell.out(`mtime = ${javaDateText(znode.mtimeMs)}`);
  shell.out(`pZxid = 0x${znode.pzxid.toString(16)}`);
  shell.out(`cversion = ${znode.cversion}`);
  shell.out(`dataVersion = ${znode.version}`);
  shell.out(`aclVersion = ${znode.aclVersion}`);
  shell.out(`ephemeralOwner = 0x${znode.ephemeralOwner}`);
  shell.out(`dataLength = ${znode.dataLength}`);
  shell.out(`numChildren = ${znode.numChildren}`);
}

function whyUnreadable(client: ZooKeeperClient, path: string): 'NoNode' | 'NoAuth' | undefined {
  if (!client.read(path)) return 'NoNode';
  return client.mayRead(path) ? undefined : 'NoAuth';
}
