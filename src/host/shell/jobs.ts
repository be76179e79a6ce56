import { currentCommand } from '../process/commandState';
import { notFoundExitCode } from '../process/exitCodes';
import { nullChannel, OwnInput, OwnOutput } from './channels';
import { clockOf } from './clock';
import { parseOptions } from './commands/options';
import { type Command, type Context, complain, printError, printLines } from './context';
import { CommandError, Unsupported, usageExitCode } from './errors';
import { noteWait } from './handling';
import { runningToolsOf } from './runningTools';
import { type Job, processIdOf, type ShellState } from './shellState';
import { exitCodeFor, signalNamed } from './signals';
import { runToEnd, shellsIn, subshellOf } from './subshell';
import { Scheduler, type Task } from './tasks';

/** Starts a command with `&`. */
export function startJob(context: Context, text: string, action: (context: Context) => Promise<number>): void {
  const { state, session } = context;
  const subshell = subshellOf(context, { loopDepth: 0 });
  subshell.state.isJob = true;
  if (subshell.channels.get(0)?.source instanceof OwnInput) subshell.channels.set(0, nullChannel);
  // A job of a typed line gets its own process, so that it runs while the prompt waits.
  const startProcess = state.isInteractive ? session.startProcess : undefined;
  for (const [descriptor, { sink }] of startProcess ? subshell.channels : []) {
    // That process prints to the terminal, but must not use it for keys or a pager.
    if (sink instanceof OwnOutput) subshell.channels.set(descriptor, { sink: { write: (bytes) => sink.write(bytes) } });
  }
  const scheduler = startProcess ? new Scheduler(false, context.task.scheduler.timers) : context.task.scheduler;
  let host = context.process;
  const task = scheduler.start(async (task) => {
    const exitCode = await runToEnd({ ...subshell, task, process: host }, action);
    session.jobTasks.delete(task);
    return exitCode;
  }, context.task);
  task.limits = context.task.limits;
  for (const { jobs } of task.limits) jobs.push(task);
  session.jobTasks.set(task, subshell.channels);
  startProcess?.(async () => {
    host = currentCommand();
    await scheduler.runUntilEnd(task, host.sleep);
    await scheduler.runRest(host.sleep);
  });
  const number = (shownJobs(state).at(-1)?.number ?? 0) + 1;
  const job = { number, id: processIdOf(subshell.state), text, task, subshellDepth: state.subshellDepth };
  state.jobs.push(job);
  if (state.isInteractive) printError(context, `[${number}] ${job.id}\n`);
}

/** Gives the command of `<(...)` or `>(...)` an id for `wait $!`. */
export function addHiddenJob({ state }: Context, task: Task): void {
  state.jobs.push({
    number: 0,
    id: state.system.newJobId(),
    text: '',
    task,
    subshellDepth: state.subshellDepth,
    isReported: true,
  });
}

const hasEnded = ({ exitCode }: Task): boolean => exitCode !== undefined;
const shownJobs = ({ jobs }: ShellState): Job[] => jobs.filter(({ isReported }) => !isReported);

/** Describes a job. A job that has ended is described only once. */
function report(job: Job): string {
  const { exitCode, lateSignal, signal = lateSignal } = job.task;
  if (exitCode === undefined) return `[${job.number}]  ${'Running'.padEnd(24)}${job.text} &`;
  job.isReported = true;
  const ending = exitCode === 0 ? 'Done' : `Exit ${exitCode}`;
  return `[${job.number}]  ${(signal === undefined ? ending : 'Terminated').padEnd(24)}${job.text}`;
}

/** Prints the jobs that have ended since the last report. */
export function reportEndedJobs(context: Context): void {
  for (const job of shownJobs(context.state)) if (hasEnded(job.task)) printError(context, `${report(job)}\n`);
}

/** @param name an id, or a number after % */
function jobNamed(state: ShellState, name: string): Job | undefined {
  if (/^%[%+]?$/.test(name)) return shownJobs(state).at(-1);
  return shownJobs(state).find((job) => name === `%${job.number}`) ?? state.jobs.find(({ id }) => name === String(id));
}

/** A signal with a trap ends the wait. */
async function waitFor(context: Context, job: Job): Promise<number> {
  const { task } = context;
  const { pendingSignals } = context.state;
  await task.waitUntil(() => hasEnded(job.task) || pendingSignals.length > 0);
  if (pendingSignals.length > 0) return exitCodeFor(pendingSignals[0]!);
  if (context.session.tools.servers)
    await (await import('./commands/processPrograms')).waitForServerOfJob(context, job);
  job.isReported = true;
  noteWait(context, job.task);
  return job.task.exitCode!;
}

/** `wait -n` */
async function waitForFirst(context: Context, names: readonly string[]): Promise<number> {
  const { state, task } = context;
  const jobs = shownJobs(state).filter(
    (job) => names.length === 0 || names.some((name) => jobNamed(state, name) === job),
  );
  if (jobs.length === 0) return notFoundExitCode;
  const findEnded = () => jobs.find((job) => hasEnded(job.task));
  await task.waitUntil(() => findEnded() !== undefined);
  return waitFor(context, findEnded()!);
}

