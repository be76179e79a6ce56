import { type CommandResult, cannotRun, exitedWith } from '../../../base/text/commandResult';
import type { Message } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { currentHost } from '../../../host/host';
import type { Environment, Invocation } from '../../../host/interfaces/processes';
import type { ShellDisks } from '../../../host/interfaces/shell';
import type { Completer } from '../../../host/interfaces/terminal';
import { posixPaths } from '../../../host/memory/posixPaths';
import { changedInvocation, runWithInvocation } from '../../../host/process/commandState';
import { cannotExecuteExitCode, interruptedExitCode, notFoundExitCode } from '../../../host/process/exitCodes';
import { CommandError } from '../../../host/shell/errors';
import { needsMoreInput } from '../../../host/shell/needsMoreInput';
import type { Handling } from '../../../host/shell/outcomes';
import { ShellSession } from '../../../host/shell/shellSession';
import type { Streams } from '../../../host/terminal/streams';
import { scriptNames, toolNames } from '../../../kafka/tools/registry';
import { inContainer } from '../../../sim/model/addresses';
import { jmxAdvice } from '../../../sim/model/composeFile';
import { type Container, signalCodes } from '../../../sim/model/containers';
import type { CliContext } from '../../common/command/context';
import { printHintLine } from '../../common/command/hints/hint';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { shellClocks } from '../../common/command/scripts/shellClock';
import { shellDisks } from '../../common/command/scripts/shellDisks';
import type { DockerCall } from './call';
import { ContainerFiles } from './containerFiles';
import { containerPrograms } from './containerPrograms';
import { ExecLifetime } from './execLifetime';
import { withSubstitute, withToolsContainer } from './refusals';

/** The options of `docker exec` that set up its process. */
export interface ExecPlace {
  readonly variables: Environment;
  readonly folder: string | undefined;
  readonly user: string | undefined;
  /** The name of the container whose network the tools use. */
  readonly networkOwner: string;
}

type Place = Pick<Invocation, 'folder' | 'environment'>;

const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const shellName = /^(?:(?:\/usr)?\/bin\/)?(?:ba)?sh$/;
/** How long the commands of a container may sleep in total if their caller waits for their end, ms. */
const innerSleepLimitMs = 60_000;

/**
 * The process of one `docker exec`. Its shell sees only the container's files. Its tools run as ordinary commands with
 * KAFKA_LAB_FROM, so that undo and links need no code for them.
 */
export class ContainerShell {
  /** The command that runs `docker`. It sees the computer, and so the cluster's file. */
  private readonly outer: Invocation;
  private readonly context: CliContext;
  private readonly tools: ReadonlyMap<string, string>;
  private readonly files: ContainerFiles;
  private readonly lifetime: ExecLifetime;
  private readonly disks: ShellDisks;
  private readonly start: Place;
  private readonly user: string;
  private readonly home: string;
  private readonly networkOwner: string;
  private runningTools = 0;
  private sleptMs = 0;
  /** Only in a test. */
  private readonly handlings = new Map<CommandResult, () => Handling>();

  constructor(
    private readonly call: DockerCall,
    private readonly container: Container,
    { variables, folder, user, networkOwner }: ExecPlace,
  ) {
    this.networkOwner = networkOwner;
    const { context } = call;
    this.context = context;
    this.outer = context.invocation;
    const { tools, hostName, family, jmxPort } = container;
    const names = context.withCluster(context.path, ({ view }) => scriptNames(view.profile));
    this.tools = new Map(tools ? names.map((name) => [`${tools.folder}/${name}${tools.suffix}`, name]) : []);
    const hasAppUser = family === 'confluent' || family === 'apache';
    this.user = user?.replace(/:.*/, '').replace(/^0$/, 'root') ?? (hasAppUser ? 'appuser' : 'root');
    this.home = this.user === 'root' ? '/root' : '/home/appuser';
    this.files = new ContainerFiles(call, container, [...this.tools.keys()]);
    this.lifetime = new ExecLifetime(context, container);
    this.disks = this.containerDisks();
    const PATH = tools?.isOnPath && tools.folder !== '/usr/bin' ? `${tools.folder}:${systemPath}` : systemPath;
    const KAFKA_HOME = tools?.suffix ? posixPaths.dirname(tools.folder) : undefined;
    this.start = {
      folder: folder ?? (family === 'confluent' ? '/home/appuser' : '/'),
      environment: {
        PATH,
        HOME: this.home,
        HOSTNAME: hostName,
        ...(KAFKA_HOME && { KAFKA_HOME }),
        ...(jmxPort && { JMX_PORT: String(jmxPort) }),
        ...variables,
      },
    };
  }

