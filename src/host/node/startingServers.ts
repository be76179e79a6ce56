import { setTimeout as delay } from 'node:timers/promises';
import { allProcesses, isWorking } from './processList';

// Before Node has loaded a start script, only the list of processes knows of it. When its server has started, the
// script ends, or changes its command line.

interface ListedCommand {
  /** The first letter of what `ps` shows. */
  readonly state: string;
  readonly line: string;
}

const pollMs = 50;
/** Kafka's admin client tries this long (default.api.timeout.ms). */
const maxWaitMs = 60_000;
const folder = String.raw`(?:[^\0]*/)?`;
/** With `env --clock` and `cluster.env`, Node runs start.cjs, and the tool is its first argument. */
const startLine = new RegExp(
  String.raw`^${folder}(node|(?:ba|da)?sh)[\0 ](?!-)(?:${folder}start\.cjs\0)?` +
    String.raw`${folder}(?:kafka|zookeeper)-server-start(?:\.\w+)?[\0 ]`,
);

/** See `Processes`. */
export function startingServers(): Promise<void> | undefined {
  return hasStartingServer() ? waitForServers() : undefined;
}

async function waitForServers(): Promise<void> {
  const endMs = performance.now() + maxWaitMs;
  do await delay(pollMs);
  while (performance.now() < endMs && hasStartingServer());
}

function hasStartingServer(): boolean {
  const all = allProcesses();
  const ownSession = all.find(({ id }) => id === process.pid)?.session;
  const neighbours = all.filter(({ session }) => session === ownSession);
  return neighbours.some(({ state, commandLine }) => isStartingServer({ state, line: commandLine() }));
}

export function isStartingServer({ state, line }: ListedCommand): boolean {
  const program = startLine.exec(line)?.[1];
  if (program === 'node') return !'TtZ'.includes(state);
  // A shell that waits is a user's wrapper. The line is empty while a process changes its program.
  return (program !== undefined || line === '') && isWorking({ state });
}