const wait: Command = async (context, args) => {
  const { options, operands: names } = parseOptions(args, 'fnp:');
  if (options.has('p')) throw new Unsupported('wait -p');
  if (options.has('n')) return waitForFirst(context, names);
  // A subshell lists its parent's jobs, but cannot wait for them.
  const ownJobs = shownJobs(context.state).filter(({ subshellDepth }) => subshellDepth === context.state.subshellDepth);
  if (names.length === 0) for (const job of ownJobs) await waitFor(context, job);
  let exitCode = 0;
  for (const name of names) {
    const job = jobNamed(context.state, name);
    if (!job) throw new CommandError(`pid ${name} is not a child of this shell`, notFoundExitCode);
    exitCode = await waitFor(context, job);
  }
  return exitCode;
};

const fg: Command = async (context, [name = '%']) => {
  const job = jobNamed(context.state, name.startsWith('%') ? name : `%${name}`);
  if (!job) throw new CommandError(`${name === '%' ? 'current' : name}: no such job`);
  await printLines(context, [job.text]);
  const { task } = context;
  try {
    return await waitFor(context, job);
  } finally {
    if (task.signal !== undefined) {
      job.task.kill(task.signal);
      job.isReported = true;
      await task.join(job.task);
    }
  }
};

/** The exit code for a signal such as TERM, SIGINT or 9. @throws CommandError, Unsupported if it ends no process */
export function exitCodeOfSignal(signal: string): number {
  const name = signalNamed(signal);
  if (exitCodeFor(name) > exitCodeFor('TERM')) throw new Unsupported(`the signal ${name}`);
  return exitCodeFor(name);
}

function signalJob({ task }: Job, signal: string, { sparesTool }: { sparesTool: boolean }): void {
  const shells = shellsIn(task);
  if (signal === 'KILL') for (const { traps } of shells) traps.clear();
  const catcher = shells.find(({ traps }) => traps.has(signal));
  if (catcher) catcher.pendingSignals.push(signal);
  else if (sparesTool) task.killOnlyLoop(exitCodeOfSignal(signal));
  else task.kill(exitCodeOfSignal(signal));
}

/** As in bash, it tries each process, and succeeds if it has reached one. */
const kill: Command = async (context, args) => {
  const names = [...args];
  let signal = 'TERM';
  if (names[0] === '-s' || names[0] === '-n') signal = names.splice(0, 2)[1] ?? '';
  else if (names[0]?.startsWith('-') && names[0] !== '--') signal = names.shift()!.slice(1);
  if (names[0] === '--') names.shift();
  if (/^l$/i.test(signal)) throw new Unsupported('kill -l');
  if (names.length === 0) throw new CommandError('usage: kill [-s signal | -signal] pid | %job ...', usageExitCode);
  let hasReachedOne = false;
  for (const name of names) {
    if (await sendSignal(context, name, signal)) hasReachedOne = true;
    else complain(context, name.startsWith('%') ? `kill: ${name}: no such job` : `kill: (${name}) - No such process`);
  }
  return Number(!hasReachedOne);
};

/** Returns whether the process exists. @throws CommandError */
async function sendSignal(context: Context, name: string, signal: string): Promise<boolean> {
  const { state, session } = context;
  if (name === String(state.system.processes.ownId)) {
    if (signal !== '0') (state.mainShell ?? state).pendingSignals.push(signalNamed(signal));
    return true;
  }
  const job = jobNamed(state, name);
  if (job && !hasEnded(job.task)) {
    // A simulated clock promises the same result in each shell. At a prompt of bash, `%1` reaches the whole job.
    if (signal !== '0')
      signalJob(job, signalNamed(signal), { sparesTool: !name.startsWith('%') && !!clockOf(context).takesTurns });
    return true;
  }
  const tool = [...runningToolsOf(context)].find(({ id }) => name === String(id));
  if (tool && signal !== '0') tool.task.kill(exitCodeOfSignal(signal));
  if (tool || !session.tools.servers || !/^\d+$/.test(name)) return tool !== undefined;
  return (await import('./commands/processPrograms')).signalServer(context, name, signal);
}

/** The builtins for jobs. They reach only this shell's jobs and the simulated servers, never a real process. */
export const jobBuiltins: Readonly<Record<string, Command>> = {
  fg,
  kill,
  wait,
  jobs: (context, args) => {
    const { options } = parseOptions(args, 'lpr');
    const jobs = shownJobs(context.state).filter(({ task }) => !options.has('r') || !hasEnded(task));
    return printLines(context, jobs.map(options.has('p') ? ({ id }) => String(id) : report));
  },
  disown: ({ state }, args) => {
    const { options, operands } = parseOptions(args, 'ah');
    const named = (operands.length > 0 ? operands : ['%']).map((name) => jobNamed(state, name));
    for (const job of options.has('a') ? state.jobs : named) if (job && !options.has('h')) job.isReported = true;
    return 0;
  },
};
