import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { CliContext } from './cli/context';
import { runningFrom } from './runtime/clientPlace';
import { clusterHome, clusterIn, folderName, homeOf, type Place, placeHere, standingIn } from './runtime/clusterPlace';
import { ClusterSession } from './runtime/clusterSession';
import { reachableCluster } from './runtime/commandEnvironment';
import type { ToolAnswer, ToolCall } from './runtime/commandShell';
import { failureText } from './runtime/failureText';
import { requireTrusted } from './runtime/ownership';
import {
  gatheringStreams,
  type Output,
  processStreams,
  ReaderGone,
  type Streams,
  terminalColumns,
} from './runtime/streams';
import { readTextIfThere } from './runtime/wholeText';
import { isThere, requireCluster } from './store/clusterFile';
import { ClusterFileError, damaged } from './store/fileErrors';
import { openStore } from './store/sqliteStore';
import { ColourCodes } from './text/visible';
import { properCall, toolNames, tools, whyMissing } from './tools/registry';
import type { ToolContext } from './tools/tool';

/**
 * Set when bundling: Kafka's tools get a bundle without kafka-lab's own commands and their libraries, because a tool
 * must start in a blink.
 */
declare const onlyTools: boolean;

/** The user's own time zone: a cluster may have another. */
const zoneOfUser = process.env.TZ;

/** Sessions that are open in this process. */
const sessions: ClusterSession[] = [];

function openSession(path: string, output: Output, words?: readonly string[]): ClusterSession {
  // These checks open the file. The system releases all locks of a process on a file when it closes any handle of it,
  // so an open session would lose its locks.
  if (sessions.length === 0) {
    requireTrusted(path, homeOf(path));
    requireCluster(path);
  }
  try {
    const session = new ClusterSession(openStore(path), Date.now, output.tell, words);
    sessions.push(session);
    const zone = session.view.meta('timeZone');
    if (zone !== undefined) process.env.TZ = zone;
    return session;
  } catch (error) {
    // The file lacks something that every cluster has.
    throw error instanceof ClusterFileError ? error : damaged(path);
  }
}

/** Runs `action` on a cluster's file, and closes the file afterwards. */
function withSession<T>(path: string, output: Output, action: (session: ClusterSession) => T): T {
  const session = openSession(path, output);
  try {
    return action(session);
  } finally {
    sessions.splice(sessions.indexOf(session), 1);
    session.close();
  }
}

/** Closes all sessions. The last process that closes the file moves the journal into it. */
function closeSessions(): void {
  for (const session of sessions.splice(0)) session.close();
  if (process.env.TZ === zoneOfUser) return;
  if (zoneOfUser === undefined) delete process.env.TZ;
  else process.env.TZ = zoneOfUser;
}

async function runTool(name: string, argv: readonly string[], { path }: Place, streams: Streams): Promise<number> {
  const { output, readInput, isTerminal } = streams;
  const tool = await tools[name]?.();
  const session = openSession(path, output, [name, ...argv]);
  const { profile } = session.view;
  const missing = whyMissing(name, profile);
  if (!tool || missing !== undefined) {
    output.tell(missing ?? `${name} is not simulated`);
    return 1;
  }
  // Print this advice only on a terminal. Scripts get exactly what the tool prints.
  const call = properCall(name, profile);
  if (call !== undefined && isTerminal(1)) output.tell(call);
  const context: ToolContext = {
    argv,
    ...reachableCluster(session, [name, ...argv], (line) => output.write(2, `${line}\n`)),
    out: (line) => output.write(1, `${line}\n`),
    err: (line, end = '\n') => output.write(2, line + end),
    write: (text) => output.write(1, text),
    writeBytes: (bytes) => output.write(1, bytes),
    pause: async (ms, isWoken) => {
      session.clients.announce();
      const exitCode = await pause(streams, ms, isWoken);
      // Apply what became due during the pause.
      session.read(() => undefined);
      return exitCode;
    },
    hasChanged: () => session.changes.othersActed(),
    get isStaying() {
      return session.isStaying;
    },
    set isStaying(isStaying) {
      session.isStaying = isStaying;
    },
    isClockManual: session.clock().mode === 'manual',
    readFile: readTextIfThere,
    readInput,
    takeInput: streams.takeInput,
    checkError: () => output.checkError(),
    get isTerminal() {
      return isTerminal(0) && isTerminal(1);
    },
    get columns() {
      return terminalColumns();
    },
    readLine: async (prompt) => {
      output.flush();
      return (await import('./runtime/terminalLines')).readTerminalLine(prompt);
    },
  };
  return tool(context);
}

