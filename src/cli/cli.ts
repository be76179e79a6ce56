import { type Command, CommanderError, Help, type HelpConfiguration } from 'commander';
import { profiles } from '../base/profiles/profiles';
import { wrapWords } from '../base/text/columns';
import { languageCodes } from '../base/text/language';
import { fixedCommand, type Phrase } from '../base/text/phrase';
import { UnknownEncoding } from '../base/text/unknownEncoding';
import { currentActivity } from '../features/common/activity/current';
import {
  CheckFailed,
  type CliContext,
  CliExit,
  CliRefusal,
  CliUsageError,
  ConditionIsFalse,
} from '../features/common/command/context';
import { mayReport } from '../features/common/command/hints/freePlay';
import { printHintLine, showsHints } from '../features/common/command/hints/hint';
import { warnOfLoss } from '../features/common/command/hints/lossWarning';
import { localized, useLanguageForNotices, userTranslator } from '../features/common/command/language';
import { addAnswers, answerWord } from '../features/common/command/printing/faq';
import { manualPath } from '../features/common/command/printing/guidePage';
import { reportExit, usageExitCode } from '../features/common/command/reportFailure';
import { refuseIfClosedByExam } from '../features/course/exams/closedCommands';
import { printWaitingWork } from '../features/course/exams/waitingWork';
import { hintAtCourseElsewhere } from '../features/course/learn/workElsewhere';
import { refusedIdsHint, type TypedCommand } from '../features/operations/nodes/refusedIds';
import type { Reporter } from '../features/views/changes/reporter';
import type { OwnHelp } from '../features/waysIn/completion/commandLine';
import { fileSystem } from '../host/host';
import { ShellEndedError } from '../host/interfaces/shell';
import { join } from '../host/paths';
import { tools } from '../kafka/tools/registry';
import { RefusedOperation } from '../sim/operations/operation';
import { languageOption } from './arguments';
import { addAssertCommand } from './assert';
import { addClockCommand } from './clock';
import { addCompactCommand } from './compact';
import { addCompletionCommand, cliHelp } from './completion';
import { addDestroyCommand } from './destroy';
import { addDrillCommand } from './drill';
import { addEnvCommand } from './env';
import { addEventsCommand } from './events';
import { addExamCommand } from './exam';
import { addExplainCommand } from './explain';
import { addFaultCommand } from './fault';
import { namesOf } from './fittedCall';
import { frontDoorLines, mainToolLines, shortHelpLines } from './frontDoor';
import { commandSection, startHeading, translatedHelp } from './help';
import { addInitCommand } from './init';
import { addLabCommand } from './lab';
import { addLearnCommand } from './learn';
import { addLedgerCommand } from './ledger';
import { addLogCommand } from './log';
import { addMetadataCommand } from './metadata';
import { addMetricsCommand } from './metrics';
import { addMigrateCommand } from './migrate';
import { addBrokerCommand, addControllerCommand } from './nodes';
import { addPracticeCommand } from './practice';
import { addProduceCommand } from './produce';
import { OwnCommand } from './purpose';
import { addRehearseCommand } from './rehearse';
import { addReplicationCommand } from './replication';
import { reporterFor } from './reporting';
import { addResetCommand } from './reset';
import { addServeCommand } from './serve';
import { addOpenCommand, addShareCommand } from './share';
import { addShellCommand } from './shell';
import { addSnapshotCommand } from './snapshot';
import { addStatusCommand } from './status';
import { subcommand } from './suggestions';
import { addTestCommand } from './test';
import { addTimelineCommand } from './timeline';
import { addToleranceCommand } from './tolerance';
import { addTourCommand } from './tour';
import { addExportCommand, addImportCommand } from './transfer';
import { addRedoCommand, addUndoCommand } from './undo';
import { usageError } from './usageErrors';
import { addVerifyCommand } from './verify';
import { addWatchCommand } from './watch';
import { addWebCommand } from './web';
import { addZooKeeperCommand } from './zooKeeper';

