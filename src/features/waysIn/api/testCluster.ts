import type { CommandResult } from '../../../base/text/commandResult';
import { translatorFor } from '../../../base/text/language';
import { PhraseError, phraseOf, verbatim } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import type { SimulatedComputer } from '../../../host/box/computer';
import { makeScratchFolder } from '../../../host/files/scratchFolder';
import { currentHost, fileSystem } from '../../../host/host';
import type { Environment, Invocation, ProgramSupport } from '../../../host/interfaces/processes';
import type { ToolCall, ToolResult } from '../../../host/interfaces/shell';
import { join } from '../../../host/paths';
import { innerInvocation, runWithInvocation } from '../../../host/process/commandState';
import { containerFilesVariable } from '../../../host/process/dockerNames';
import { interruptedExitCode } from '../../../host/process/exitCodes';
import { Output } from '../../../host/terminal/output';
import type { RunningCommand, Streams } from '../../../host/terminal/streams';
import { clusterFileIn, homeFolderName } from '../../../storage/locations/clusterPaths';
import { closeIdleFiles, KeptFile } from '../../../storage/store/keptFile';
import { scriptClockIfReadable } from '../../common/command/scripts/shellClock';
import { ProgramEnvironment } from '../../common/commandsOnPath/programEnvironment';
import { clusterKind } from '../../operations/docker/clusterKind';
import {
  type Call,
  checkOptions,
  checkScript,
  clusterOptionTypes,
  initArguments,
  mayReplaceFile,
  parseCommand,
  runOptionTypes,
  serveOptionTypes,
  shellOptionTypes,
} from './arguments';
import { ClusterPorts } from './clusterPorts';
import { commandError } from './commandError';
import { ScriptTimeout } from './scriptLimit';
import { readInRun, testComputer } from './testComputer';
import { runTestScript, type ScriptResult, scriptText } from './testScript';
import type { Cluster, ClusterOptions, Language, RunOptions, RunResult, ServeOptions, ShellOptions } from './types';

/** Reports a problem that does not make a call fail. */
type Warn = (message: string) => void;

/** Runs kafka-lab or a Kafka tool in this process, and returns its output. */
type RunCaptured = (
  state: Invocation,
  call: Pick<ToolCall, 'name' | 'argv' | 'input' | 'language'>,
) => Promise<ToolResult>;

/** What a cluster gets from main.ts. */
interface Support {
  readonly runCaptured: RunCaptured;
  readonly runAsProgram: (name: string, argv: readonly string[], streams: Streams) => Promise<CommandResult>;
  readonly programs: ProgramSupport;
}

/** The package's entry adds `env`, and the method for `await using`. */
interface ClusterMethods extends Pick<Cluster, 'run' | 'shell' | 'serve' | 'close'> {
  /** @param callers the test's `process.env`. In Jest, it is a copy of that of the process */
  variablesFor(callers: Environment): Cluster['env'];
  readonly upkeep: Upkeep;
}

/** What the entry does for all clusters of the process. */
interface Upkeep {
  readonly closeIdleFiles: () => void;
  readonly removeOpenClusters: () => void;
}

/** What main.ts gives to the package's entry. */
export interface Api {
  readonly createTestCluster: (options: ClusterOptions, warn: Warn) => Promise<ClusterMethods>;
}

const openClusters = new Set<TestCluster>();

/** For the exit of a process that has not closed its clusters. */
function removeOpenClusters(): void {
  for (const cluster of openClusters) unlessFailed(() => cluster.remove());
}

/** Creates a cluster in a temporary folder, with `kafka-lab init`. */
export function createTestCluster(support: Support, options: ClusterOptions, warn: Warn): Promise<ClusterMethods> {
  return withTranslatedErrors(options?.language, async () => {
    checkOptions('createCluster', options, clusterOptionTypes);
    const cluster = new TestCluster(
      support,
      options.language,
      options.throwOnFailure ?? true,
      options.report ?? false,
      warn,
    );
    const { stderr, exitCode } = await cluster.run(['kafka-lab', ...initArguments(options)], { throwOnFailure: false });
    if (exitCode !== 0) {
      await cluster.close();
      throw new PhraseError(verbatim(`kafka-lab init: ${stderr.trimEnd()}`));
    }
    if (stderr !== '') warn(stderr.trimEnd());
    cluster.initOfUnusedCluster = initArguments(options);
    return cluster;
  });
}

