import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command, CommanderError } from 'commander';
import { profiles } from '../profiles/profiles';
import { ShellGone } from '../runtime/commandShell';
import { NoClusterError } from '../store/fileErrors';
import { tellIn } from '../text/language';
import type { Phrase } from '../text/phrase';
import { addAssertCommand } from './assert';
import { addClockCommand } from './clock';
import { addCompactCommand } from './compact';
import { addCompletionCommand } from './completion';
import { CheckFailed, type CliContext, CliExit, CliRefusal } from './context';
import { addDestroyCommand } from './destroy';
import { noClusterHere } from './elsewhere';
import { addEnvCommand } from './env';
import { addEventsCommand } from './events';
import { addExplainCommand } from './explain';
import { addFaultCommand } from './fault';
import { addInitCommand } from './init';
import { addLabCommand } from './labCommands/labCommand';
import { userLanguage } from './language';
import { addLedgerCommand } from './ledger';
import { addLogCommand } from './log';
import { addMetadataCommand } from './metadata';
import { addMetricsCommand } from './metrics';
import { addMigrateCommand } from './migrate';
import { addBrokerCommand, addControllerCommand } from './nodes';
import { addProduceCommand } from './produce';
import { addRehearseCommand } from './rehearse';
import { addReplicationCommand } from './replication';
import { addResetCommand } from './reset';
import { addServeCommand } from './serve';
import { addShellCommand } from './shell';
import { addSnapshotCommand } from './snapshot';
import { addStatusCommand } from './status';
import { addTimelineCommand } from './timeline';
import { addTourCommand } from './tour';
import { addExportCommand, addImportCommand } from './transfer';
import { addRedoCommand, addUndoCommand } from './undo';
import { usageError } from './usageErrors';
import { addVerifyCommand } from './verify';
import { addWatchCommand } from './watch';
import { addWebCommand } from './web';

/** Every command of kafka-lab, grouped as its help shows them. */
const commandGroups = {
  'Learning:': [addLabCommand, addTourCommand, addShellCommand],
  'Set-up:': [addInitCommand, addEnvCommand, addCompletionCommand, addCompactCommand, addDestroyCommand],
  'Going back:': [
    addUndoCommand,
    addRedoCommand,
    addResetCommand,
    addSnapshotCommand,
    addExportCommand,
    addImportCommand,
  ],
  'Change the cluster:': [
    addBrokerCommand,
    addControllerCommand,
    addProduceCommand,
    addFaultCommand,
    addClockCommand,
    addMigrateCommand,
    addServeCommand,
  ],
  'Look at the cluster:': [
    addStatusCommand,
    addWatchCommand,
    addWebCommand,
    addMetricsCommand,
    addLogCommand,
    addTimelineCommand,
    addReplicationCommand,
    addLedgerCommand,
    addEventsCommand,
    addExplainCommand,
    addRehearseCommand,
    addMetadataCommand,
    addVerifyCommand,
    addAssertCommand,
  ],
} as const;

const firstLesson = `
A first lesson:
  eval "$(npx kafka-lab env)"                      puts Kafka's tools on the PATH
  kafka-lab init                                   creates a cluster of three brokers
  kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replication-factor 3
  kafka-lab broker stop 1                          who leads orders-0 now, and why?
  kafka-topics --bootstrap-server localhost:9093 --describe --topic orders
  kafka-lab events
Watch a lesson: kafka-lab tour    Start a lab: kafka-lab lab start 1
Help for a command: kafka-lab help COMMAND    Version: kafka-lab --version`;

/** The package's version, and what it simulates. */
function versionText({ installedAt }: CliContext): string {
  const { version } = JSON.parse(readFileSync(join(installedAt, 'package.json'), 'utf8')) as { version: string };
  const releases = [...new Set(Object.values(profiles).map(({ kafkaVersion }) => kafkaVersion))].sort();
  return `kafka-lab ${version}, which simulates Kafka ${releases.join(', ')}`;
}

function linesOf(text: string): string[] {
  return text.trimEnd().split('\n');
}

/** Runs kafka-lab. Returns the exit code: 0 done, 1 refused or a check failed, 2 wrong usage. */
export async function cli(context: CliContext): Promise<number> {
  const refuse = (message: Phrase): number => {
    context.err(tellIn(userLanguage(context))(message));
    return 1;
  };
  const program = new Command('kafka-lab')
    .description("Learn how Kafka keeps data safe, on a simulated cluster with Kafka's own commands.")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => linesOf(text).forEach(context.out),
      writeErr: (text) => linesOf(text).forEach(context.err),
      outputError: (text) => refuse(usageError(text, program, context.argv)),
    })
    .enablePositionalOptions()
    .helpCommand(false)
    .addHelpText('after', firstLesson);
  for (const [heading, adders] of Object.entries(commandGroups)) {
    program.commandsGroup(heading);
    for (const add of adders) add(program, context);
  }
  try {
    const [first, ...rest] = context.argv;
    if (first === '--version') context.out(versionText(context));
    else await program.parseAsync(first === 'help' ? [...rest, '--help'] : [...context.argv], { from: 'user' });
    return 0;
  } catch (error) {
    if (error instanceof CheckFailed) return 1;
    if (error instanceof CliExit) return error.exitCode;
    if (error instanceof CliRefusal) return refuse(error.says);
    if (error instanceof ShellGone) return refuse(error.message);
    if (error instanceof NoClusterError) return refuse(noClusterHere(context, error));
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
    throw error;
  }
}