type AddCommand = (program: Command, context: CliContext) => void;

/**
 * Every command of kafka-lab, grouped as its help shows them. The entries are functions, because the build makes
 * imports lazy: a command's module runs only when its entry is called.
 */
const commandGroups: Readonly<Record<string, Readonly<Record<string, () => AddCommand>>>> = {
  [startHeading]: {
    learn: () => addLearnCommand,
    tour: () => addTourCommand,
    lab: () => addLabCommand,
    init: () => addInitCommand,
    broker: () => addBrokerCommand,
    status: () => addStatusCommand,
    explain: () => addExplainCommand,
  },
  'Learning:': {
    practice: () => addPracticeCommand,
    drill: () => addDrillCommand,
    exam: () => addExamCommand,
    shell: () => addShellCommand,
  },
  'Set-up:': {
    env: () => addEnvCommand,
    completion: () => addCompletionCommand,
    compact: () => addCompactCommand,
    destroy: () => addDestroyCommand,
  },
  'Going back:': {
    undo: () => addUndoCommand,
    redo: () => addRedoCommand,
    reset: () => addResetCommand,
    snapshot: () => addSnapshotCommand,
    export: () => addExportCommand,
    import: () => addImportCommand,
    share: () => addShareCommand,
    open: () => addOpenCommand,
  },
  'Change the cluster:': {
    controller: () => addControllerCommand,
    zookeeper: () => addZooKeeperCommand,
    produce: () => addProduceCommand,
    fault: () => addFaultCommand,
    clock: () => addClockCommand,
    migrate: () => addMigrateCommand,
    serve: () => addServeCommand,
  },
  'Look at the cluster:': {
    watch: () => addWatchCommand,
    web: () => addWebCommand,
    metrics: () => addMetricsCommand,
    log: () => addLogCommand,
    timeline: () => addTimelineCommand,
    replication: () => addReplicationCommand,
    ledger: () => addLedgerCommand,
    events: () => addEventsCommand,
    rehearse: () => addRehearseCommand,
    tolerance: () => addToleranceCommand,
    metadata: () => addMetadataCommand,
    verify: () => addVerifyCommand,
  },
  'Scripts:': {
    test: () => addTestCommand,
    assert: () => addAssertCommand,
  },
};

const helpColumns = 80;

/** The help's section with the names of all of Kafka's tools. */
function toolsSection(context: CliContext): string {
  const names = wrapWords(Object.keys(tools).join(', '), helpColumns - 2).map((line) => `  ${line}`);
  return ['', localized(context, ["Kafka's tools, which are commands of their own:"]), ...names].join('\n');
}

/** The main tools of Kafka are no subcommands, but the help shows them directly after the first commands. */
function helpWithMainTools(context: CliContext): HelpConfiguration {
  return {
    ...translatedHelp(context),
    formatItemList: (heading, items, help) => {
      const lines = new Help().formatItemList(heading, items, help);
      return heading === startHeading ? [...lines, ...mainToolLines(userTranslator(context)), ''] : lines;
    },
  };
}

const firstLesson = [
  'kafka-lab init',
  'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replication-factor 3',
  'kafka-lab broker stop 1',
  'kafka-topics --bootstrap-server localhost:9093 --describe --topic orders',
  'kafka-lab events',
];

const nextSteps: readonly Phrase[] = [
  ['It stops one of three brokers. Which broker leads orders-0 then, and why?'],
  ['Watch a lesson: {0}    Start a lab: {1}', fixedCommand`kafka-lab tour`, fixedCommand`kafka-lab lab start 1`],
  ['The report after each change: KAFKA_LAB_REPORT=never, or =always for a log'],
  ['For Korean, add --lang ko to a command of kafka-lab, or set LANG=ko_KR.UTF-8'],
  ['Help for a command: {0}    Version: {1}', fixedCommand`kafka-lab help COMMAND`, fixedCommand`kafka-lab --version`],
];

