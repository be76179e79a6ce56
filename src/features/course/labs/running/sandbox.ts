import { toBytes } from '../../../../base/bytes';
import type { ProfileId } from '../../../../base/profiles/profile';
import { spellingsOf } from '../../../../base/text/commandNames';
import type { CallReader } from '../../../../base/typedCall';
import { Box } from '../../../../host/box/box';
import { SimulatedComputer } from '../../../../host/box/computer';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { currentHost, fileSystem } from '../../../../host/host';
import type { Invocation } from '../../../../host/interfaces/processes';
import type { LabShell, LabTool, ToolCall, ToolResult } from '../../../../host/interfaces/shell';
import { ShellEndedError } from '../../../../host/interfaces/shell';
import { dirname, join } from '../../../../host/paths';
import { dockerNames } from '../../../../host/process/dockerNames';
import { toolNames } from '../../../../kafka/tools/registry';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { type NamedFiles, plainFilesIn } from '../../../../storage/files/preparedFiles';
import { saveCluster } from '../../../../storage/files/savedClusters';
import { clusterFileIn, homeFolderName, isPartOfCluster } from '../../../../storage/locations/clusterPaths';
import { operatorMarkerIn } from '../../../../storage/locations/operatorFolder';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { closeSessions, closeSessionsOf } from '../../../../storage/sessions/openSessions';
import { KeptFile } from '../../../../storage/store/keptFile';
import { shellClocks } from '../../../common/command/scripts/shellClock';
import { shellServers } from '../../../common/command/scripts/shellServers';
import { problemInLab } from '../../../common/command/toolRuns/labRun';
import { parseDirectCall } from './directCall';
import { createLabCluster, type LabClusterPlan } from './labCluster';
import { withLineEnd } from './runBlocks';
import { UnfinishedRun, withRefusal } from './shellRefusal';

/** What a sandbox needs from its process. */
export interface SandboxHost {
  readonly invocation: Invocation;
  /** Runs a command of this package inside this process. */
  readonly runCall: (call: ToolCall) => Promise<ToolResult>;
  readonly readCall: CallReader;
  /** The session is open only while `action` runs. */
  readonly withCluster: <T>(path: string, action: (session: ClusterSession) => T) => T;
  readonly wallClock: () => number;
  readonly packageFolder: string;
  /** The user has given --shell. Then the commands run in bash with all of the user's rights, and not in a box. */
  readonly allowsShell?: boolean;
}

/** The same host with or without the user's permission. It is never stored, because a lab's author could fake that. */
export function withShell(host: SandboxHost, allowsShell: boolean | undefined): SandboxHost {
  const { invocation, runCall, readCall, withCluster, wallClock, packageFolder } = host;
  return { invocation, runCall, readCall, withCluster, wallClock, packageFolder, allowsShell: allowsShell === true };
}

/**
 * The tools that get the shell's standard input. Other tools do not get it, because inside a `while read` loop they
 * would consume the loop's input.
 */
const stdinTools: ReadonlySet<string> = new Set([
  'kafka-acls',
  'kafka-console-producer',
  'kafka-metadata-shell',
  'zookeeper-shell',
]);
export const readsInput = (name: string): boolean => stdinTools.has(name);
const commands = new Map(['kafka-lab', ...toolNames].map((name) => [name, { readsInput: readsInput(name) }] as const));

/** The working directory of the lab's computer. */
const shownFolder = '/lab';
const shownLentHome = '/mnt/cluster';

/** With --shell, commands see the real scratch folder. This replaces its path in an output, with slashes on Windows. */
export function withShownFolder(output: string, folder: string): string {
  const { sep } = currentHost().paths;
  const hide = (text: string, separator: string) => {
    const path = folder.replaceAll(sep, separator);
    return text.replaceAll(`${path}${separator}work`, shownFolder).replaceAll(path, shownFolder);
  };
  if (sep === '/') return hide(output, sep);
  // The shell prints slashes, and JSON doubles each backslash.
  const hidden = [sep, '/', sep + sep].reduce(hide, output);
  return hidden.replace(new RegExp(`${shownFolder}[\\\\/][^\\s"']*`, 'g'), (path) => path.replace(/\\+/g, '/'));
}

/** A shell in a scratch folder, and the cluster that its commands use. Without --shell, they run in a box. */
export class Sandbox {
  private startedShell: LabShell | undefined;
  /** The cluster's file. It does not exist before a cluster is made. */
  readonly cluster: string;

  /** What went wrong in the latest call of a tool. */
  lastProblem: string | undefined;
  failedAsserts = 0;
  private readonly workFolder: string;
  private readonly keptFile: KeptFile;
  /** Undefined with --shell. */
  private readonly boxed: { readonly box: Box; readonly computer: SimulatedComputer } | undefined;

  private constructor(
    private readonly folder: string,
    readonly host: SandboxHost,
    lentHome: string | undefined,
  ) {
    this.workFolder = join(folder, 'work');
    this.cluster = clusterFileIn(join(this.workFolder, homeFolderName));
    fileSystem().makeFolder(this.workFolder, { mode: 0o700 });
    const lent = lentHome === undefined ? undefined : { path: lentHome, includes: isPartOfCluster };
    this.keptFile = new KeptFile(this.cluster);
    // With --shell, other processes may replace the file. So it is open only during a command.
    if (host.allowsShell) return;
    const box = new Box(folder, lent);
    const mounts = { '/': folder, [shownFolder]: this.workFolder, ...(lent && { [shownLentHome]: lent.path }) };
    const environment = { ...box.environment, HOME: shownFolder };
    const layout = { home: shownFolder, mounts };
    this.boxed = { box, computer: box.run(() => new SimulatedComputer(layout, environment, this.keptFile.releaseAt)) };
    this.keptFile.keep();
  }

