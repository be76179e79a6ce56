import type { ServerProcess, ShellServers } from '../../interfaces/shell';
import { runWithInvocation } from '../../process/commandState';
import { nullChannel } from '../channels';
import { clockOf, sleepFor } from '../clock';
import { type Command, type Context, print, printError, printLines } from '../context';
import { CommandError, ShellLimit, usageExitCode } from '../errors';
import { runningToolsOf } from '../runningTools';
import type { Job } from '../shellState';
import { signalNamed } from '../signals';
import type { Task } from '../tasks';
import { Pattern, translatePattern } from '../text/patterns';
import { noteObstacle } from '../watching';
import { parseGnuOptions } from './options';

// With these programs, a script waits for a server. They answer from the simulation, and never see the computer.

interface Process {
  readonly id: number;
  readonly name: string;
  readonly commandLine: string;
  readonly isFrozen?: boolean;
  readonly isServer?: true;
}

/** The script's variables choose the cluster. */
function askServers<T>({ session, state, process }: Context, ask: (servers: ShellServers) => T): Promise<T> {
  const command = { ...process, folder: state.folder, environment: state.variables.environment() };
  return runWithInvocation(command, () =>
    session.tools.servers!({ invocation: command, output: session.own.streams.output }).then(ask),
  );
}

/** In a test or a lab, a start script returns when its server runs. `$!` must then stand for the server. */
const serverIdsByJob = new WeakMap<Task, number>();

/** Call it after a job has started a server with this tool and this file. */
export async function noteServerOfJob(context: Context, tool: string, file: string): Promise<void> {
  const isStarted = ({ commandLine }: ServerProcess) =>
    tool.startsWith('zookeeper-')
      ? commandLine.includes('QuorumPeerMain')
      : commandLine.endsWith(`kafka.Kafka ${file}`);
  const ids = await askServers(context, ({ processes }) => processes.filter(isStarted).map(({ id }) => id));
  if (ids.length > 0) serverIdsByJob.set(context.task, Math.max(...ids));
}

/** The servers, with the id of their job if they have one. */
async function serversOf(context: Context): Promise<readonly ServerProcess[]> {
  const jobOf = (id: number) => context.state.jobs.find(({ task }) => serverIdsByJob.get(task) === id);
  const servers = await askServers(context, ({ processes }) => processes);
  return servers.map((server) => ({ ...server, id: jobOf(server.id)?.id ?? server.id }));
}

/** Kafka's tools that run at this moment. */
async function toolsOf(context: Context): Promise<readonly Process[]> {
  const { system, jobs } = context.state;
  const processes: Process[] = [];
  for (const tool of runningToolsOf(context)) {
    const commandLine = await askServers(context, (servers) => servers.commandLineOf(tool.words));
    if (commandLine === undefined || tool.task.signal !== undefined) continue;
    const job = tool.isJob ? jobs.find(({ task }) => task === tool.task) : undefined;
    tool.id ??= job?.id ?? system.newJobId();
    processes.push({ id: tool.id, name: 'java', commandLine });
  }
  return processes;
}

/** The shell, its running jobs and tools, and the servers, in the order of their ids. */
async function processesOf(context: Context): Promise<readonly Process[]> {
  const { system, jobs } = context.state;
  const servers = await serversOf(context);
  const tools = await toolsOf(context);
  const running = jobs
    .filter(({ task, text }) => task.exitCode === undefined && task.signal === undefined && text !== '')
    .filter((job) => !tools.some(({ id }) => id === job.id));
  return [
    { id: system.processes.ownId, name: 'bash', commandLine: 'bash' },
    ...running.map(({ id, text }) => ({ id, name: 'bash', commandLine: text.replace(/\s+/g, ' ') })),
    ...tools,
    ...servers.map((server) => ({ ...server, name: 'java', isServer: true as const })),
  ].sort((one, other) => one.id - other.id);
}

const pgrep: Command = async (context, args) => {
  const longNames = { full: 'f', 'list-name': 'l', 'list-full': 'a', count: 'c', exact: 'x', newest: 'n', oldest: 'o' };
  const { options, operands } = parseGnuOptions(args, 'acd:filnou:x', longNames);
  if (operands.length > 1 || (operands.length === 0 && !options.has('u')))
    throw new CommandError('exactly one pattern must be given', usageExitCode);
  const source = translatePattern(operands[0] ?? '', { program: 'grep', isExtended: true });
  const pattern = new Pattern(options.has('x') ? `^(?:${source})$` : source, options.has('i') ? 'iu' : 'u');
  let found = (await processesOf(context)).filter((each) =>
    pattern.test(options.has('f') ? each.commandLine : each.name),
  );
  if (options.has('n') || options.has('o')) found = options.has('n') ? found.slice(-1) : found.slice(0, 1);
  const lines = found.map(({ id, name, commandLine }) => {
    if (options.has('a')) return `${id} ${commandLine}`;
    return options.has('l') ? `${id} ${name}` : `${id}`;
  });
  if (options.has('c')) await printLines(context, [`${found.length}`]);
  else if (found.length > 0) await print(context, `${lines.join(options.get('d') ?? '\n')}\n`);
  return Number(found.length === 0);
};

type Column = readonly [heading: string, valueOf: (process: Process, user: string) => string | number];

const stateOf = ({ isFrozen }: Process): string => (isFrozen ? 'T' : 'S');