/** Only `--all` gives the whole help, whose beginning would scroll away. */
function addMainHelp(program: Command, context: CliContext): void {
  if (!context.argv.includes('--all')) {
    program.helpInformation = () =>
      shortHelpLines(userTranslator(context), manualPath(context.invocation, context.packageFolder)).join('\n');
    return;
  }
  program
    .addHelpText('after', () => toolsSection(context))
    .addHelpText('after', commandSection('A first lesson:', firstLesson))
    .addHelpText('after', () => nextSteps.map(userTranslator(context)).join('\n'));
}

/** The package's version, and the Kafka releases that it simulates. It is not translated, because scripts read it. */
function versionText({ packageFolder }: CliContext): string {
  const { version } = JSON.parse(fileSystem().readText(join(packageFolder, 'package.json'))) as { version: string };
  const releases = [...new Set(Object.values(profiles).map(({ kafkaVersion }) => kafkaVersion))].sort();
  return `kafka-lab ${version}, which simulates Kafka ${releases.join(', ')}`;
}

function linesOf(text: string): string[] {
  return text.trimEnd().split('\n');
}

function emptyProgram(): Command {
  return new OwnCommand('kafka-lab').enablePositionalOptions().helpCommand(false);
}

/** The entry of `commandGroups` that defines a command. */
export function entryOf(name: string): string | undefined {
  if (name === 'settle') return 'clock';
  return Object.values(commandGroups).some((group) => Object.hasOwn(group, name)) ? name : undefined;
}

/** Adds only the command named `wanted`, so that kafka-lab starts faster. Adds all commands if none has that name. */
function addCommands(program: Command, context: CliContext, wanted = ''): Command {
  const entry = entryOf(wanted);
  for (const [heading, group] of Object.entries(commandGroups)) {
    program.commandsGroup(heading);
    for (const [name, load] of Object.entries(group)) if (name === (entry ?? name)) load()(program, context);
  }
  return program;
}

/** Gives --lang to a command and its subcommands, unless they have their own. Only the main help names it. */
function addLanguageOption(command: Command, context: CliContext): void {
  for (const subcommand of command.commands) addLanguageOption(subcommand, context);
  if (command.options.some(({ long }) => long === '--lang')) return;
  command.addOption(languageOption().hideHelp());
  command.on('option:lang', (language: string) => {
    context.chosenLanguage = language;
  });
}

/** kafka-lab with the commands of one entry, or with all. */
export function programFor(context: CliContext, entry: string | undefined): Command {
  const program = addCommands(emptyProgram(), context, entry);
  addLanguageOption(program, context);
  return program;
}

/** kafka-lab with all its commands. */
export const wholeProgram = (context: CliContext): Command => programFor(context, undefined);

/** The options and subcommands of every command, for a prompt that is no command of kafka-lab itself. */
export function helpOfAllCommands(context: CliContext): OwnHelp {
  return (names) => cliHelp(addCommands(emptyProgram(), context, names[0]), names, context);
}

/** `kafka-lab help`, also for a word that is no command. */
async function printHelp(program: Command, context: CliContext, words: readonly string[]): Promise<void> {
  const [word, ...others] = words.filter((each, at) => !each.startsWith('-') && words[at - 1] !== '--lang');
  const language = /--lang[= ](\w+)/.exec(words.join(' '))?.[1];
  if (language !== undefined) context.chosenLanguage = language;
  if (word !== undefined && !subcommand(program, word)) return answerWord(context, word);
  try {
    await program.parseAsync([...words, '--help'], { from: 'user' });
  } catch (error) {
    // Commander throws after it has printed the help.
    if (!(error instanceof CommanderError) || error.exitCode !== 0) throw error;
  }
  return word === undefined || others.length > 0 ? undefined : addAnswers(context, word);
}

/**
 * Runs kafka-lab. Returns the exit code: 0 on success, 1 after a refusal or a failed check, 2 for wrong usage.
 * A command can choose another code with CliExit.
 */
