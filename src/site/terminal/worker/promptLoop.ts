import { translatorFor } from '../../../base/text/language';
import { runAsProgram, serviceContext } from '../../../entry/commands';
import { inStoryVariable } from '../../../features/common/command/hints/freePlay';
import { phraseInLesson } from '../../../features/common/command/hints/labAdvice';
import { shellClocks } from '../../../features/common/command/scripts/shellClock';
import { shellDisks } from '../../../features/common/command/scripts/shellDisks';
import { commandNames } from '../../../features/common/commandsOnPath/links';
import { clusterKind } from '../../../features/operations/docker/clusterKind';
import { FolderMoves } from '../../../features/waysIn/shell/folderMoves';
import { LabCoach } from '../../../features/waysIn/shell/labCoach';
import { readCommand } from '../../../features/waysIn/shell/promptSteps';
import { withLongCommands } from '../../../features/waysIn/shell/shortWords';
import { homeFolder } from '../../../host/browser/browserHost';
import { ProcessInterrupted, type ProcessPlace, runProcess } from '../../../host/browser/scheduler';
import { currentHost, fileSystem } from '../../../host/host';
import type { Random } from '../../../host/interfaces/shell';
import { currentCommand } from '../../../host/process/commandState';
import { interruptedExitCode, notFoundExitCode } from '../../../host/process/exitCodes';
import { ShellSession } from '../../../host/shell/shellSession';
import type { Streams } from '../../../host/terminal/streams';
import { closeSessions } from '../../../storage/sessions/openSessions';
import { isStoryLine } from '../../lesson/story';
import { siteVariables } from '../../link/siteVariables';
import type { TerminalPlace } from '../messages';
import { CommandHistory } from './commandHistory';
import type { PageLink } from './pageLink';
import { pagePrograms, unknownCommandAdvice } from './pagePrograms';
import { PageTerminal } from './pageTerminal';
import { TypedInput, terminalStreams } from './terminalStreams';

/** The terminals of a tab share them, so that two do not get the same random names. */
const generators = new Map<string, Random>();

/** A command that waits after this time keeps its terminal for longer, ms. */
const longCommandMs = 1000;
const locales: Readonly<Record<string, string>> = { en: 'en_US.UTF-8', ko: 'ko_KR.UTF-8' };

/** The prompt of one terminal. Reading a command is one process, and running it is another one. */
export class PromptLoop {
  private readonly terminal: PageTerminal;
  private readonly session: ShellSession;
  private readonly coach = new LabCoach();
  private readonly moves = new FolderMoves();
  private language = '';

  /** Call it inside a process, and `run` outside. */
  constructor(
    private readonly link: PageLink,
    { folder, environment }: TerminalPlace,
  ) {
    this.terminal = new PageTerminal(link);
    // The host's terminal belongs to one process, so the session must not keep it.
    const { files, paths, user, processes } = currentHost();
    this.session = new ShellSession({
      system: { files, paths, user, processes, generators },
      folder,
      environment: { HOME: homeFolder, TERM: 'xterm-256color', ...siteVariables, ...environment },
      tools: {
        names: commandNames,
        run: ({ name, argv }, streams) => runAsProgram(name, argv, streams),
        disks: shellDisks,
        clock: shellClocks.page,
        simulatesDocker: (command) => clusterKind(command) === 'compose',
      },
      extraPrograms: pagePrograms(link),
      startProcess: (action) => void runProcess(this.place(), action),
    });
  }

  async run(): Promise<void> {
    const { link } = this;
    while (!link.isClosed) {
      // After a failure, such as a damaged lab, the user needs a prompt to repair it.
      const line =
        (await this.inProcess((streams) => this.readLine(streams))) ??
        (await this.inProcess(() => this.readPlainLine()));
      if (line === 'exit') link.send({ type: 'exit' });
      else if (line) await this.runLine(line);
    }
    await runProcess(this.place(), () => this.session.close());
  }

  private place(): TerminalPlace {
    return { folder: this.session.folder, environment: { ...this.session.environment } };
  }