class TestCluster implements ClusterMethods {
  readonly upkeep = { closeIdleFiles, removeOpenClusters };
  private readonly folder = makeScratchFolder('test');
  /** They keep scores, and what commands write in containers, in the temporary folder. */
  private readonly ownVariables = {
    XDG_DATA_HOME: this.folder,
    [containerFilesVariable]: join(this.folder, 'container'),
  };
  private readonly keptFile = new KeptFile(clusterFileIn(join(this.folder, homeFolderName)));
  private ports: ClusterPorts | undefined;
  /** Once it exists, other processes may replace the cluster's file. So the file is not kept open between calls. */
  private programs: ProgramEnvironment | undefined;
  private computer: SimulatedComputer | undefined;
  private isRunning = false;
  /** The arguments that have created the cluster, until a command or a program may have used it. */
  initOfUnusedCluster: readonly string[] | undefined;
  /** Resolves when all calls so far have ended. */
  private queue: Promise<unknown> = Promise.resolve();
  private closing: Promise<void> | undefined;

  constructor(
    private readonly support: Support,
    private readonly language: Language | undefined,
    private readonly throwOnFailure: boolean,
    private readonly hasReport: boolean,
    private readonly warn: Warn,
  ) {
    this.keptFile.keep();
    openClusters.add(this);
  }

  async run(command: Parameters<Cluster['run']>[0], options: RunOptions = {}): Promise<RunResult> {
    const language = options?.language ?? this.language;
    const result = await withTranslatedErrors(language, () => {
      const call = parseCommand(command);
      checkOptions('run', options, runOptionTypes);
      const [state, input] = [this.invocation(call.from), Buffer.from(options.input ?? '')];
      return this.enqueue(() => this.runNow(state, { ...call, input, language: language ?? 'en' }));
    });
    // We end a command that would wait for ever, so that is no failure.
    const hasFailed = result.exitCode !== 0 && result.exitCode !== interruptedExitCode;
    if (hasFailed && (options.throwOnFailure ?? this.throwOnFailure)) throw commandError(command, result, language);
    return result;
  }

  async shell(script: string | Uint8Array, options: ShellOptions = {}): Promise<RunResult> {
    const language = options?.language ?? this.language;
    const { hasFailed, ...result } = await withTranslatedErrors(language, () => {
      checkScript(script);
      checkOptions('shell', options, shellOptionTypes);
      const env = { ...this.reportVariables(), ...options.env };
      const [text, given] = [scriptText(script), { ...options, env, ...(language && { language }) }];
      return this.enqueue(() => this.shellNow(text, given));
    });
    if (hasFailed && (options.throwOnFailure ?? this.throwOnFailure))
      throw commandError(scriptText(script), result, language);
    return result;
  }

  variablesFor(callers: Environment): Cluster['env'] {
    try {
      this.requireOpen();
      const variables = {
        KAFKA_LAB_HOME: join(this.folder, homeFolderName),
        KAFKA_LAB_FROM: '',
        ...this.reportVariables(),
        // A locale would also change the script's other commands.
        KAFKA_LAB_TEST_LANGUAGE: this.language ?? 'en',
      };
      const folder = join(this.folder, 'commands');
      this.programs ??= new ProgramEnvironment(folder, this.support.programs, variables, this.ownVariables);
      this.keptFile.close();
      if (!this.isRunning) this.prepareForPrograms();
      const TZ = this.ask(scriptClockIfReadable)?.timeZone;
      return { ...this.programs.addedTo(callers), ...(TZ && { TZ }) };
    } catch (error) {
      throw translated(error, this.language);
    }
  }

  serve(options: ServeOptions = {}): Promise<string[]> {
    return withTranslatedErrors(this.language, () => {
      checkOptions('serve', options, serveOptionTypes);
      return this.enqueue(() => {
        const translate = translatorFor(this.language);
        this.ports ??= new ClusterPorts(this.invocation(), currentHost().packageFolder, (each) =>
          this.warn(translate(each)),
        );
        return this.ports.open(options.clock);
      });
    });
  }

  close(): Promise<void> {
    this.closing ??= this.enqueue(async () => this.remove());
    return this.closing;
  }

  remove(): void {
    openClusters.delete(this);
    this.ports?.close();
    this.keptFile.close();
    fileSystem().removeTree(this.folder);
  }

