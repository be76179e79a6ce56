import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { unlessFailed } from '../../base/unlessFailed';
import { isWorking } from './shell/scriptProcesses';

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

const hasStartingServer = (): boolean =>
  (existsSync('/proc/self/stat') ? commandsOfSession() : commandsOfUser()).some(isStartingServer);

export function isStartingServer({ state, line }: ListedCommand): boolean {
  const program = startLine.exec(line)?.[1];
  if (program === 'node') return !'TtZ'.includes(state);
  // A shell that waits is a user's wrapper. The line is empty while a process changes its program.
  return (program !== undefined || line === '') && isWorking({ state });
}

/** The processes of the same terminal or script, on Linux. */
function commandsOfSession(): readonly ListedCommand[] {
  const read = (id: string, name: string) => unlessFailed(() => readFileSync(`/proc/${id}/${name}`, 'utf8')) ?? '';
  const statusOf = (id: string) => {
    const [state = '', , , session] = read(id, 'stat')
      .replace(/^.*\) /s, '')
      .split(' ', 4);
    return { id, state, session };
  };
  const own = statusOf('self');
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(statusOf)
    .filter(({ session }) => session === own.session)
    .map(({ id, state }) => ({ state, line: read(id, 'cmdline') }));
}

/** For macOS. */
function commandsOfUser(): readonly ListedCommand[] {
  const { stdout } = spawnSync('/bin/ps', ['-xww', '-o', 'stat=', '-o', 'command='], { encoding: 'utf8' });
  return Array.from((stdout ?? '').matchAll(/^ *(\S)\S* +(.+)/gm), ([, state = '', line = '']) => ({ state, line }));
}
