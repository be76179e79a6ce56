import { toText } from '../../base/bytes';
import { type CommandResult, exitedWith } from '../../base/text/commandResult';
import type { Invocation, Processes, ProgramResult } from '../interfaces/processes';
import {
  type LabShell,
  ShellEndedError,
  type ShellResult,
  type ShellSystem,
  ShellTimeoutError,
  type ShellTools,
  type StubCall,
  type ToolCall,
} from '../interfaces/shell';
import { currentCommand, runWithInvocation } from '../process/commandState';
import { signalExitCodes } from '../process/exitCodes';
import { Output } from '../terminal/output';
import { capturingStreams, type Streams } from '../terminal/streams';
import { Collector } from './channels';
import { ShellSession } from './shellSession';
import type { Sleep } from './tasks';

const defaultTimeoutMs = 60_000;

/** The portable shell of a lab. See `Shell.startForLab`. */
export class PortableLabShell implements LabShell {
  private readonly session: ShellSession;
  /** The command that runs the lab. `answerCall` belongs to it. */
  private caller: Invocation = currentCommand();
  private hasEnded = false;
  private hasAbandonedJobs = false;

  constructor(
    private readonly system: ShellSystem & { readonly processes: Processes },
    folder: string,
    private readonly tools: ReadonlyMap<string, { readonly readsInput: boolean }>,
    private readonly answerCall: (call: ToolCall) => Promise<ProgramResult>,
    private readonly timeoutMs = defaultTimeoutMs,
    clock?: ShellTools['clock'],
    servers?: ShellTools['servers'],
  ) {
    const isSimulatedComputer = system.fileFacts !== undefined;
    const work = isSimulatedComputer ? system.user.homeFolder : system.paths.join(folder, 'work');
    system.files.makeFolder(work, { recursive: true, mode: 0o700 });
    const { KAFKA_LAB_HOME: _home, KAFKA_LAB_FROM: _from, ...inherited } = this.caller.environment;
    this.session = new ShellSession({
      system,
      folder: work,
      environment: { ...inherited, HOME: work, TZ: 'UTC', LC_ALL: 'C.UTF-8' },
      tools: {
        names: [...tools.keys()],
        run: (call, streams) => this.answer(call, streams),
        ...(clock && { clock }),
        ...(servers && { servers }),
      },
      simulatesTime: clock !== undefined,
      isInteractive: false,
    });
  }

  async run(command: string): Promise<ShellResult> {
    if (this.hasEnded) throw new ShellEndedError(['The shell has already ended, so it cannot run: {0}', command]);
    if (this.hasAbandonedJobs) await this.session.killJobs();
    this.hasAbandonedJobs = false;
    this.caller = currentCommand();
    const printed = new Collector();
    const output = new Output((_, bytes) => printed.write(new Uint8Array(bytes)));
    const streams = { ...capturingStreams(new Uint8Array(), () => undefined), output };
    const exitCode = await this.session.run(command, streams, this.sleepUntil(performance.now() + this.timeoutMs));
    const isLate = this.hasEnded;
    const { refusal } = this.session;
    if (!isLate && !refusal && !this.session.hasExited) return { output: toText(printed.bytes()), exitCode };
    await this.close();
    if (refusal) throw new ShellEndedError(['{0}: {1}', command, refusal.replace(/^bash: /, '')]);
    if (isLate) throw new ShellTimeoutError(command, this.timeoutMs);
    throw new ShellEndedError(['This command ended the shell: {0}', command]);
  }

  close(): Promise<void> {
    this.hasEnded = true;
    return this.session.killJobs();
  }

  abandonJobs(): void {
    this.hasAbandonedJobs = true;
  }

  get hasJobs(): boolean {
    return this.session.hasJobs;
  }

  /** The caller may be an inner command, which cannot sleep. So the process itself sleeps. */
  private sleepUntil(limitMs: number): Sleep {
    const { processes } = this.system;
    return async (ms, shouldWake) => {
      const remainingMs = Math.min(ms, limitMs - performance.now());
      const signal = await (remainingMs > 0
        ? processes.ownCommand.sleep(remainingMs, shouldWake)
        : processes.handleSignals());
      this.hasEnded ||= typeof signal === 'number' || performance.now() >= limitMs;
      return this.hasEnded ? signalExitCodes.SIGTERM : undefined;
    };
  }

  private async answer({ name, argv, folder, environment }: StubCall, streams: Streams): Promise<CommandResult> {
    const { KAFKA_LAB_HOME: home = '', KAFKA_LAB_FROM: from = '' } = environment;
    const words = { folder, home, from, name, argv };
    // Without a simulated cluster, as on a real one, the tools of a pipeline run one after the other.
    if (this.session.time.isSimulated && (this.hasJobs || this.session.clock.advance)) {
      const { sleep, script, timeLimit } = currentCommand();
      const call = { ...words, input: new Uint8Array(), inScript: { environment, sleep, script, timeLimit, streams } };
      return exitedWith([name, ...argv], (await runWithInvocation(this.caller, () => this.answerCall(call))).exitCode);
    }
    const namesInput = name === 'kafka-lab' && (argv.includes('-') || argv[0] === 'shell');
    const readsInput = namesInput || this.tools.get(name)?.readsInput;
    if (readsInput) await streams.waitForInput?.('readInput');
    const call = { ...words, input: readsInput ? streams.readInput() : new Uint8Array() };
    const { texts, exitCode } = await runWithInvocation(this.caller, () => this.answerCall(call));
    for (const { stream, text } of texts) streams.output.write(stream, text);
    return exitedWith([name, ...argv], exitCode);
  }
}
