import { equalBytes, toBytes } from '../../../base/bytes';
import { fixedCommand } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import { currentHost } from '../../../host/host';
import type { PromptShell, ScriptFile, ShellTools } from '../../../host/interfaces/shell';
import type { Prompt } from '../../../host/interfaces/terminal';
import { exportAtPrompt } from '../../../host/process/commandState';
import { ShellHistory } from '../../../storage/files/shellHistory';
import { shortWords } from '../../common/activity/activity';
import { currentActivity } from '../../common/activity/current';
import type { PromptGuide } from '../../common/activity/promptGuide';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import { mayHaveSecret } from '../../common/command/arguments/secretLines';
import { type CliContext, CliExit } from '../../common/command/context';
import { printHintLine, showsHints } from '../../common/command/hints/hint';
import { printOtherFolders } from '../../common/command/hints/noCluster';
import { canOfferShell } from '../../common/command/hints/shellOffer';
import { localized } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import { courseElsewhere } from '../../course/learn/workElsewhere';
import type { OwnHelp } from '../completion/commandLine';
import { completer } from './completer';
import { FolderMoves } from './folderMoves';
import { LabCoach } from './labCoach';
import { missingProgramHints } from './missingPrograms';
import { withOwnHelp } from './promptHelp';
import { readCommand } from './promptSteps';
import { withLongCommands } from './shortWords';
import { type Call, needsOwnProcess, type PromptTools, shellTools, toolCall } from './toolCall';

/** `kafka-lab shell` */
export async function runShell(context: CliContext, ownHelp: OwnHelp): Promise<void> {
  if (!context.isInteractive) return runScript(context, await context.readInput());
  printOtherFolders(context);
  context.out(localized(context, ['Tab completes. Leave with exit or Ctrl-D.']));
  context.out(localized(context, ['Short words: {0}', shortWords.join(', ')]));
  const activity = currentActivity();
  if (activity.isUnfinished()) return runPrompt(context, ownHelp, { firstLine: 'goal' });
  const elsewhere = courseElsewhere();
  printWrapped(
    context,
    elsewhere
      ? ['This prompt stays in its folder until you leave it. {0}', elsewhere]
      : ['Watch a lesson: {0}    Take the course: {1}', fixedCommand`kafka-lab tour`, fixedCommand`kafka-lab learn`],
  );
  return runPrompt(context, ownHelp, {});
}

/** The prompt of all activities. */
export function runPrompt(context: CliContext, ownHelp: OwnHelp, guide: PromptGuide): Promise<void> {
  announcePrompt(context);
  const tools = shellTools(context);
  return currentHost().shell.withPromptShell(tools, (bash) => promptLoop(ownHelp, context, bash, tools, guide));
}

function announcePrompt(context: CliContext): void {
  // For `LabOutput`. A variable also reaches the tools that run as processes of their own.
  if (canOfferShell()) exportAtPrompt({ KAFKA_LAB_PROMPT: '1' });
  if (context.chosenLanguage) exportAtPrompt({ KAFKA_LAB_PROMPT_LANG: context.chosenLanguage });
}

/** Runs the lines of a prompt in its shell, and keeps them. */
export interface PromptRecorder extends Pick<PromptShell, 'run'> {
  watch(tools: ShellTools): ShellTools;
  /** It prepares the shell before `readLines`, and cleans up afterwards. */
  during(shell: PromptShell, readLines: () => Promise<void>): Promise<void>;
}

/**
 * The prompt with the built-in shell, whose tools run in this process. So the recorder sees what is typed into them.
 * @param piped replaces the terminal
 */
export function runRecordedPrompt(
  context: CliContext,
  ownHelp: OwnHelp,
  recorder: PromptRecorder,
  piped: Prompt | undefined,
): Promise<void> {
  announcePrompt(context);
  const { shell } = currentHost();
  return (shell.withBuiltInPrompt ?? shell.withPromptShell)(recorder.watch(shellTools(context)), (builtIn) =>
    recorder.during(builtIn, async () => {
      const prompt = piped ?? terminalPrompt(ownHelp, context);
      let exitCode = 0;
      for (;;) {
        const typed = await readCommand(context, prompt);
        if (typed === undefined) return;
        const command = await withLongCommands(context, typed);
        endAtExit(command);
        const line = withOwnHelp(context, command);
        exitCode = await (line === command ? recorder : builtIn).run(line, exitCode);
      }
    }),
  );
}

