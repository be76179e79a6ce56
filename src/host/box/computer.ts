import { confineTo, currentHost, type Host } from '../host';
import type { Environment, Invocation, Processes } from '../interfaces/processes';
import type { Shell } from '../interfaces/shell';
import { posixPaths } from '../memory/posixPaths';
import { portableShell } from '../portableShell';
import { currentCommand, innerInvocation } from '../process/commandState';
import { mountedDatabases, mountedFiles } from './mountedFiles';
import { type Layout, Mounts } from './mounts';

/**
 * The *simulated computer* of labs and of `cluster.shell`: a `Host` whose paths, user and random numbers are the same
 * on every system. It protects nothing. A computer that is created in a box reaches only what that box does.
 */
export class SimulatedComputer {
  readonly mounts: Mounts;
  /** The commands that have run on this computer. */
  readonly commands = new WeakSet<Invocation>();
  private readonly host: Host;

  /** @param release see `mountedFiles` */
  constructor(
    private readonly layout: Layout,
    private readonly environment: Environment,
    release?: (realPath: string) => void,
  ) {
    const outer = currentHost();
    let shell: Shell | undefined;
    this.mounts = new Mounts(outer, layout);
    this.host = {
      isInstalled: outer.isInstalled,
      packageFolder: this.mounts.packageFolder,
      paths: posixPaths,
      files: mountedFiles(outer, this.mounts, release),
      databases: mountedDatabases(outer, this.mounts),
      processes: this.ownProcesses(outer.processes),
      user: { id: undefined, name: 'learner', homeFolder: layout.home, tempFolder: '/tmp' },
      generators: new Map(),
      fileFacts: new Map(),
      ...(outer.noteRefusal && { noteRefusal: outer.noteRefusal }),
      ...(outer.requireComputer && { requireComputer: outer.requireComputer }),
      get programs() {
        return outer.programs;
      },
      get algorithms() {
        return outer.algorithms;
      },
      get terminal() {
        return outer.terminal;
      },
      get shell() {
        shell ??= portableShell();
        return shell;
      },
    };
  }

  /** The computer also applies to the action's promises and timers, and to every command that it starts. */
  run<T>(action: (invocation: Invocation) => T): T {
    const { ownsProcess } = currentCommand();
    const state = innerInvocation({ folder: this.layout.home, environment: this.environment, ownsProcess });
    return this.host.processes.runWithInvocation(state, () => action(state));
  }

  private ownProcesses(outer: Processes): Processes {
    const own: Partial<Processes> = {
      runWithInvocation: (state, action) =>
        outer.runWithInvocation(state, () => {
          this.commands.add(state);
          confineTo(state, this.host);
          return action();
        }),
      beforeSignalEnd: (cleanUp) => outer.beforeSignalEnd(() => this.run(cleanUp)),
    };
    // A copy would freeze the getters.
    return Object.assign(Object.create(outer), own);
  }
}
