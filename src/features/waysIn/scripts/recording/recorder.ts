import { type CommandResult, exitedWith, meansCannotRun } from '../../../../base/text/commandResult';
import type { Message } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { optionValue, type TypedCall } from '../../../../base/typedCall';
import { unlessFailed } from '../../../../base/unlessFailed';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { fileSystem } from '../../../../host/host';
import type { Invocation } from '../../../../host/interfaces/processes';
import type { PromptShell, ShellTools, StubCall } from '../../../../host/interfaces/shell';
import { join } from '../../../../host/paths';
import { runWithInvocation } from '../../../../host/process/commandState';
import { onlyCommandOf } from '../../../../host/shell/syntax';
import { type Streams, withoutInput } from '../../../../host/terminal/streams';
import { clusterFileIn, homeFolderName } from '../../../../storage/locations/clusterPaths';
import type { CliContext } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import { printCode } from '../../../common/command/printing/output';
import { markAsSpare } from '../../../common/command/scripts/testedScript';
import type { PromptRecorder } from '../../shell/shell';
import { type CommandLine, typedPiecesOf, wordsOfCommand } from '../scriptLines';
import { isMistake, isOnlyForTrainer, leadsToNode, refusalOf } from './lessonCommands';
import { type LessonFile, usualInit } from './lessonFile';
import { commandsForEditedFiles, repeatableText, withExpectedFailure } from './repeatable';
import { isConsumer, notingInput, type TypedCallRun, withoutEndlessWait } from './typedCalls';

/** The cluster between two commands. */
interface Position {
  readonly nowMs: number;
  readonly key: string;
}

/**
 * Runs the typed lines, and decides which of them belong to the lesson. The trainer's cluster is always the one that
 * the saved script gives, so a learner sees what the trainer has seen.
 */
export class Recorder implements PromptRecorder {
  private shell!: PromptShell;
  private cluster = '';
  private clusterBefore = '';
  /** The trainer's command that is running, and its calls. */
  private typed: { readonly line: CommandLine; readonly runs: TypedCallRun[] } | undefined;
  private runningCalls = 0;

  /** @param earlierLines they run before the first typed line */
  constructor(
    private readonly context: CliContext,
    private readonly script: LessonFile,
    private readonly earlierLines = '',
  ) {}

  watch(tools: ShellTools): ShellTools {
    return {
      ...tools,
      streams: this.context.isInteractive ? tools.streams : withoutInput(tools.streams),
      run: (call, streams, invocation) => {
        this.runningCalls++;
        return this.runCall(tools, call, streams, invocation).finally(() => this.runningCalls--);
      },
    };
  }

  during(shell: PromptShell, readLines: () => Promise<void>): Promise<void> {
    this.shell = shell;
    return inScratchFolder('recording', async (folder) => {
      const home = join(folder, homeFolderName);
      this.cluster = clusterFileIn(home);
      this.clusterBefore = join(folder, 'before');
      await shell.run(`${shellText(['export', `KAFKA_LAB_HOME=${home}`])}; ${usualInit}`, 0);
      if (this.earlierLines !== '') await this.run(this.earlierLines, 0, { isShown: true });
      await readLines();
    });
  }

  async run(text: string, lastExitCode: number, { isShown = !this.context.isInteractive } = {}): Promise<number> {
    const pieces = typedPiecesOf(text);
    if (!pieces) {
      this.note(['The lesson leaves this line out.']);
      return this.shell.run(`eval ${shellText([text])}`, lastExitCode);
    }
    let exitCode = lastExitCode;
    for (const piece of pieces) {
      if (isShown && piece.kind === 'command') printCode(this.context, `$ ${piece.text.split('\n')[0]}`);
      if (piece.kind === 'command') exitCode = await this.runCommand(this.withSimulatedClock(piece), exitCode);
      else this.script.add({ text: piece.kind === 'comment' ? piece.text : '' });
    }
    return exitCode;
  }

  private async runCall(
    tools: ShellTools,
    call: StubCall,
    streams: Streams,
    invocation: Invocation,
  ): Promise<CommandResult> {
    const { context, typed, script } = this;
    if (!typed) return tools.run(call, streams, invocation);
    const run: TypedCallRun = { name: call.name, argv: call.argv };
    typed.runs.push(run);
    const typedCall = context.readCall([call.name, ...call.argv]);
    const refusal = refusalOf(typedCall, script);
    if (refusal) {
      context.err(localized(context, refusal));
      Object.assign(run, { isMistyped: true, exitCode: 1 });
      return exitedWith([call.name, ...call.argv], 1);
    }
    if (typedCall?.action === 'kafka-lab init') markAsSpare(this.cluster);
    // The terminal may close while the tool waits for the trainer.
    const save = () => script.save(repeatableText(typed.line, typed.runs, 0));
    if (isConsumer(call.name)) save();
    const own = context.isInteractive ? invocation : withoutEndlessWait(call, invocation);
    const ownStreams = streams.isTerminal(0) ? notingInput(streams, run, save) : streams;
    const result = await runWithInvocation(own, () => tools.run(call, ownStreams, own));
    run.exitCode = result.exitCode;
    run.isMistyped =
      result.problems.some((each) => meansCannotRun(each) || each.isInArguments) ||
      this.hasUnknownAddress(call, typedCall);
    return result;
  }

