import { isStrayFile } from '../../../base/strayFiles';
import { fixedCommand } from '../../../base/text/phrase';
import { whyNotWritten } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import type { SystemError } from '../../../host/interfaces/files';
import { join } from '../../../host/paths';
import { containerNameOf } from '../../../sim/model/addresses';
import { hasStartingNode } from '../../../sim/model/scriptedNodes';
import { NodeLogs } from '../../../sim/nodeLogs/nodeLogs';
import { type LogFile, logFiles } from '../../../sim/nodeLogs/templates';
import { readLogTexts } from '../../../sim/nodeLogs/texts';
import { makeFolder } from '../../../storage/files/createCluster';
import { homeLogNames, kafkaHomeAround, logsMarkerName, realKafkaJarIn } from '../../../storage/locations/kafkaHome';
import { operatorFolderOf } from '../../../storage/locations/operatorFolder';
import { clientLocation } from '../../../storage/sessions/clientPlace';
import { closeSessions, isReplayed } from '../../../storage/sessions/openSessions';
import { readerOf } from '../../views/logs';
import { writeBrokerLogs } from './brokerLogs';
import { printHint, type ScriptContext } from './scriptContext';

// The folder `logs` of a Kafka home. As in Kafka, all servers append to one server.log.

type LogWriter = Pick<ScriptContext, 'cli'>;

/** Runs kafka-server-start, and adds the nodes' new lines to the log files. */
export async function withHomeLog(
  script: ScriptContext,
  isDaemon: boolean,
  run: (script: ScriptContext) => Promise<number>,
): Promise<number> {
  const hasHome = kafkaHomeOf(script) !== undefined;
  if (!hasHome && operatorFolderOf(script.cli.path) === undefined) return run(script);
  const earlierLines = isDaemon && hasHome ? nodeLines(script)['server.log'] : undefined;
  let hasStarted = false;
  // A script in the foreground pauses again and again. The log gets the lines up to the end of the start.
  const pause: ScriptContext['pause'] = (ms) => {
    if (ms > 0 && !hasStarted) {
      hasStarted = !script.cli.withCluster(script.cli.path, (session) => session.read(hasStartingNode));
      updateHomeLog(script);
    }
    return script.pause(ms);
  };
  const exitCode = await run({ ...script, pause });
  updateHomeLog(script, earlierLines);
  return exitCode;
}

/** @param earlierLines the nodes' lines before a start with -daemon. The later ones become its console output */
export function updateHomeLog(script: LogWriter, earlierLines?: readonly string[]): void {
  closeSessions(script.cli.invocation);
  writeBrokerLogs(script.cli, script.cli.path);
  inLogFolder(script, (folder) => {
    const lines = nodeLines(script);
    const consolePath = join(folder, homeLogNames.kafka);
    asOnlyWriter(script, () => {
      for (const file of logFiles) {
        const path = join(folder, file);
        const written = fileSystem().exists(path) ? fileSystem().readText(path).split('\n') : [];
        const newLines = without(lines[file], written);
        append(path, newLines);
        if (file === 'server.log' && fileSystem().exists(consolePath)) append(consolePath, newLines);
      }
      if (earlierLines) replace(consolePath, without(lines['server.log'], earlierLines));
    });
  });
}

/** Several servers may find the same new lines at once. The cluster's write lock lets only one of them append. */
function asOnlyWriter({ cli }: LogWriter, write: () => void): void {
  if (fileSystem().exists(cli.path)) cli.withCluster(cli.path, (session) => session.inOneTransaction(write));
}

/** Returns a function that prints a line of one ZooKeeper process, and writes it to the logs of a Kafka home. */
export function zooKeeperLog(script: ScriptContext, isDaemon: boolean): (line: string) => void {
  let isFirstLine = true;
  let isWritable = true;
  return (line) => {
    if (!isDaemon) script.cli.print(line);
    if (!isWritable) return;
    isWritable = inLogFolder(script, (folder) => {
      append(join(folder, homeLogNames.server), [line]);
      if (isDaemon) (isFirstLine ? replace : append)(join(folder, homeLogNames.zooKeeper), [line]);
    });
    isFirstLine = false;
  };
}

/** Undefined if the servers' lines go to no file. */
export function kafkaHomeOf({ cli }: LogWriter): string | undefined {
  if (isReplayed(cli.invocation) || containerNameOf(clientLocation()) !== undefined) return undefined;
  if (operatorFolderOf(cli.path) !== undefined) return undefined;
  return kafkaHomeAround(cli.invocation.folder) ?? kafkaHomeAround(cli.home);
}

/** Returns whether the logs were written. A server also starts if they cannot be written. */
function inLogFolder(script: LogWriter, write: (folder: string) => void): boolean {
  const home = kafkaHomeOf(script);
  if (home === undefined) return false;
  const folder = join(home, 'logs');
  const marker = join(folder, logsMarkerName);
  try {
    const hasOtherLogs = fileSystem().exists(folder) && !fileSystem().exists(marker) && !isEmpty(folder);
    if (hasOtherLogs || realKafkaJarIn(home) !== undefined) {
      printHint(script, [
        '{0} may belong to another program, so it gets no log. See: {1}',
        folder,
        fixedCommand`kafka-lab log ID`,
      ]);
      return false;
    }
    makeFolder(folder);
    if (!fileSystem().exists(marker)) append(marker, []);
    write(folder);
    return true;
  } catch (error) {
    const { code, syscall } = error as SystemError;
    if (code === undefined || syscall === undefined) throw error;
    printHint(script, ["{0} can't be written: {1}", folder, whyNotWritten(error) ?? code]);
    return false;
  }
}

const isEmpty = (folder: string): boolean => fileSystem().list(folder).every(isStrayFile);

/** The lines of all nodes in each file, with their failed starts. */
function nodeLines({ cli }: LogWriter): Readonly<Record<LogFile, readonly string[]>> {
  const lines: Record<LogFile, string[]> = { 'server.log': [], 'controller.log': [], 'state-change.log': [] };
  closeSessions(cli.invocation);
  // The cluster may have been destroyed under a script in the foreground.
  if (!fileSystem().exists(cli.path)) return lines;
  const reader = readerOf([], logFiles, {}, ({ file }, text) => void lines[file].push(...text.split('\n')));
  cli.withCluster(cli.path, (session) =>
    session.read((view) =>
      new NodeLogs(view, readLogTexts(cli.packageFolder), { ...reader, includesNode: () => true }).read(view),
    ),
  );
  return lines;
}

/** Each of the `known` lines removes one equal line. */
function without(lines: readonly string[], known: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const line of known) counts.set(line, (counts.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const count = counts.get(line) ?? 0;
    counts.set(line, count - 1);
    return count <= 0;
  });
}

function append(path: string, lines: readonly string[]): void {
  // A link may lead to the log of a real Kafka.
  if (fileSystem().entryIfExists(path)?.isSymbolicLink()) return;
  fileSystem().write(path, lines.map((line) => `${line}\n`).join(''), { ifExists: 'append' });
}

function replace(path: string, lines: readonly string[]): void {
  fileSystem().removeIfExists(path);
  append(path, lines);
}