  private foregroundPlace(): ProcessPlace {
    const { link, session, terminal } = this;
    return {
      terminal,
      get folder() {
        return session.folder;
      },
      get environment() {
        return session.environment;
      },
      get signal() {
        return link.signal;
      },
      forgetInterrupt: () => link.forgetInterrupt(),
    };
  }

  private async readLine(streams: Streams): Promise<string> {
    const { session, link } = this;
    if (!fileSystem().exists(session.folder)) session.folder = homeFolder;
    await this.followActivity(streams);
    this.followLanguage();
    this.sendPlace();
    const context = await serviceContext(streams, []);
    const history = new CommandHistory();
    const complete = async (typed: string) => {
      const { helpOfAllCommands } = await import('../../../cli/cli');
      const { completer } = await import('../../../features/waysIn/shell/completer');
      return completer(helpOfAllCommands(context), context, session.commandNames())(typed);
    };
    const prompt = this.terminal.openPrompt({ lines: history.lines, add: () => undefined }, complete);
    const line = await readCommand(context, prompt);
    if (line) history.add(line);
    this.followLanguage();
    return link.isClosed ? '' : withLongCommands(context, line ?? 'exit');
  }

  private async readPlainLine(): Promise<string> {
    const reply = await this.link.read({ kind: 'command', prompt: '$ ', history: [] });
    return typeof reply === 'object' ? reply.line.trim() : '';
  }

  private async runLine(line: string): Promise<void> {
    const { session, link } = this;
    const isDone = await this.inProcess(async (streams) => {
      // The guide may have begun or left a lab while the prompt waited.
      await this.followActivity(streams);
      this.coach.beforeLine(await serviceContext(streams, []));
      const timer = setTimeout(() => link.send({ type: 'commandWaits' }), longCommandMs);
      if (isStoryLine(line)) session.exportVariable(inStoryVariable, '1');
      await session.run(line, streams).finally(() => {
        clearTimeout(timer);
        if (isStoryLine(line)) session.exportVariable(inStoryVariable, '');
      });
      if (session.exitCode === notFoundExitCode) await this.printAdvice(line, streams);
      return true;
    });
    if (!isDone) session.exitCode = link.signal.aborted ? interruptedExitCode : 1;
    this.sendPlace();
    link.forgetInterrupt();
    await this.inProcess(async (streams) =>
      this.coach.afterLine(await serviceContext(streams, []), line, session.exitCode),
    );
    link.send({ type: 'commandEnd', end: { line, exitCode: session.exitCode } });
    if (session.hasExited) link.send({ type: 'exit' });
    session.hasExited = false;
  }

  private async followActivity(streams: Streams): Promise<void> {
    const line = this.moves.nextLine();
    if (line !== undefined) await this.session.run(line, streams);
  }

  private async printAdvice(line: string, { output }: Streams): Promise<void> {
    const advice = await unknownCommandAdvice(line, this.session.commandNames());
    if (advice) output.printMessage(translatorFor(this.link.settings.language)(advice));
  }

  /** Runs an action as a process with the terminal's streams. Returns undefined if it fails or is killed. */
  private async inProcess<T>(action: (streams: Streams) => Promise<T>): Promise<T | undefined> {
    const { link } = this;
    const input = new TypedInput(link);
    const streams = terminalStreams(link, this.terminal, input);
    const { output } = streams;
    try {
      return await runProcess(this.foregroundPlace(), async () => {
        const result = await action(streams).finally(() => closeSessions(currentCommand()));
        output.flush();
        return result;
      });
    } catch (error) {
      await runProcess(this.place(), () => {
        if (!(error instanceof ProcessInterrupted))
          output.printMessage(translatorFor(link.settings.language)(phraseInLesson(error)));
        output.flush();
      });
      return undefined;
    } finally {
      input.end();
      link.stopReading();
    }
  }

  /** Sets LANG when the page's language has changed. Until then, the user may set another one. */
  private followLanguage(): void {
    const { language } = this.link.settings;
    if (language !== this.language) this.session.exportVariable('LANG', locales[language] ?? 'C.UTF-8');
    this.language = language;
  }

  private sendPlace(): void {
    this.link.send({ type: 'place', place: this.place() });
  }
}