  private async runCommand(line: CommandLine, lastExitCode: number): Promise<number> {
    const { script } = this;
    const before = this.position();
    const goBack = this.checkpoint();
    const runs: TypedCallRun[] = [];
    script.save(line.text);
    this.context.flush();
    this.typed = { line, runs };
    let exitCode = await this.shell.run(line.text, lastExitCode).finally(() => {
      this.typed = undefined;
    });
    const typedEnd = this.position();
    const hasChangedCluster = typedEnd.key !== before.key;
    const action = runs.length === 1 ? this.context.readCall([runs[0]!.name, ...runs[0]!.argv])?.action : undefined;
    if (hasChangedCluster && action === 'kafka-lab undo' && script.undoTo(typedEnd.key)) return exitCode;
    if (hasChangedCluster && action === 'kafka-lab redo' && script.redoTo(typedEnd.key)) return exitCode;
    const writing = commandsForEditedFiles(line);
    if (writing || isOnlyForTrainer(line, runs, this.context.readCall)) {
      script.save();
      for (const text of writing ?? []) script.add({ text });
      return exitCode;
    }
    if (isMistake({ exitCode, runs, hasChangedCluster })) {
      script.save();
      const isTakenBack = hasChangedCluster && goBack();
      this.note([
        isTakenBack
          ? 'The lesson leaves this line out. The cluster is as before it.'
          : 'The lesson leaves this line out.',
      ]);
      return exitCode;
    }
    const isJob = line.statements.some((statement) => statement.isJob);
    const text = isJob ? line.text : repeatableText(line, runs, typedEnd.nowMs - before.nowMs);
    if (text !== line.text) {
      // The tool's prompt has no line end.
      if (runs.some(({ input }) => input)) this.context.err('');
      this.note(['The lesson has a command that a learner can repeat:'], text);
      if (goBack()) exitCode = await this.shell.run(`{ ${text}\n} > /dev/null 2>&1 < /dev/null`, lastExitCode);
    }
    const positions = { before: before.key, after: this.position().key };
    if (positions.after !== positions.before) script.forgetUndone();
    script.add({
      text: exitCode === 0 ? text : withExpectedFailure(text, line, exitCode),
      ...(runs.length > 0 && { positions }),
      isInit: action === 'kafka-lab init',
    });
    return exitCode;
  }

  /** No node has such an address, so the cluster has not answered. In another network, that may be the lesson. */
  private hasUnknownAddress({ environment }: StubCall, call: TypedCall | undefined): boolean {
    const servers = optionValue(call, 'bootstrap-server')?.split(',');
    if (!servers || environment.KAFKA_LAB_FROM) return false;
    return this.context.withCluster(this.cluster, (session) =>
      session.read((view) => view.nodes().length > 0 && !servers.some((server) => leadsToNode(view, server))),
    );
  }

  /** A typed `init` would get a live clock. */
  private withSimulatedClock(line: CommandLine): CommandLine {
    const command = onlyCommandOf(line.statements);
    const call = this.context.readCall(wordsOfCommand(command).map((word) => word ?? ''));
    if (call?.action !== 'kafka-lab init' || optionValue(call, 'clock') !== undefined) return line;
    return { ...line, text: `${line.text} --clock manual` };
  }

  private position(): Position {
    const read = () =>
      this.context.withCluster(this.cluster, (session) =>
        session.read(({ nowMs, past }) => ({ nowMs, key: `${nowMs} ${past.nextOffset()} ${past.lastCommandKey()}` })),
      );
    // A failed `init` has removed the cluster.
    return unlessFailed(read) ?? { nowMs: 0, key: '' };
  }

  /** Returns a function that restores the present cluster. It returns false while a job has the file open. */
  private checkpoint(): () => boolean {
    if (this.runningCalls > 0 || !fileSystem().exists(this.cluster)) return () => false;
    fileSystem().copy(this.cluster, this.clusterBefore);
    return () => {
      if (this.runningCalls === 0) fileSystem().copy(this.clusterBefore, this.cluster);
      return this.runningCalls === 0;
    };
  }

  private note(message: Message, command?: string): void {
    this.context.err(`kafka-lab: ${localized(this.context, message)}`);
    for (const row of command?.split('\n') ?? []) this.context.err(`    ${row}`);
  }
}