  get allowsShell(): boolean {
    return this.boxed === undefined;
  }

  /** The path at which the lab's commands find a real folder. */
  pathInside(real: string): string {
    return this.boxed?.computer.mounts.shown(real) ?? real;
  }

  private readonly runCall = async (call: ToolCall): Promise<ToolResult> => {
    const result = await this.host.runCall(call);
    this.lastProblem = problemInLab(result);
    if (result.exitCode !== 0 && call.name === 'kafka-lab' && call.argv[0] === 'assert') {
      const typed = await this.host.readCall([call.name, ...call.argv]);
      if (!typed?.options.some(({ name }) => name === 'condition')) this.failedAsserts++;
    }
    return result;
  };

  private get shell(): LabShell {
    const { shell } = currentHost();
    const docker: LabTool = { readsInput: true, mayBeReal: this.allowsShell };
    this.startedShell ??= shell.startForLab(
      this.folder,
      new Map([...commands, ...dockerNames.map((name) => [name, docker] as const)]),
      this.runCall,
      shell.startsPrograms ? this.createToolLinks() : '',
      undefined,
      shellClocks.test,
      async (command) => shellServers(command),
    );
    return this.startedShell;
  }

  /** All commands of the lab run through this method. @throws ShellRefusal */
  private async confined<T>(command: string, action: () => Promise<T>): Promise<T> {
    if (!this.boxed) return action();
    const { box, computer } = this.boxed;
    closeSessions(this.host.invocation);
    return withRefusal(box, command, () => computer.run(action));
  }

  private async closeShell(): Promise<void> {
    const close = () => this.startedShell?.close();
    await (this.boxed ? this.boxed.computer.run(close) : close());
  }

  /** Creates a folder with symlinks to the tools, because programs such as `timeout` can only start executables. */
  private createToolLinks(): string {
    const path = join(this.folder, 'path');
    fileSystem().makeFolder(path, { recursive: true, mode: 0o700 });
    for (const name of [...commands.keys()].flatMap(spellingsOf))
      fileSystem().makeLink(join(this.host.packageFolder, 'bin', 'kafka-lab.cjs'), join(path, name));
    return path;
  }

  /**
   * Runs `action` in a new sandbox, which is deleted afterwards.
   * @param lentHome the real path of a folder whose cluster the commands may use too
   */
  static use<T>(host: SandboxHost, action: (sandbox: Sandbox) => Promise<T>, lentHome?: string): Promise<T> {
    return inScratchFolder('run', async (folder) => {
      const sandbox = new Sandbox(folder, host, lentHome);
      try {
        return await action(sandbox);
      } finally {
        sandbox.keptFile.close();
        await sandbox.closeShell();
      }
    });
  }

  createCluster(plan: LabClusterPlan, profile: ProfileId): void {
    fileSystem().makeFolder(dirname(this.cluster), { recursive: true, mode: 0o755 });
    createLabCluster(this.cluster, plan, profile, this.host.wallClock);
    if (plan.operator) fileSystem().write(operatorMarkerIn(this.workFolder), '');
  }

  /** Replaces the sandbox's cluster by a copy of another cluster. @throws ClusterFileError */
  copyClusterFrom(path: string): void {
    saveCluster(path, this.cluster, this.host.wallClock);
  }

  /**
   * Runs a command. Output that is not empty ends with a newline. In the output, the scratch folder is called /lab.
   * @throws ShellEndedError, ShellRefusal
   */
  async run(command: string): Promise<{ readonly output: string; readonly exitCode: number }> {
    try {
      const { output, exitCode } = await this.confined(command, () => this.shell.run(command));
      return { output: withLineEnd(this.boxed ? output : withShownFolder(output, this.folder)), exitCode };
    } catch (error) {
      if (!(error instanceof ShellEndedError)) throw error;
      throw new UnfinishedRun(command, error.phrase);
    }
  }

  /**
   * Runs a command whose output does not matter. It starts no shell if the command needs none.
   * @throws ShellEndedError, ShellRefusal
   */
  async runSilently(command: string): Promise<void> {
    // A shell may have another folder by now, or a function with a tool's name.
    const call = this.startedShell && !this.allowsShell ? undefined : parseDirectCall(command);
    if (!call) return void (await this.run(command));
    const folder = this.pathInside(this.workFolder);
    await this.confined(command, async () => {
      if ('file' in call) fileSystem().write(join(folder, call.file), call.text);
      else await this.runCall({ ...call, folder, home: '', input: toBytes(call.input) });
    });
  }

  /** The files that the commands have written into the working directory. */
  files(): NamedFiles {
    return plainFilesIn(this.workFolder);
  }

  /** Undoes the last command that changed the cluster and returns its words. Undefined if there is nothing to undo. */
  undo(): readonly string[] | undefined {
    const result = this.host.withCluster(this.cluster, (session) => session.undo(1));
    const wasUndone = result.kind === 'taken';
    return wasUndone ? result.commands[0]?.words : undefined;
  }

  read<T>(action: (view: StoredCluster) => T): T {
    return this.host.withCluster(this.cluster, (session) => session.read(action));
  }

  /**
   * Copies the cluster's file, and returns a function that restores the copy. A plain file copy is faster, and it is
   * safe unless a job uses the file.
   */
  checkpoint(fileName: string): () => void {
    const copy = join(this.folder, fileName);
    if (this.startedShell?.hasJobs) saveCluster(this.cluster, copy);
    else fileSystem().copy(this.cluster, copy);
    return () => {
      this.startedShell?.abandonJobs?.();
      closeSessionsOf((command, path) => this.boxed?.computer.commands.has(command) ?? path === this.cluster);
      this.keptFile.release();
      fileSystem().copy(copy, this.cluster);
    };
  }
}