  /** Runs a tool or a command of the shell, and returns its exit code. */
  async run(words: readonly string[], streams: Streams): Promise<number> {
    const [program = '', ...argv] = words;
    const { folder } = this.start;
    if (!this.files.files.statusIfExists(folder)?.isDirectory() && !this.isOnDisk(folder))
      return this.failToStart(`chdir to cwd ("${folder}") failed: no such file or directory`, cannotExecuteExitCode);
    const tool = this.findTool(program, this.start);
    if (tool !== undefined)
      return (
        await this.runToolInContainer(tool, argv, this.start, streams, {
          sleep: this.lifetime.sleep,
          takesNoTurns: this.outer.takesNoTurns,
        })
      ).exitCode;
    const session = this.newSession();
    if (!this.hasProgram(session, program)) {
      const reason = program.includes('/') ? 'no such file or directory' : 'executable file not found in $PATH';
      return this.failToStart(`exec: "${program}": ${reason}`, notFoundExitCode, this.adviceFor(program));
    }
    const isPrompt = shellName.test(program) && argv.every((word) => /^(?:-[il]+|--login)$/.test(word));
    if (isPrompt && streams.isTerminal(0)) return this.promptLoop(session, streams);
    return this.runLine(session, isPrompt ? 'bash' : shellText(words), streams);
  }

  private failToStart(reason: string, exitCode: number, advice = ''): number {
    const message = `OCI runtime exec failed: ${reason}${advice}`;
    this.context.reportProblem(cannotRun(message));
    this.context.err(message);
    return exitCode;
  }

  private adviceFor(program: string): string {
    const name = posixPaths.basename(program, '.sh');
    const [path] = [...this.tools].find(([, each]) => each === name) ?? [];
    if (path) return `. ${this.localized(['In this image it is {0}', path])}`;
    const message = withSubstitute(`exec ${name}`, ["A simulated container has only Kafka's tools and a small shell"]);
    const isElsewhere = this.tools.size === 0 && toolNames.includes(name);
    return `. ${this.localized(isElsewhere ? withToolsContainer(this.call.project, message) : message)}`;
  }