export async function cli(context: CliContext): Promise<number> {
  const onlyLanguage = ['en', ...languageCodes].find((code) => context.argv.join('=') === `--lang=${code}`);
  if (onlyLanguage) context.chosenLanguage = onlyLanguage;
  if (context.argv.length === 0 || onlyLanguage) {
    for (const line of frontDoorLines(userTranslator(context))) context.err(line);
    if (context.streams.isTerminal(2)) printWaitingWork(context);
    return reportExit(context.streams, usageExitCode, ['It has no arguments.']);
  }
  const fail = (message: Phrase, exitCode = 1): number => {
    reportExit(context.streams, exitCode, message);
    context.err(localized(context, message));
    return exitCode;
  };
  const failUsage = (problem: Phrase) => fail(['error: {0} (see --help)', problem], usageExitCode);
  const activity = currentActivity();
  const argv = activity.redirect?.(context.argv) ?? context.argv;
  let typed: TypedCommand | undefined;
  let report: Reporter | undefined;
  const program = emptyProgram()
    .description("Learn how Kafka keeps data safe, on a simulated cluster with Kafka's own commands.")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => linesOf(text).forEach(context.out),
      writeErr: (text) => linesOf(text).forEach(context.err),
      // Commander would ask the process, whose terminal may not be this command's.
      getOutHelpWidth: () => context.columns ?? Number.POSITIVE_INFINITY,
      getErrHelpWidth: () => context.columns ?? Number.POSITIVE_INFINITY,
      // The error message can suggest any command, so `usageError` gets a second program with all commands.
      outputError: (text) => {
        const { problem, hint } = usageError(text, wholeProgram(context), context);
        failUsage(problem);
        if (hint) printHintLine(context.streams, localized(context, hint));
      },
    })
    .configureHelp(helpWithMainTools(context))
    .hook('preAction', (_, command) => {
      typed = { names: namesOf(command), list: command.registeredArguments[0]?.variadic ? command.args : [] };
      const refusal = activity.refusalOf?.(namesOf(command));
      if (refusal) throw new CliRefusal(refusal);
      useLanguageForNotices(context, command.opts().lang);
      if (showsHints(context.streams)) hintAtCourseElsewhere(context, namesOf(command));
      if (mayReport(context.streams)) report = reporterFor(context, typed.names[0] ?? '', command);
      return refuseIfClosedByExam(namesOf(command));
    });
  addMainHelp(program, context);
  const [first, ...rest] = argv;
  // The Tab completion of a prompt needs all commands.
  addCommands(
    program,
    context,
    first === 'shell' || (['learn', 'practice', 'tour'].includes(first!) && context.isInteractive) ? undefined : first,
  );
  addLanguageOption(program, context);
  try {
    if (first === '--version') context.out(versionText(context));
    else if (first === 'help') await printHelp(program, context, rest);
    else await program.parseAsync([...argv], { from: 'user' });
    await report?.(/* hasSucceeded */ true);
    return 0;
  } catch (error) {
    // A command that fails may have changed something before, and its message stays the last line.
    await report?.(/* hasSucceeded */ false);
    if (error instanceof ConditionIsFalse) return 1;
    if (error instanceof CheckFailed) return reportExit(context.streams, 1);
    if (error instanceof CliExit) return reportExit(context.streams, error.exitCode);
    if (error instanceof CliRefusal || error instanceof RefusedOperation || error instanceof UnknownEncoding) {
      const exitCode = fail(error.phrase);
      const hint = typed && error instanceof RefusedOperation && refusedIdsHint(typed, argv, error.acceptedIds);
      if (hint) printHintLine(context.streams, localized(context, hint));
      await warnOfLoss(context, hint ? [error.phrase, hint] : [error.phrase]);
      return exitCode;
    }
    if (error instanceof CliUsageError) return failUsage(error.problem);
    if (error instanceof ShellEndedError) return fail(error.phrase);
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : reportExit(context.streams, usageExitCode);
    throw error;
  }
}
