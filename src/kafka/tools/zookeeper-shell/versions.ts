import { factsByRelease } from '../../../base/profiles/releases';
import { withoutWait } from '../../../base/waiting';
import { addAuth, getAcl, setAcl, whoAmI } from './aclCommands';
import type { ShellCommand, ShellRelease, WatchKind } from './command';
import { ShellFailure } from './failures';
import { validPath } from './paths';
import { quotaCommands } from './quotaCommands';
import { get, getAllChildrenNumber, ls, ls2, printStat, stat } from './readCommands';
import { create, deleteAll, deleteOne, set } from './writeCommands';

const sync: ShellCommand = {
  usage: 'path',
  options: {},
  minWordsWithName: 2,
  *run(shell, { args }) {
    yield* shell.clientOrThrow(validPath(args[1]!));
    shell.out('Sync is OK');
  },
};

const config: ShellCommand = {
  usage: '[-c] [-w] [-s]',
  options: { s: false, w: false, c: false },
  minWordsWithName: 1,
  *run(shell, { options }) {
    const path = '/zookeeper/config';
    const found = (yield* shell.clientOrThrow(path)).stat(path);
    if (options.has('w')) yield* shell.watch(path, 'data');
    // A single server has no dynamic configuration. With -c the output is a version and a list of servers, both empty.
    shell.out(options.has('c') ? ' ' : '');
    if (options.has('s') && found) printStat(shell, found);
  },
};

const removeWatches: ShellCommand = {
  usage: 'path [-c|-d|-a] [-l]',
  options: { c: false, d: false, a: false, l: false },
  minWordsWithName: 2,
  *run(shell, { options, args }) {
    const path = validPath(args[1]!);
    yield* shell.clientOrThrow(path);
    if (!shell.unwatch(path, watchKindsOf(options)))
      throw new ShellFailure(`KeeperErrorCode = No such watcher for ${path}`);
  },
};

const watchUsage =
  '[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE';

const addWatch: ShellCommand = {
  usage: watchUsage,
  options: { m: true },
  minWordsWithName: 2,
  *run(shell, { options, args }) {
    const mode = (options.get('m') ?? 'PERSISTENT_RECURSIVE').toUpperCase();
    if (args.length !== 2 || !/^PERSISTENT(_RECURSIVE)?$/.test(mode)) throw new ShellFailure(`addWatch ${watchUsage}`);
    yield* shell.watch(validPath(args[1]!), mode === 'PERSISTENT' ? 'persistent' : 'recursive');
  },
};

/**
 * This command always fails, because the server has reconfiguration disabled (reconfigEnabled). Before that, the
 * command checks its arguments itself. The shell does not parse them (`skipsParsing`).
 */
const reconfig: ShellCommand = {
  usage:
    '[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | [-add ' +
    'serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]',
  options: {},
  minWordsWithName: 1,
  skipsParsing: true,
  *run(shell, { args }) {
    const has = (option: string) => args.includes(option);
    if (!['-file', '-members', '-add', '-remove'].some(has)) throw new ShellFailure(`reconfig ${reconfig.usage}`);
    if ((has('-file') || has('-members')) && (has('-add') || has('-remove')))
      throw new ShellFailure(
        "Can't use -file or -members together with -add or -remove (mixing incremental and non-incremental modes is " +
          'not allowed)',
      );
    if (has('-file') && has('-members'))
      throw new ShellFailure("Can't use -file and -members together (conflicting non-incremental modes)");
    yield* shell.clientOrThrow('/');
    throw new ShellFailure('KeeperErrorCode = Reconfig is disabled');
  },
};

const close: ShellCommand = { usage: '', options: {}, minWordsWithName: 1, run: (shell) => withoutWait(shell.close()) };

const version: ShellCommand = {
  usage: '',
  options: {},
  minWordsWithName: 1,
  run: (shell) =>
    withoutWait(
      shell.out('ZooKeeper CLI version: 3.8.4-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c, built on 2024-02-12 22:16 UTC'),
    ),
};

const shared: Readonly<Record<string, ShellCommand>> = {
  addauth: addAuth,
  close,
  config,
  create,
  delete: deleteOne,
  get,
  getAcl,
  ls,
  reconfig,
  removewatches: removeWatches,
  set,
  setAcl,
  stat,
  sync,
};

/** The shell by Kafka release. Kafka 4.x has no zookeeper-shell. */
export const versions = factsByRelease<ShellRelease>({
  '2.8': {
    commands: {
      ...shared,
      deleteall: deleteAll({ hasBatchSizeOption: false }),
      ...quotaCommands({ options: { b: 'bytes quota', n: 'num quota' }, hasHardLimits: false }),
      ls2,
      rmr: deleteAll({ hasBatchSizeOption: false }),
    },
    printsExceptionsInGet: true, // If the command "get" fails, it prints the Java exception's class and message.
    noAuthMessage: 'Authentication is not valid ',
    printsNewlineBeforeStatInLs: false,
    logsExit: false,
    logsRefusedConnections: false,
    reconnectMessage: 'unexpected error, closing socket connection and attempting reconnect',
  },
  '3.9': {
    commands: {
      ...shared,
      addWatch,
      deleteall: deleteAll({ hasBatchSizeOption: true }),
      ...quotaCommands({
        options: { n: 'num soft quota', b: 'bytes soft quota', N: 'num hard quota', B: 'bytes hard quota' },
        hasHardLimits: true,
      }),
      getAllChildrenNumber,
      getEphemerals: {
        usage: 'path',
        options: {},
        minWordsWithName: 1,
        run: function* (shell, { args }) {
          return shell.out(`[${(yield* shell.ephemerals(args[1] ?? '/')).join(', ')}]`);
        },
      },
      version,
      whoami: whoAmI,
    },
    printsExceptionsInGet: false,
    noAuthMessage: 'Insufficient permission ',
    printsNewlineBeforeStatInLs: true,
    logsExit: true,
    logsRefusedConnections: true,
    reconnectMessage: 'Closing socket connection. Attempting reconnect except it is a SessionExpiredException.',
  },
});

function watchKindsOf(options: ReadonlyMap<string, string>): readonly WatchKind[] {
  if (options.has('c')) return ['children'];
  return options.has('d') ? ['data'] : ['children', 'data', 'persistent', 'recursive'];
}