/** The simulation has no figures for memory and processor time. */
const columns: Readonly<Record<string, Column>> = {
  pid: ['PID', ({ id }) => id],
  ppid: ['PPID', () => 1],
  user: ['USER', (_, user) => user],
  uid: ['UID', (_, user) => user],
  c: ['C', () => 0],
  '%cpu': ['%CPU', () => '0.0'],
  '%mem': ['%MEM', () => '0.0'],
  vsz: ['VSZ', () => 0],
  rss: ['RSS', () => 0],
  tty: ['TTY', () => '?'],
  stat: ['STAT', stateOf],
  state: ['S', stateOf],
  start: ['START', () => '00:00'],
  stime: ['STIME', () => '00:00'],
  time: ['TIME', () => '00:00:00'],
  comm: ['COMMAND', ({ name }) => name],
  ucmd: ['CMD', ({ name }) => name],
  cmd: ['CMD', ({ commandLine }) => commandLine],
  args: ['COMMAND', ({ commandLine }) => commandLine],
  command: ['COMMAND', ({ commandLine }) => commandLine],
};

const formats = {
  plain: 'pid,tty,time,ucmd',
  full: 'uid,pid,ppid,c,stime,tty,time,cmd',
  bsd: 'pid,tty,stat,time,command',
  user: 'user,pid,%cpu,%mem,vsz,rss,tty,stat,start,time,command',
};

const ps: Command = async (context, args) => {
  // In BSD's style the options have no hyphen, and u chooses a format. Users also write -aux.
  const bsdLetters = /^(?:[auxwf]+|-a[uxw]*x[uw]*)$/.test(args[0] ?? '') ? args[0]! : '';
  const longNames = { 'no-headers': 'h', 'no-heading': 'h', pid: 'p', format: 'o' };
  const { options, operands, valuesOf } = parseGnuOptions(args.slice(bsdLetters ? 1 : 0), 'AC:aefho:p:u:wx', longNames);
  const ids = [...valuesOf('p'), ...operands].flatMap((list) => list.split(/[\s,]+/));
  if (!ids.every((id) => /^\d*$/.test(id)))
    throw new ShellLimit(`this shell does not have the arguments ${args.join(' ')}`);
  const showsAll = /[ax]/.test(bsdLetters) || [...'Aaeux'].some((letter) => options.has(letter));
  const isSelected = ({ id, name, isServer }: Process) => {
    if (ids.length > 0 || options.has('C')) return ids.includes(`${id}`) || valuesOf('C').includes(name);
    return showsAll || !isServer;
  };
  const selected = (await processesOf(context)).filter(isSelected);
  const fields = (valuesOf('o').join() || formatOf(bsdLetters, options.has('f'))).split(/[\s,]+/).map(columnNamed);
  const rows = selected.map((each) => fields.map(([, valueOf]) => `${valueOf(each, context.state.system.user.name)}`));
  if (!options.has('h') && fields.some(([heading]) => heading !== '')) rows.unshift(fields.map(([heading]) => heading));
  const widths = fields.map((_, at) => Math.max(...rows.map((row) => row[at]!.length)));
  await printLines(
    context,
    rows.map((row) =>
      row
        .map((cell, at) => cell.padEnd(widths[at]!))
        .join(' ')
        .trimEnd(),
    ),
  );
  return Number(selected.length === 0);
};

function formatOf(bsdLetters: string, isFull: boolean): string {
  if (bsdLetters === '') return isFull ? formats.full : formats.plain;
  return bsdLetters.includes('u') ? formats.user : formats.bsd;
}

/** @param field such as pid, or pid= for a column without a heading */
function columnNamed(field: string): Column {
  const [name = '', heading] = field.split('=');
  if (!Object.hasOwn(columns, name)) throw new ShellLimit(`this shell does not have the column ${name}`);
  return [heading ?? columns[name]![0], columns[name]![1]];
}

const nc: Command = async (context, args) => {
  const { options, operands } = parseGnuOptions(args, '4nvw:z');
  const [host = '', port = ''] = operands;
  if (!options.has('z') || operands.length !== 2 || !/^\d+$/.test(port))
    throw new ShellLimit('this shell has only: nc -z HOST PORT');
  const found = await askServers(context, (servers) => servers.probe(host, Number(port)));
  if (found === 'unknown-host') {
    noteObstacle(context, { kind: 'host', host, port: Number(port) });
    throw new CommandError(`getaddrinfo for host "${host}" port ${port}: Name or service not known`);
  }
  if (options.has('v'))
    printError(
      context,
      found === 'open'
        ? `Connection to ${host} ${port} port [tcp/*] succeeded!\n`
        : `nc: connect to ${host} port ${port} (tcp) failed: Connection refused\n`,
    );
  return Number(found !== 'open');
};

export const processPrograms: Readonly<Record<string, Command>> = { nc, pgrep, ps };

/** For `wait`: a job that has started a server lasts as long as that takes to stop. */
export async function waitForServerOfJob(context: Context, { task, id }: Job): Promise<void> {
  if (!serverIdsByJob.has(task)) return;
  const server = (await serversOf(context)).find((each) => each.id === id);
  if (server?.isStopping) await sleepFor(context, clockOf(context).stoppingMs ?? 0);
}

/** `kill` for the id of a server. Returns false if no server has that id. @throws CommandError */
export async function signalServer(context: Context, id: string, signal: string): Promise<boolean> {
  const server = (await serversOf(context)).find((each) => `${each.id}` === id);
  if (!server || signal === '0') return server !== undefined;
  if (await askServers(context, () => server.ignores?.(signalNamed(signal)))) return true;
  const words = server.commandFor(signalNamed(signal));
  if (!words) throw new ShellLimit(`this shell cannot send ${signalNamed(signal)} to a server`);
  // A signal has no answer, also if the server is stopping already.
  const channels = new Map(context.channels).set(1, nullChannel).set(2, nullChannel);
  await context.runner.runWords({ ...context, channels, watch: undefined }, words);
  return true;
}
