import { parseJavaInt, parseJavaLong } from '../../../base/jvm/numbers';
import { parseAcl } from './aclCommands';
import type { ShellCommand } from './command';
import { expectedVersion, resultOrThrow, ShellFailure, znodeFailure } from './failures';
import { subtree, validPath } from './paths';
import { printStat } from './readCommands';

/** Creates a znode. Ephemeral znodes end with the session. */
export const create: ShellCommand = {
  usage: '[-s] [-e] [-c] [-t ttl] path [data] [acl]',
  options: { e: false, s: false, c: false, t: true },
  minWordsWithName: 2,
  *run(shell, { options, args }) {
    const [isEphemeral, isSequential, isContainer, ttl] = [
      options.has('e'),
      options.has('s'),
      options.has('c'),
      options.get('t'),
    ];
    if (isContainer && (isEphemeral || isSequential))
      throw new ShellFailure('-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.');
    if (ttl !== undefined && !parseJavaLong(ttl).ok) throw new ShellFailure('-t argument must be a long value');
    if (ttl !== undefined && isEphemeral) throw new ShellFailure('TTLs cannot be used with Ephemeral znodes');
    if (ttl !== undefined && isContainer) throw new ShellFailure('TTLs cannot be used with Container znodes');
    const path = args[1]!;
    // The server appends a number to a sequential path, so such a path may end with a slash. The '1' stands for
    // that number.
    validPath(isSequential ? `${path}1` : path);
    const acl = args[3] === undefined ? undefined : parseAcl(shell, args[3]);
    const client = yield* shell.clientOrThrow(path);
    // By default the server refuses TTLs (zookeeper.extendedTypesEnabled).
    if (ttl !== undefined) throw new ShellFailure(`KeeperErrorCode = Unimplemented for ${path}`);
    const outcome = client.create({ path, data: args[2] ?? null, isSequential, isEphemeral, ...(acl && { acl }) });
    shell.err(`Created ${resultOrThrow(shell, path, outcome)}`);
  },
};

/** Writes a znode's data. With `-v` the znode must have that version. */
export const set: ShellCommand = {
  usage: '[-s] [-v version] path data',
  options: { s: false, v: true },
  minWordsWithName: 3,
  *run(shell, { options, args }) {
    const version = expectedVersion(options);
    const path = validPath(args[1]!);
    const client = yield* shell.clientOrThrow(path);
    resultOrThrow(shell, path, client.set(path, args[2]!, version));
    if (options.has('s')) printStat(shell, client.stat(path)!);
  },
};

/** Deletes a znode without children. */
export const deleteOne: ShellCommand = {
  usage: '[-v version] path',
  options: { v: true },
  minWordsWithName: 2,
  deprecatedArgument: 'version',
  *run(shell, { options, args }) {
    const version = expectedVersion(options);
    const path = validPath(args[1]!);
    resultOrThrow(shell, path, (yield* shell.clientOrThrow(path)).delete(path, version));
  },
};

/** "deleteall" or "rmr": deletes a znode and all znodes below it. */
export function deleteAll({ hasBatchSizeOption }: { readonly hasBatchSizeOption: boolean }): ShellCommand {
  return {
    usage: hasBatchSizeOption ? 'path [-b batch size]' : 'path',
    options: hasBatchSizeOption ? { b: true } : {},
    minWordsWithName: 2,
    *run(shell, { options, args }) {
      const batch = options.get('b');
      if (batch !== undefined && !parseJavaInt(batch).ok) throw new ShellFailure('-b argument must be an int value');
      if (args[0] === 'rmr') shell.err("The command 'rmr' has been deprecated. Please use 'deleteall' instead.");
      const path = validPath(args[1]!);
      const client = yield* shell.clientOrThrow(path);
      if (!client.read(path)) throw znodeFailure(shell, 'NoNode', path);
      for (const each of (yield* subtree(shell, path)).reverse()) {
        const anyVersion = undefined;
        const outcome = client.delete(each, anyVersion);
        if (outcome.ok) continue;
        // 'NotSimulated' means that a real ZooKeeper would delete this znode, but kafka-lab cannot.
        if (outcome.error === 'NotSimulated' || !hasBatchSizeOption) throw znodeFailure(shell, outcome.error, each);
        shell.fail('Failed to delete some node(s) in the subtree!');
        return;
      }
    },
  };
}