function terminalPrompt(ownHelp: OwnHelp, context: CliContext): Prompt {
  return currentHost().terminal.openPrompt(new ShellHistory(context.home, mayHaveSecret), completer(ownHelp, context));
}

/** @throws CliExit if the line ends the prompt */
function endAtExit(line: string): void {
  const [exitCommand, givenCode = '0'] = /^(?:exit|logout)(?![\w=-])\s*(\d+)?/.exec(line) ?? [];
  if (exitCommand) throw new CliExit(Number(givenCode) % 256);
}

/** `kafka-lab shell FILE` */
export function runScriptFile(context: CliContext, file: ScriptFile): Promise<void> {
  return runScript(context, fileBytes(file.path), file);
}

async function promptLoop(
  ownHelp: OwnHelp,
  context: CliContext,
  bash: PromptShell,
  tools: PromptTools,
  guide: PromptGuide,
): Promise<void> {
  const prompt = terminalPrompt(ownHelp, context);
  const coach = new LabCoach();
  const moves = new FolderMoves();
  let exitCode = 0;
  let { firstLine } = guide;
  while (guide.goesOn?.() ?? true) {
    const move = moves.nextLine();
    if (move !== undefined) await bash.run(move, exitCode);
    const typed = firstLine ?? (await readCommand(context, prompt, guide.offer?.()));
    firstLine = undefined;
    if (typed === undefined) return; // End of input (Ctrl-D).
    const line = withOwnHelp(context, await withLongCommands(context, guide.lineFor?.(typed) ?? typed));
    endAtExit(line);
    if (line === '') continue;
    coach.beforeLine(context);
    const call = toolCall(line);
    if (call) tools.noteCall(call);
    if (call && !bash.runsEveryTool && runsAtPrompt(call)) exitCode = await context.runAttached(call.name, call.argv);
    else exitCode = await bash.run(line, exitCode);
    if (exitCode !== 0) hintAtServe(context, line);
    hintAtMissingPrograms(context, line);
    await coach.afterLine(context, line, exitCode);
  }
}

/** Whether a call runs directly in this process, with its terminal. */
function runsAtPrompt(call: Call): boolean {
  // Users end these tools with Ctrl-C, and a process remembers that signal for all its later commands.
  if (/^(?:kafka-console-|zookeeper-shell)/.test(call.name)) return false;
  // `kafka-lab lab` and `learn` need their own process only in a script.
  return !needsOwnProcess(call) || (call.name === 'kafka-lab' && ['lab', 'learn'].includes(call.argv[0] ?? ''));
}

/**
 * bash runs the script, and this process runs most of its tools.
 * @throws CliExit with the script's exit code, unless it is 0
 */
async function runScript(context: CliContext, input: Uint8Array, file?: ScriptFile): Promise<void> {
  const text = userText(input, file?.path ?? '-');
  const bytes = toBytes(text);
  const isConverted = !equalBytes(bytes, input);
  // A script may wait for ever, so the hint comes first.
  hintAtServe(context, text);
  hintAtMissingPrograms(context, text);
  const exitCode = await currentHost().shell.runScript({ bytes, isConverted, file }, shellTools(context));
  if (exitCode !== 0) throw new CliExit(exitCode);
}

/** The exit code does not show a missing program, because a pipe such as `jps | wc -l` succeeds. */
function hintAtMissingPrograms(context: CliContext, commands: string): void {
  if (!showsHints(context.streams)) return;
  for (const hint of missingProgramHints(context.invocation, commands))
    printHintLine(context.streams, localized(context, hint));
  context.streams.output.flush();
}

/** The computer's programs need real ports. Comments and the commands of containers do not count. */
function hintAtServe(context: CliContext, commands: string): void {
  const ownCommands = commands.replace(/(?:^|\s)#.*|\bdocker\b.*/gm, '');
  const client = /\b(?:nc(?= .*-\w*z)|(?:kcat|kafkacat)(?= -))|\/dev\/tcp\b/.exec(ownCommands)?.[0];
  if (client === undefined || ownCommands.includes('kafka-lab serve') || !currentHost().isInstalled) return;
  const hint = localized(context, [
    '{0} reaches the cluster only while this runs: {1} &',
    client,
    fixedCommand`kafka-lab serve`,
  ]);
  printHintLine(context.streams, hint);
  context.streams.output.flush();
}