  private hasProgram(session: ShellSession, program: string): boolean {
    const isOwn = session.commandNames().includes(program.replace(/^(?:\/usr)?\/bin\//, ''));
    return isOwn || this.candidates(program, this.start).some((path) => this.files.files.exists(path));
  }

  /** The paths at which a shell looks for a command. /bin is a link to /usr/bin. */
  private candidates(command: string, { folder, environment }: Place): readonly string[] {
    const folders = command.includes('/') ? [folder] : (environment.PATH ?? '').split(':');
    return folders.map((each) => posixPaths.resolve(folder, each, command).replace(/^\/bin\//, '/usr/bin/'));
  }

  private findTool(command: string, place: Place): string | undefined {
    return this.candidates(command, place)
      .map((path) => this.tools.get(path))
      .find((name) => name !== undefined);
  }

  private async runToolInContainer(
    name: string,
    argv: readonly string[],
    { folder, environment }: Place,
    streams: Streams,
    { sleep, takesNoTurns }: Pick<Invocation, 'sleep' | 'takesNoTurns'>,
  ): Promise<CommandResult> {
    const { context, container, outer } = this;
    // The problem of a tool that does not start belongs to `docker`.
    const notStarted = exitedWith([name, ...argv], 1);
    if (container.jmxPort && environment.JMX_PORT === String(container.jmxPort)) {
      const error = `java.rmi.server.ExportException: Port already in use: ${container.jmxPort}`;
      streams.output.printMessage(`Error: Exception thrown by the agent : ${error}`);
      const advice = this.localized(jmxAdvice(container.name));
      printHintLine({ ...context.streams, ...streams }, advice);
      return notStarted;
    }
    const server =
      name === 'kafka-run-class' ? argv.find((word) => word === 'kafka.Kafka') : /.*-server-.*/.exec(name)?.[0];
    if (server !== undefined) {
      const refusal = ['In a container, {0} is not simulated. Use docker stop and docker start', server] as const;
      context.reportProblem(cannotRun(refusal));
      streams.output.printMessage(this.localized(refusal));
      return notStarted;
    }
    const state = changedInvocation(outer, {
      environment: {
        ...outer.environment,
        KAFKA_OPTS: environment.KAFKA_OPTS,
        KAFKA_LAB_FROM: inContainer(this.networkOwner),
      },
      readFile: (path) => this.files.files.read(posixPaths.resolve(folder, path)),
      sleep,
      takesNoTurns,
    });
    this.runningTools++;
    const readLine: Streams['readLine'] = async (prompt, meanwhile) => {
      const line = await currentHost().terminal.readLine(prompt, meanwhile);
      return this.lifetime.hasEnded() ? undefined : line;
    };
    const result = await runWithInvocation(state, () =>
      context.runAsProgram(name, this.withDiskPaths(argv, folder), { readLine, ...streams }),
    ).finally(() => this.runningTools--);
    context.streams.notes.inner.push(result);
    return result;
  }

  /** The tools find a file of a simulated disk only by its whole path. */
  private withDiskPaths(argv: readonly string[], folder: string): readonly string[] {
    const resolve = (paths: string) => paths.replace(/[^,]+/g, (path) => posixPaths.resolve(folder, path));
    return argv.map((word, at) => (['--files', '--snapshot'].includes(argv[at - 1] ?? '') ? resolve(word) : word));
  }

  private isOnDisk(path: string): boolean {
    return this.disks.status(path)?.isFolder === true;
  }

  /** The shell asks inside the container, but the answers come from the cluster's file. */
  private containerDisks(): ShellDisks {
    const { nodeId } = this.container;
    const disks = shellDisks(this.context.streams, nodeId);
    const ask = <T>(question: () => T) => (nodeId === undefined ? undefined : runWithInvocation(this.outer, question));
    return {
      canBeEntered: true,
      dirs: () => ({ paths: ask(disks.dirs)?.paths ?? [], relativeTo: '/' }),
      status: (path) => ask(() => disks.status(path)),
      list: (path) => ask(() => disks.list(path)),
      read: (path) => ask(() => disks.read(path)),
      removal: () => {
        throw new CommandError(this.removalAdvice);
      },
    };
  }

  private get removalAdvice(): string {
    const command = suggested`kafka-lab fault lose-disk ${this.container.nodeId!}`;
    return this.localized(["a container cannot remove Kafka's files. Outside of it, use: {0}", command]);
  }

  /** The variables of the container do not choose the language. */
  private localized(message: Message): string {
    return runWithInvocation(this.outer, () => localized(this.context, message));
  }

  private newSession(): ShellSession {
    const user = { id: undefined, name: this.user, homeFolder: this.home, tempFolder: '/tmp' };
    const { processes, generators } = currentHost();
    return new ShellSession({
      ...this.start,
      system: { files: this.files.files, paths: posixPaths, user, processes, generators },
      reportProblem: this.context.reportProblem,
      noteFailure: this.context.streams.notes.test && ((result, _, handling) => this.handlings.set(result, handling)),
      extraPrograms: containerPrograms(this.container, (message) => this.localized(message)),
      tools: {
        names: [],
        find: (command, place) => this.findTool(command, place),
        run: (call, streams, invocation) => this.runToolInContainer(call.name, call.argv, call, streams, invocation),
        disks: () => this.disks,
        clock: () => runWithInvocation(this.outer, () => shellClocks.container(this.context.streams)),
      },
    });
  }

  /** A test or a lab ends a tool that waits for other commands, but it lets `sleep 1` pass. */
  private readonly sleep: Invocation['sleep'] = async (ms, shouldWake) => {
    if (!this.outer.isInner || this.runningTools > 0 || ms === 0) return this.lifetime.sleep(ms, shouldWake);
    this.sleptMs += ms;
    if (this.sleptMs > innerSleepLimitMs) return interruptedExitCode;
    return new Promise((resolve) => setTimeout(() => resolve(undefined), ms));
  };

  private async runLine(session: ShellSession, line: string, streams: Streams): Promise<number> {
    try {
      return await session.run(line, streams, this.sleep);
    } finally {
      this.files.reportChangedMounts();
      const { inner } = this.context.streams.notes;
      for (const [at, result] of inner.entries())
        if (this.handlings.get(result)?.() === 'handled') inner[at] = { ...result, isHandled: true };
    }
  }

  private async promptLoop(session: ShellSession, streams: Streams): Promise<number> {
    const lines: string[] = [];
    const history = { lines, add: (line: string) => void (line.trim() && lines.push(line)) };
    const prompt = currentHost().terminal.openPrompt(history, this.completer(session));
    let text = '';
    while (!session.hasExited && !this.lifetime.hasEnded()) {
      const place = session.folder === this.home ? '~' : posixPaths.basename(session.folder) || '/';
      this.context.flush();
      const answer = await prompt.ask(text ? '> ' : `[${this.user}@${this.container.hostName} ${place}]$ `);
      if (answer === undefined || this.lifetime.hasEnded()) break;
      text = answer === 'interrupted' ? '' : `${text}${answer.line}\n`;
      if (text.endsWith('\\\n') || needsMoreInput(text)) continue;
      if (text.trim()) await this.runLine(session, text, streams);
      text = '';
      this.outer.forgetInterrupt?.();
    }
    session.close();
    return this.lifetime.hasEnded() ? signalCodes.killed : session.exitCode;
  }

  private completer(session: ShellSession): Completer {
    return async (line) => {
      const tools = [...this.tools.keys()].map((path) => posixPaths.basename(path));
      const names = [...tools.filter((name) => this.findTool(name, session)), ...session.commandNames()];
      return [names.filter((name) => name.startsWith(line)), line];
    };
  }
}
