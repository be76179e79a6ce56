import { toText } from '../../../base/bytes';
import { fileReadError, type JavaException, stackTraceText, wrappedIn } from '../../../base/jvm/exception';
import { simpleDateFormat } from '../../../base/jvm/simpleDateFormat';
import { controlTypeOf, controlTypes } from '../../../base/protocol/controlTypes';
import { MetadataImage } from '../../../base/protocol/metadataImage';
import { decodeRecords } from '../../../base/protocol/records';
import type { FileBatch } from '../../../sim/broker/disks';
import { type ArgparseTool, parseArgparseTool } from '../../parsing/argparseTool';
import { executionException } from '../futureCalls';
import { runtimeException } from '../javaExceptions';
import { printLog } from '../output';
import { runCommand } from '../runCommand';
import { readInput } from '../standardInput';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, Tool, ToolCluster, ToolInput, ToolOutput } from '../tool';
import { rootOf } from './nodes';
import { MetadataShell } from './shell';
import { commands, nonInteractiveCommands, versions } from './versions';

interface MetadataShellOptions {
  readonly snapshot: string | undefined;
  /** Empty for an interactive shell. */
  readonly command: readonly string[];
}

/** kafka-metadata-shell (org.apache.kafka.shell.MetadataShell): shows the content of a metadata log file. */
export const metadataShell: Tool<BasicContext & ToolInput> = (context) => {
  const tool: ArgparseTool<MetadataShellOptions> = {
    prog: 'kafka-metadata-shell',
    parser: versions[context.profile.toolVersion].parser,
    exitCodeAfterHelp: 1,
    read: (line) => ({ snapshot: line.text('snapshot'), command: line.texts('command') ?? [] }),
  };
  return runCommand(context, parseArgparseTool(context.argv, tool), (options) => run(context, options), fail);
};

async function run(context: BasicContext & ToolInput, { snapshot, command }: MetadataShellOptions): Promise<number> {
  const root = rootOf(new MetadataImage(readBatches(context, snapshot)), context.profile);
  if (command.length > 0) {
    const noTerminalWidth = undefined;
    new MetadataShell(context, root, nonInteractiveCommands, noTerminalWidth).run(command);
    return 0;
  }
  context.out('Loading...\nStarting...');
  if (!context.isTerminal) warnOfMissingTerminal(context);
  context.out('[ Kafka Metadata Shell ]');
  const shell = new MetadataShell(context, root, commands, context.columns);
  const pipedLines = context.isTerminal ? undefined : await readInputLines(context);
  while (!shell.hasExited) {
    if (pipedLines) context.write('>> ');
    const line = pipedLines ? pipedLines.shift() : await context.readLine('>> ');
    if (line === undefined) break;
    shell.runLine(line);
  }
  return 0;
}

/** Reads the file's batches. Logs an error for each control record except LEADER_CHANGE (SnapshotFileReader). */
function readBatches(context: ToolOutput & ToolCluster, snapshot: string | undefined): readonly FileBatch[] {
  if (snapshot === undefined)
    throw new Thrown(runtimeException('You must specify either a raft manager or a snapshot file reader.'));
  // The file's path is <log directory>/<partition directory>/<file>. A running node locks the log directory.
  const directory = snapshot.split('/').slice(0, -2).join('/');
  if (context.disks.isLocked(directory))
    throw new Thrown(
      runtimeException(
        `Unable to lock ${directory}. Please ensure that no broker or controller process is using this directory ` +
          'before proceeding.',
      ),
    );
  const batches = context.disks.batches(snapshot);
  if (!batches) throw new Thrown(executionException(fileReadError(snapshot)));
  for (const batch of batches.filter(({ isControl }) => isControl))
    for (const record of decodeRecords(batch)) {
      const type = controlTypes[controlTypeOf(record)];
      const message = `Ignoring control record with type ${type} at offset ${record.offset}`;
      const logger = 'org.apache.kafka.metadata.util.SnapshotFileReader';
      if (type !== 'LEADER_CHANGE') printLog(context, 'ERROR', message, logger);
    }
  return batches;
}

function fail(context: ToolOutput, thrown: JavaException): number {
  context.err(`Unexpected error: ${thrown.message}`);
  context.err(stackTraceText(thrown));
  return 1;
}

/** Prints JLine's warning that there is no terminal, in the format of java.util.logging.SimpleFormatter. */
function warnOfMissingTerminal(context: ToolOutput & ToolCluster): void {
  const format = orThrow(simpleDateFormat('MMM dd, yyyy h:mm:ss a'));
  context.err(`${format(context.environment.clock.nowMs)} org.jline.utils.Log logr`);
  context.err(
    'WARNING: Unable to create a system terminal, creating a dumb terminal (enable debug logging for more information)',
  );
}

/** Reads all lines of standard input. Text after the last line end is ignored. */
async function readInputLines(context: ToolInput): Promise<string[]> {
  const { bytes, readError } = await readInput(context);
  if (readError)
    throw new Thrown(wrappedIn('java.io.IOError', { exception: 'java.io.IOException', message: readError.message }));
  return toText(bytes)
    .split(/\r\n|\r|\n/)
    .slice(0, -1);
}
