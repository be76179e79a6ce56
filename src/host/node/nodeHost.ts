import { AsyncLocalStorage } from 'node:async_hooks';
import { homedir, tmpdir, userInfo } from 'node:os';
import { delimiter } from 'node:path';
import Database from 'better-sqlite3';
import { unlessFailed } from '../../base/unlessFailed';
import { ClusterFileError } from '../files/fileErrors';
import type { Host } from '../host';
import type { Databases } from '../interfaces/databases';
import type { Invocation, Processes, User } from '../interfaces/processes';
import type { Shell } from '../interfaces/shell';
import { callerOf } from './caller';
import { ensureCompanion, runCompanion } from './companion';
import { nodeAlgorithms } from './nodeAlgorithms';
import { nodeFiles } from './nodeFiles';
import { captureProgram, onSuddenEnd, runProgram, startDetached } from './programs';
import {
  forgetProcessStates,
  isRunning,
  processExists,
  processIdentity,
  processNamespace,
  sleepSync,
} from './runningProcess';
import { scriptInFolders } from './shell/clockPrograms';
import { LabBash } from './shell/labBash';
import { programSupport } from './shell/programSupport';
import { startingServers } from './shell/startingJobs';
import { isOpenInBash, PromptBash, runBashScript } from './shell/userBash';
import { unixShell, windowsShell, withBuiltInPrompt } from './shell/withoutBash';
import { beforeSignalEnd, forgetInterrupt, sleepUntilSignal } from './signals';
import { keepingSqliteLocks, keepLocksOf } from './sqliteLocks';
import { nodeTerminal } from './terminal/nodeTerminal';
import { closeAllConnections, rememberConnection } from './windows/openConnections';
import { nameForSqlite, windowsFiles } from './windows/windowsFiles';
import { isRunningOnWindows, onSuddenEndOnWindows, windowsIdentity } from './windows/windowsProcesses';

const isWindows = process.platform === 'win32';

// A module is loaded when one of its exports is first used. The getters and small functions here delay that.

/** The host of the installed program: Node on Linux, macOS or Windows. */
export function nodeHost(packageFolder: string): Host {
  let hasBash: boolean | undefined;
  return {
    isInstalled: true,
    packageFolder,
    files: isWindows ? windowsFiles : keepingSqliteLocks(nodeFiles),
    paths: process.getBuiltinModule('node:path'),
    databases,
    processes,
    user,
    get shell() {
      if (process.platform === 'win32') return windowsShell;
      hasBash ??= (process.env.PATH ?? '/usr/bin:/bin').split(':').some((folder) => nodeFiles.exists(`${folder}/bash`));
      return hasBash ? bash : unixShell;
    },
    get algorithms() {
      return nodeAlgorithms;
    },
    get terminal() {
      return nodeTerminal;
    },
    get programs() {
      return {
        run: runProgram,
        capture: captureProgram,
        onSuddenEnd: isWindows ? onSuddenEndOnWindows : onSuddenEnd,
        // Windows cannot delete a folder that such a process uses.
        startDetached: isWindows ? undefined : startDetached,
        ensureCompanion,
        runCompanion,
      };
    },
  };
}

const bash: Shell = {
  userShell: 'bash',
  startsPrograms: true,
  startForLab: (folder, tools, answerCall, linksFolder, timeoutMs, clock) =>
    new LabBash(folder, tools, answerCall, linksFolder, timeoutMs, clock),
  runScript: (script, tools) => runBashScript(script, tools),
  withPromptShell: (tools, action) => PromptBash.use(tools, action),
  withBuiltInPrompt: (tools, action) => withBuiltInPrompt(tools, action),
  needsMoreInput: (text) => isOpenInBash(text),
};

const nameInSql = (path: string): string => (isWindows ? nameForSqlite(path) : path);

const databases: Databases = {
  nameInSql,
  open: (path, { timeoutMs = 5000, isReadOnly = false } = {}) => {
    const connection = new Database(nameInSql(path), { fileMustExist: true, timeout: timeoutMs, readonly: isReadOnly });
    if (isWindows) rememberConnection(connection);
    else keepLocksOf(connection, path);
    return connection;
  },
  inMemory: (file, options) =>
    new Database(file ? Buffer.from(file.buffer, file.byteOffset, file.length) : ':memory:', {
      readonly: options?.isReadOnly === true,
    }),
};

const ownCommand: Invocation = {
  get folder() {
    try {
      return process.cwd();
    } catch {
      throw new ClusterFileError(['The working directory was removed. Change to a folder that exists']);
    }
  },
  get environment() {
    return process.env;
  },
  get identity() {
    return isWindows ? windowsIdentity() : processIdentity(process.pid);
  },
  ownsProcess: true,
  caller: () => callerOf(process.pid, process.env),
  sleep: (ms, shouldWake) => sleepUntilSignal(ms, shouldWake),
  forgetInterrupt: () => forgetInterrupt(),
};

/** Most processes run only one command, and never create this storage. */
let innerCommands: AsyncLocalStorage<Invocation> | undefined;

const processes: Processes = {
  ownId: process.pid,
  get namespace() {
    return processNamespace();
  },
  exists: (id) => processExists(id),
  isRunning: (identity, orSuspended) => (isWindows ? isRunningOnWindows(identity) : isRunning(identity, orSuspended)),
  ownCommand,
  innerCommand: () => innerCommands?.getStore(),
  runWithInvocation: (state, action) => {
    forgetProcessStates();
    innerCommands ??= new AsyncLocalStorage();
    return innerCommands.run(state, action);
  },
  sleepSync: (ms) => sleepSync(ms),
  handleSignals: () => process.getBuiltinModule('node:timers/promises').setImmediate(),
  beforeSignalEnd: (cleanUp) =>
    beforeSignalEnd(() => {
      if (isWindows) closeAllConnections();
      cleanUp();
    }),
  scriptOnPath: (path) => {
    // The programs are always in one of our temporary folders. Without one, a command need not load their code.
    const folders = path.split(delimiter).filter((each) => /kafka-lab-(?:shell|test|run|env)-/.test(each));
    return folders.length > 0 ? scriptInFolders(folders) : undefined;
  },
  startingServers: () => (isWindows ? undefined : startingServers()),
  programSupport: () => programSupport,
  setCommandLine: (text) => {
    // On Windows, this would rename the console's window.
    if (!isWindows) process.title = text;
  },
  limitHeapGrowth: (percent) =>
    process.getBuiltinModule('node:v8').setFlagsFromString(`--heap-growing-percent=${percent}`),
};

/** In a container, the user may have neither an entry in /etc/passwd nor HOME. */
const user: User = {
  get id() {
    return process.geteuid?.();
  },
  get name() {
    return unlessFailed(() => userInfo().username) ?? 'learner';
  },
  get homeFolder() {
    return unlessFailed(homedir) ?? '/';
  },
  get dataFolder() {
    return isWindows ? process.env.LOCALAPPDATA : undefined;
  },
  get tempFolder() {
    return tmpdir();
  },
  tempVariable: isWindows ? 'TEMP' : 'TMPDIR',
};