/** Sleeps, and shows the printed text. The sleep begins first, because the text may cause an interrupt at once. */
async function pause({ output, sleep }: Streams, ms: number, isWoken?: () => boolean): Promise<number | undefined> {
  const slept = sleep(ms, isWoken);
  output.flush();
  return slept;
}

/** Runs kafka-lab. Its bundle contains Kafka's tools too, because the tour runs them. */
async function runCli(argv: readonly string[], place: Place, streams: Streams): Promise<number> {
  const { output, readInput, isTerminal } = streams;
  const { recentFolders, rememberCluster, userFolder } = await import('./runtime/userFolder');
  const { cli } = await import('./cli/cli');
  const codes = new ColourCodes(String(Math.random()).slice(2));
  const pager = (await import('./runtime/pager')).pagerFor(argv, isTerminal(1));
  const print = (lines: string) => {
    if (pager) return pager.take(`${lines}\n`);
    output.requireReader();
    output.write(1, `${lines}\n`);
  };
  const context: CliContext = {
    argv,
    get path() {
      return place.path;
    },
    get ownPath() {
      return place.ownPath;
    },
    open: () => openSession(place.path, output, ['kafka-lab', ...argv]),
    answer: async (call) => {
      output.flush();
      // Let Node handle the signals that have arrived.
      await setImmediate();
      return answerCall(call);
    },
    play: (name, words) => runCommand(name, words, place, streams),
    run: (name, words) => gathered(name, words, new Uint8Array(), place),
    nextKey: async () => {
      output.flush();
      return (await import('./runtime/terminalLines')).readTerminalKey();
    },
    at: (path, action) => withSession(path, output, action),
    flush: () => output.flush(),
    pause: async (ms) => ((await pause(streams, ms)) === undefined ? 'slept' : 'interrupted'),
    readInput,
    userFolder: userFolder(),
    recentFolders: () => recentFolders().filter((folder) => isThere(clusterIn(join(folder, folderName)))),
    wallClock: Date.now,
    out: (line) => print(codes.printed(line)),
    print,
    err: output.tell,
    get canAsk() {
      return isTerminal(0) && isTerminal(1);
    },
    get colour() {
      return !process.env.NO_COLOR && isTerminal(1) ? codes : undefined;
    },
    columns: terminalColumns(),
    get home() {
      return clusterHome();
    },
    language: streams.language,
    installedAt: dirname(__dirname),
  };
  try {
    const exitCode = await cli(context);
    // Labs and the web page run commands too. Do not remember their folders: the user did not choose them.
    if (exitCode === 0 && streams === processStreams)
      rememberCluster(() => (isThere(place.path) ? clusterHome() : undefined));
    return exitCode;
  } finally {
    pager?.end((text) => output.write(1, text));
  }
}

/** Runs a command for a shell that this process started. */
export function answerCall({ folder, home, from, name, argv, input, language }: ToolCall): Promise<ToolAnswer> {
  return standingIn(folder, home, () => runningFrom(from, () => gathered(name, argv, input, placeHere, language)));
}

/** Runs a command and keeps what it prints. */
async function gathered(
  name: string,
  argv: readonly string[],
  input: Uint8Array,
  place: Place,
  language?: string,
): Promise<ToolAnswer> {
  const texts: { stream: 1 | 2; text: string }[] = [];
  const streams = gatheringStreams(input, (stream, text) => texts.push({ stream, text }));
  const exitCode = await runCommand(name, argv, place, { ...streams, language });
  streams.output.flush();
  return { texts, exitCode };
}

/** Runs a command of the package by its name, and returns its exit code. Prints unexpected errors. */
export async function runCommand(
  name: string,
  argv: readonly string[],
  place: Place,
  streams: Streams,
): Promise<number> {
  const { output } = streams;
  try {
    return await (onlyTools || toolNames.includes(name)
      ? runTool(name, argv, place, streams)
      : runCli(argv, place, streams));
  } catch (error) {
    if (error instanceof ReaderGone) return 0;
    for (const line of failureText(error, sessions, process.env.KAFKA_LAB_DEBUG !== undefined)) output.tell(line);
    return 1;
  } finally {
    closeSessions();
  }
}
