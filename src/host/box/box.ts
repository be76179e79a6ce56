import { type Message, PhraseError } from '../../base/text/phrase';
import { confineTo, currentHost, type Host } from '../host';
import type { Need } from '../interfaces/needs';
import type { Environment, Invocation, Processes, Programs } from '../interfaces/processes';
import type { Shell } from '../interfaces/shell';
import { portableShell } from '../portableShell';
import { currentCommand, innerInvocation } from '../process/commandState';
import { notFoundExitCode } from '../process/exitCodes';
import { shellPath } from '../shell/shellPaths';
import { ConfinedFiles } from './confinedFiles';
import { type LentFolder, Reach } from './reach';

/**
 * Runs another person's commands with a `Host` that has only one folder and fixed variables, and no programs, sockets
 * or terminal. All code gets the computer through `currentHost`, so a command need not know that it runs in a box.
 */
export class Box {
  /** The working directory and HOME. The temporary folder is beside it. */
  readonly workFolder: string;
  readonly environment: Environment;
  private readonly host: Host;
  private readonly state: Invocation;
  private refused: Need | undefined;
  private shell: Shell | undefined;

  /** @param folder a new folder, as an absolute path without symbolic links. The caller removes it */
  constructor(folder: string, lent?: LentFolder) {
    const outer = currentHost();
    this.workFolder = outer.paths.join(folder, 'work');
    const tempFolder = outer.paths.join(folder, 'tmp');
    for (const each of [this.workFolder, tempFolder]) outer.files.makeFolder(each, { recursive: true, mode: 0o700 });
    this.environment = { HOME: shellPath(outer, this.workFolder), TZ: 'UTC', LC_ALL: 'C.UTF-8' };
    const { ownsProcess } = currentCommand();
    this.state = innerInvocation({ folder: this.workFolder, environment: this.environment, ownsProcess });
    const files = new ConfinedFiles(outer, new Reach(outer, folder, lent), this.workFolder, this.noteRefusal);
    const box = this;
    // Each member is named, so that the compiler asks for a decision about a new one.
    this.host = {
      isInstalled: outer.isInstalled,
      packageFolder: outer.packageFolder,
      paths: outer.paths,
      files,
      databases: files.databases,
      processes: this.confinedProcesses(outer.processes),
      user: { id: undefined, name: 'learner', homeFolder: this.workFolder, tempFolder },
      programs: this.refusedPrograms(),
      noteRefusal: this.noteRefusal,
      requireComputer: (need) => this.refuse(need),
      get algorithms() {
        return outer.algorithms;
      },
      get shell() {
        box.shell ??= portableShell();
        return box.shell;
      },
      get terminal() {
        return box.refuse({ kind: 'user' });
      },
    };
  }

  /** The box also applies to the action's promises and timers, and to every command that it starts. */
  run<T>(action: () => T): T {
    return this.host.processes.runWithInvocation(this.state, action);
  }

  /** The first thing that the box has refused since the last call. The command itself has only seen an error. */
  takeRefusal(): Need | undefined {
    const { refused } = this;
    this.refused = undefined;
    return refused;
  }

  private readonly noteRefusal = (need: Need): void => {
    this.refused ??= need;
  };

  private refuse(need: Need): never {
    this.noteRefusal(need);
    throw new PhraseError(['This command {0}, which is not possible here', needPhrase(need)]);
  }

  private confinedProcesses(outer: Processes): Processes {
    const { folder, environment, ownsProcess } = this.state;
    return {
      ...(outer.workWhileOthersBlock && { workWhileOthersBlock: outer.workWhileOthersBlock }),
      ownId: outer.ownId,
      namespace: outer.namespace,
      exists: outer.exists,
      isRunning: outer.isRunning,
      get ownCommand() {
        const own = outer.ownCommand;
        return { folder, environment, ownsProcess, identity: own.identity, sleep: own.sleep };
      },
      innerCommand: outer.innerCommand,
      runWithInvocation: (state, action) =>
        outer.runWithInvocation(state, () => {
          confineTo(state, this.host);
          return action();
        }),
      sleepSync: outer.sleepSync,
      handleSignals: outer.handleSignals,
      beforeSignalEnd: (cleanUp) => outer.beforeSignalEnd(() => this.run(cleanUp)),
      limitHeapGrowth: outer.limitHeapGrowth,
    };
  }

  private refusedPrograms(): Programs {
    const run = async (name: string): Promise<number> => {
      this.noteRefusal({ kind: 'program', name });
      return notFoundExitCode;
    };
    return {
      run,
      capture: async (name) => ({ texts: [], exitCode: await run(name) }),
      onSuddenEnd: () => () => undefined,
      ensureCompanion: () => undefined,
      runCompanion: async () => undefined,
    };
  }
}

/** What a command does that a box refuses, without a subject. */
export function needPhrase(need: Need): Message {
  switch (need.kind) {
    case 'read':
      return ['reads {0}, outside its own folder', need.path];
    case 'write':
      return ['changes {0}, outside its own folder', need.path];
    case 'program':
      return ['starts the program {0}', need.name];
    case 'network':
      return ['uses the network'];
    case 'user':
      return ["needs the user's terminal"];
  }
}
