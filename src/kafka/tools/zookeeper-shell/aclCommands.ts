import { err } from '../../../base/result';
import type { ZnodeAcl } from '../../../sim/zookeeper/zooKeeper';
import type { Shell, ShellCommand } from './command';
import { expectedVersion, resultOrThrow, znodeFailure } from './failures';
import { subtree, validPath } from './paths';
import { printStat } from './readCommands';

/** Prints a znode's access control list. */
export const getAcl: ShellCommand = {
  usage: '[-s] path',
  options: { s: false },
  minWordsWithName: 2,
  *run(shell, { options, args }) {
    const path = validPath(args[1]!);
    const client = yield* shell.clientOrThrow(path);
    for (const { scheme, id, permissions } of resultOrThrow(shell, path, client.getAcl(path))) {
      shell.out(`'${escaped(scheme)},'${escaped(id)}`);
      shell.out(`: ${permissions}`);
    }
    if (options.has('s')) printStat(shell, client.stat(path)!);
  },
};

/** Sets a znode's access control list, with `-R` also for all znodes below it. */
export const setAcl: ShellCommand = {
  usage: '[-s] [-v version] [-R] path acl',
  options: { s: false, v: true, R: false },
  minWordsWithName: 3,
  *run(shell, { options, args }) {
    const acl = parseAcl(shell, args[2]!);
    const version = expectedVersion(options);
    const path = validPath(args[1]!);
    const client = yield* shell.clientOrThrow(path);
    if (options.has('R')) {
      for (const each of yield* subtree(shell, path)) {
        const outcome = client.setAcl(each, acl, version);
        if (!outcome.ok) shell.write(`KeeperErrorCode = ${outcome.error} for ${each}`);
      }
      return;
    }
    const outcome = acl.length === 0 ? err('InvalidACL' as const) : client.setAcl(path, acl, version);
    if (!outcome.ok) throw znodeFailure(shell, outcome.error, path);
    if (options.has('s')) printStat(shell, client.stat(path)!);
  },
};

/** Authenticates the client for the rest of the session. */
export const addAuth: ShellCommand = {
  usage: 'scheme auth',
  options: {},
  minWordsWithName: 2,
  *run(shell, { args }) {
    if (!(yield* shell.clientOrThrow('/')).addIdentity(args[1]!, args[2] ?? '')) shell.failAuthentication();
  },
};

/** Prints the client's identities. */
export const whoAmI: ShellCommand = {
  usage: '',
  options: {},
  minWordsWithName: 1,
  *run(shell) {
    shell.out('Auth scheme: User');
    for (const { scheme, id } of (yield* shell.clientOrThrow('/')).whoAmI()) shell.out(`${scheme}: ${id}`);
  },
};

/** The letters for the permissions create, delete, read, write and administer. */
const permissionLetters = 'cdrwa';

/**
 * Parses "scheme:id:letters,..." (org.apache.zookeeper.cli.AclParser). It reports and skips an entry with another form.
 * It reports and skips an unknown letter, but keeps the rest of that entry.
 */
export function parseAcl(shell: Shell, text: string): readonly ZnodeAcl[] {
  const entries = text.replace(/,+$/, '').split(',');
  return entries.flatMap((entry) => {
    const [, scheme, id, letters] = /^([^:]*):(.*):([^:]*)$/s.exec(entry) ?? [];
    if (scheme === undefined) {
      shell.err(`${entry} does not have the form scheme:id:perm`);
      return [];
    }
    for (const letter of letters!) if (!permissionLetters.includes(letter)) shell.err(`Unknown perm type: ${letter}`);
    const permissions = [...permissionLetters].filter((letter) => letters!.includes(letter)).join('');
    return [{ scheme, id: id!, permissions }];
  });
}

/** Escapes a text for the output of getAcl (org.apache.jute.Utils.toCSVString). */
function escaped(text: string): string {
  const codes: Readonly<Record<string, string>> = { '%': '%25', ',': '%2C', '}': '%7D', '\n': '%0A', '\r': '%0D' };
  return text.replace(/[%,}\n\r]/g, (character) => codes[character]!);
}