  /** Calls do not overlap, so that `Promise.all` gives the same output in every run. */
  private enqueue<T>(action: () => Promise<T>): Promise<T> {
    this.requireOpen();
    const result = this.queue.then(async () => {
      this.isRunning = true;
      try {
        return await action();
      } finally {
        this.isRunning = false;
        if (!this.closing) this.prepareForPrograms();
      }
    });
    this.queue = result.catch(() => undefined);
    return result;
  }

  private requireOpen(): void {
    if (this.closing) throw new PhraseError(['The cluster is closed. Create another one with createCluster']);
  }

  private prepareForPrograms(): void {
    if (!this.programs) return;
    this.programs.forgetClockMode();
    const kind = this.ask(clusterKind);
    if (kind === 'compose') this.programs.simulateDocker();
  }

  private async runNow(given: Invocation, call: Call & { input: Uint8Array; language: string }): Promise<RunResult> {
    const { computer } = this;
    const state = computer ? { ...given, readFile: (path: string) => readInRun(computer, given.folder, path) } : given;
    this.prepareFile(call);
    const { texts, exitCode } = await this.support.runCaptured(state, call);
    await this.ports?.update();
    const textOf = (wanted: 1 | 2) => texts.map(({ stream, text }) => (stream === wanted ? text : '')).join('');
    return this.withoutFolder({ stdout: textOf(1), stderr: textOf(2), exitCode });
  }

  private async shellNow(text: string, options: ShellOptions): Promise<ScriptResult> {
    this.computer ??= testComputer(this.folder, this.keptFile);
    const { processes } = currentHost();
    const outside = this.invocationIn({ folder: this.folder, environment: {} }, undefined);
    const runCall = async (written: Call, streams: Streams) => {
      const call = this.withOwnInit(written);
      processes.runWithInvocation(outside, () => this.prepareFile(call));
      const result = await this.support.runAsProgram(call.name, call.argv, streams);
      await processes.runWithInvocation(outside, () => this.ports?.update());
      return result;
    };
    return this.computer.run((invocation) => runTestScript(invocation, runCall, text, options));
  }

  /** Reads the cluster between two calls, without its notices. */
  private ask<T>(question: (command: RunningCommand) => T): T {
    const invocation = this.invocation();
    return runWithInvocation(invocation, () => question({ invocation, output: new Output(() => undefined) }));
  }

  private prepareFile(call: Call): void {
    this.initOfUnusedCluster = undefined;
    if (!mayReplaceFile(call)) return;
    this.ports?.releaseFile();
    this.keptFile.release();
  }

  /** A plain script begins with `init`. It replaces an unused cluster, and adds its options to those of the test. */
  private withOwnInit(call: Call): Call {
    const [command, ...options] = call.argv;
    const isPlainInit = call.name === 'kafka-lab' && command === 'init' && !options.includes('--force');
    if (!isPlainInit || !this.initOfUnusedCluster || this.programs || this.ports) return call;
    return { ...call, argv: [...this.initOfUnusedCluster, ...options, '--force'] };
  }

  /** The temporary folder has another name in every run. */
  private withoutFolder({ stdout, stderr, exitCode }: RunResult): RunResult {
    const shown = (text: string) => text.replaceAll(this.folder + currentHost().paths.sep, '');
    return { stdout: shown(stdout), stderr: shown(stderr), exitCode };
  }

  /** A command finds the caller's files by relative paths. */
  private invocation(from?: string): Invocation {
    return this.invocationIn(currentHost().processes.ownCommand, from);
  }

  /** A command does not use the user's clusters, labs and settings. */
  private invocationIn(place: Pick<Invocation, 'folder' | 'environment'>, from: string | undefined): Invocation {
    const environment = {
      ...place.environment,
      KAFKA_LAB_HOME: join(this.folder, homeFolderName),
      KAFKA_LAB_FROM: from,
      ...this.ownVariables,
    };
    const state = innerInvocation({ folder: place.folder, environment, ownsProcess: false });
    return { ...state, environment: { ...state.environment, ...this.reportVariables() } };
  }

  private reportVariables(): Readonly<Record<string, string>> {
    return this.hasReport ? { KAFKA_LAB_REPORT: 'always' } : {};
  }
}

async function withTranslatedErrors<T>(language: string | undefined, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw translated(error, language);
  }
}

function translated(error: unknown, language: string | undefined): Error {
  if (error instanceof ScriptTimeout) return error;
  return new Error(translatorFor(language)(phraseOf(error)), { cause: error });
}
