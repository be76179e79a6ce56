import { logTime } from '../../base/jvm/dates';
import { isStrayFile } from '../../base/strayFiles';
import { Tail } from '../../base/tail';
import { printEnvelope } from '../../base/text/envelope';
import { unlessFailed } from '../../base/unlessFailed';
import { withWriteErrors } from '../../host/files/fileErrors';
import { WakeUp } from '../../host/files/wakeUp';
import { freeDraftPath } from '../../host/files/wholeText';
import { currentHost, fileSystem } from '../../host/host';
import type { Invocation } from '../../host/interfaces/processes';
import { join } from '../../host/paths';
import { pathToOpen } from '../../host/process/commandState';
import type { ClusterNode } from '../../sim/model/cluster';
import { isController } from '../../sim/model/liveness';
import type { NodeDescription } from '../../sim/model/storage';
import type { StoredCluster } from '../../sim/model/storedCluster';
import type { LogReader, NodeLogLine } from '../../sim/nodeLogs/loggedCluster';
import { NodeLogs } from '../../sim/nodeLogs/nodeLogs';
import { type LogFile, logFiles } from '../../sim/nodeLogs/templates';
import { type LogLevel, logLevels, readLogTexts } from '../../sim/nodeLogs/texts';
import { chosenNodes } from '../../sim/operations/operation';
import { makeFolder } from '../../storage/files/createCluster';
import { piecesOfFile } from '../../storage/files/userFile';
import { writeUserFile } from '../common/command/arguments/outputFile';
import { sleepUntilChange } from '../common/command/cluster/sleepUntilChange';
import { type CliContext, CliRefusal } from '../common/command/context';
import { localized } from '../common/command/language';
import type { FormatOption } from '../common/command/printing/output';
import { ownRows } from '../common/command/printing/ownText';
import { commandWith, freeRows, heightOf } from '../common/command/printing/scrolling';

export interface LogOptions extends FormatOption {
  readonly file?: LogFile;
  readonly follow?: boolean;
  readonly last?: number;
  readonly level?: LogLevel;
  readonly grep?: string;
  readonly dir?: string;
}

/** `--dir` writes only into an empty folder, or one with this file. So it never replaces the logs of a real cluster. */
const markerFile = '.kafka-lab-logs';
/** The text for a file is collected up to this length before it is written. */
const bufferedCharacters = 1 << 18;

const longHistoryRecords = 50_000;

/**
 * By default V8 lets the heap grow to four times the live data before it collects garbage. The logs of 100,000
 * partitions would then need 400 MB. Short histories keep the default, because V8 cannot use its cache of compiled code
 * after a flag has changed.
 */
function limitHeapGrowth(invocation: Invocation, view: StoredCluster): void {
  if (invocation.ownsProcess && view.past.lastOffset() > longHistoryRecords)
    currentHost().processes.limitHeapGrowth(20);
}

/** Prints a node's log, and follows it if the user asks for that. */
export async function printLog(context: CliContext, id: number, options: LogOptions): Promise<void> {
  const { path, packageFolder } = context;
  const isJson = options.format === 'json';
  const maxRows = isJson || options.last !== undefined ? Number.POSITIVE_INFINITY : freeRows(context);
  const { last = maxRows } = options;
  /** While this is defined, it collects the lines instead of their being printed. */
  let pending: Tail<readonly [NodeLogLine, string]> | undefined;
  const onLine = (line: NodeLogLine, text: string): void => (pending ? pending.add([line, text]) : context.print(text));
  let logs: NodeLogs | undefined;
  const read = (view: StoredCluster): void => {
    if (logs?.canContinueWith(view)) return logs.read(view);
    if (logs) context.err(localized(context, ["The cluster's history has changed. The log begins again."]));
    limitHeapGrowth(context.invocation, view);
    const attempt = view.node(id) ? undefined : failedAttempt(view, id);
    const nodes = attempt ? [attempt] : chosenNodes(view, [id]);
    // By default, print server.log, the first of `logFiles`. A KRaft controller adds controller.log, the second.
    const files = options.file ? [options.file] : logFiles.slice(0, isController(nodes[0]!) ? 2 : 1);
    pending = isJson || Number.isFinite(last) ? new Tail(last) : undefined;
    logs = new NodeLogs(view, readLogTexts(packageFolder), readerOf(nodes, files, options, onLine));
    logs.read(view);
    const { values: lines = [], count = 0 } = pending ?? {};
    pending = undefined;
    if (isJson)
      printEnvelope(
        context.print,
        'log',
        lines.map(([line]) => line),
      );
    else if (Number.isFinite(maxRows))
      printEnd(
        context,
        lines.map(([, text]) => text),
        count,
      );
    else for (const [, text] of lines) context.print(text);
  };
  if (!options.follow) return context.open().read(read);
  const wakeUp = new WakeUp();
  try {
    // The file is open only while it is read, so that other commands can replace it.
    do context.withCluster(path, (session) => session.read(read));
    while (await sleepUntilChange(context, wakeUp, path));
  } finally {
    wakeUp.stop();
  }
}

/** Prints as many of a log's last lines as fit the screen. @param count the number of all its lines */
function printEnd(context: CliContext, lines: readonly string[], count: number): void {
  const command = commandWith(context, '--last', String(count));
  const screenOf = (shownCount: number) => {
    const note = localized(context, ['Earlier lines left out: {0}. See all: {1}', count - shownCount, command]);
    return [...(shownCount < count ? ownRows(note, context.columns) : []), ...lines.slice(-shownCount)];
  };
  let shownCount = lines.length;
  while (shownCount > 1 && heightOf(screenOf(shownCount), context.columns) > freeRows(context)) shownCount--;
  for (const line of screenOf(shownCount)) context.print(line);
}

/** A process with this id that kafka-server-start could not start. It has a log, although it never became a node. */
function failedAttempt(view: StoredCluster, id: number): NodeDescription | undefined {
  for (const { action } of view.past.failedActions(1)) {
    if (action.kind === 'start' && action.nodeId === id && action.attempt) return action.attempt;
  }
  return undefined;
}

/** Writes the files of one node, or of all nodes, into a folder. */
export function writeLogs(context: CliContext, id: number | undefined, folder: string, options: LogOptions): void {
  const files = options.file ? [options.file] : logFiles;
  // The lines of all files arrive mixed, and may not fit into memory. So each file grows in a draft.
  const drafts = new Map<string, { readonly path: string; buffer: string }>();
  const append = (path: string, text: string): void => fileSystem().write(path, text, { ifExists: 'append' });
  const onLine = ({ node, file }: NodeLogLine, text: string): void => {
    const draft = drafts.get(`${node}/${file}`)!;
    draft.buffer += `${text}\n`;
    if (draft.buffer.length <= bufferedCharacters) return;
    append(draft.path, draft.buffer);
    draft.buffer = '';
  };
  const write = (view: StoredCluster): void => {
    limitHeapGrowth(context.invocation, view);
    const nodes = chosenNodes(view, id === undefined ? [] : [id]);
    createFolders(folder, nodes);
    for (const name of nodes.flatMap((node) => files.map((file) => `${node.id}/${file}`)))
      drafts.set(name, { path: freeDraftPath(pathToOpen(join(folder, name))), buffer: '' });
    new NodeLogs(view, readLogTexts(context.packageFolder), readerOf(nodes, files, options, onLine)).read(view);
    for (const [name, { path, buffer }] of drafts) {
      append(path, buffer);
      const file = join(folder, name);
      // The user has not named this file, and a link may lead anywhere.
      if (fileSystem().entryIfExists(pathToOpen(file))?.isSymbolicLink()) fileSystem().remove(pathToOpen(file));
      writeUserFile(context, file, () => piecesOfFile(path), 'kafka-lab');
      fileSystem().remove(path);
    }
    for (const node of nodes) context.out(`${join(folder, String(node.id))}: ${files.join(', ')}`);
  };
  try {
    context.open().read((view) => withWriteErrors(folder, () => write(view)));
  } finally {
    for (const { path } of drafts.values()) unlessFailed(() => fileSystem().removeIfExists(path));
  }
}

function createFolders(folder: string, nodes: readonly ClusterNode[]): void {
  const target = pathToOpen(folder);
  makeFolder(target);
  if (!fileSystem().exists(join(target, markerFile))) {
    if (!fileSystem().list(target).every(isStrayFile))
      throw new CliRefusal(['{0} contains other files. Name a new or empty folder', folder]);
    fileSystem().write(join(target, markerFile), '', { ifExists: 'append' });
  }
  for (const { id } of nodes) makeFolder(join(target, String(id)));
}

/** Selects lines by the options, and formats them with log4j's pattern "[%d] %p %m (%c)%n". */
export function readerOf(
  nodes: readonly Pick<ClusterNode, 'id'>[],
  files: readonly LogFile[],
  { level: minLevel = 'INFO', grep }: Pick<LogOptions, 'level' | 'grep'>,
  take: (line: NodeLogLine, text: string) => void,
): LogReader {
  let time = { ms: Number.NaN, text: '' };
  return {
    includesNode: (id) => nodes.some((node) => node.id === id),
    includesLine: ({ file, level }) => files.includes(file) && logLevels.indexOf(level) >= logLevels.indexOf(minLevel),
    onLine(line) {
      const { timeMs, level, message, logger, exception } = line;
      if (time.ms !== timeMs) time = { ms: timeMs, text: logTime(timeMs) };
      const text = `${time.text} ${level} ${message} (${logger})${exception && `\n${exception}`}`;
      if (grep === undefined || text.includes(grep)) take(line, text);
    },
  };
}
