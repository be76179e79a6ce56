import { type CommandResult, meansCannotRun } from '../../base/text/commandResult';
import { shellText } from '../../base/text/shell';
import { dockerNames } from '../process/dockerNames';
import type { Context } from './context';
import { Leave } from './errors';
import { endOutcome, withOwnStep } from './leads';
import { ask, type Lead, Outcome } from './outcomes';
import { type CommandNode, literalOf, type Pipeline, type Statement } from './syntax';
import type { Task } from './tasks';

// The rule of `kafka-lab test`: an error fails the test, unless the script branches on it or writes `|| true`.
// These calls carry the leads of an exit code from a command to its caller, and ask them where the script branches.

type Run = (context: Context) => Promise<number>;

/** Runs a command as a step of its own. Its exit code is then that of the step around it. */
export async function followCommand(outer: Context, command: CommandNode, run: Run): Promise<number> {
  if (!outer.watch) return run(outer);
  const context = withOwnStep(outer);
  const { step } = context.watch!;
  step.words = [command.source];
  step.isNegated = outer.watch.negated === command;
  let exitCode = 1;
  try {
    exitCode = await run(context);
    if (command.type === 'Conditional' || command.type === 'Arithmetic') noteTest(context, exitCode);
    if (exitCode === 0) noteSuccess(context, [command.source]);
    return exitCode;
  } catch (error) {
    if (error instanceof Leave) exitCode = error.exitCode;
    throw error;
  } finally {
    // A wrapper such as `find -exec` may hide a failure behind its own success.
    const isHidden = ({ outcome, way }: Lead) => way === 'exit-code' && exitCode === 0 && outcome.exitCode !== 0;
    outer.watch.step.exit = step.exit.filter((lead) => !isHidden(lead));
  }
}

/** Runs a builtin, a program or a tool. The exit code of a wrapper such as `xargs` stands for all that it has run. */
export async function followProgram(context: Context, words: readonly string[], run: Run): Promise<number> {
  const step = context.watch?.step;
  if (!step) return run(context);
  const earlier = step.exit;
  Object.assign(step, { words, exit: [] });
  try {
    const exitCode = await run(context);
    if (exitCode === 0 && !step.exit.some(({ outcome }) => outcome.isOpen)) noteSuccess(context, words);
    if (isTest(words)) noteTest(context, exitCode);
    return exitCode;
  } finally {
    step.exit = [...earlier, ...step.exit];
  }
}

/** Whether the exit code of a program is an answer about its input. That of `tee`, `sort` or `read` is not. */
function isTest([path = '', ...args]: readonly string[]): boolean {
  const name = path.replace(/^.*\//, '');
  if (name === 'jq') return args.some((word) => /^(?:-[a-zA-Z]*e[a-zA-Z]*|--exit-status)$/.test(word));
  if (/^g?awk$/.test(name)) return args.some((word) => /\bexit\b/.test(word));
  return /^(?:\[|test|[ef]?grep|cmp|diff|expr|let)$/.test(name);
}

function noteTest({ watch, state, isTested }: Context, exitCode: number): void {
  const { step } = watch!;
  step.exit = [...step.exit, ...step.leadsRead];
  ask([...step.exitCodes, ...step.leadsRead.filter(({ way }) => way === 'exit-code')]);
  // `set -e` is the branch of a test that stands alone. A `grep` that prints is a filter.
  if (exitCode === 0 && state.options.has('errexit') && !isTested && !step.hasPrinted) ask(step.exit);
}

function noteSuccess({ watch }: Context, words: readonly string[]): void {
  const { awaited } = watch!;
  if (awaited.size === 0) return;
  for (const outcome of awaited.get(shellText(words)) ?? []) outcome.isWaived = true;
  awaited.delete(shellText(words));
}

/** Call it at the end of each of our commands. */
export function noteResult(context: Context, outcome: Outcome, result: CommandResult): void {
  const { site, step } = context.watch!;
  const { watcher } = context.session;
  const results = [...(result.inner ?? []), result];
  for (const each of results) watcher?.noteResult(each, site);
  const failures = results.filter(({ problems, isHandled }) => problems.length > 0 && !isHandled);
  const obstacle = failures.find(({ problems }) => problems.some(meansCannotRun));
  if (!obstacle) return endOutcome(context, outcome, result.exitCode, failures);
  const isKafkasTool = !['kafka-lab', ...dockerNames].includes(obstacle.words[0]!);
  const isExpected = isKafkasTool && step.isNegated && result.exitCode !== 0;
  endOutcome(context, outcome, result.exitCode, isExpected ? [] : failures);
  if (isExpected) watcher?.noteExpected(site);
  else if (watcher && !watcher.noteLastChance(obstacle)) context.session.stop();
}

/** The condition of `if`, `while` or `until`. */
export async function askCondition(context: Context, run: Run): Promise<number> {
  const own = withOwnStep(context);
  const exitCode = await run(own);
  ask(own.watch?.step.exit ?? []);
  return exitCode;
}

/** Call it after `case` has expanded its word. */
export function askInputs({ watch }: Context): void {
  ask(watch?.step.leadsRead ?? []);
}

function isOnlyTrue({ commands: [command, ...others], isNegated }: Pipeline): boolean {
  const name = command?.type === 'Simple' ? literalOf(command.words[0]) : undefined;
  return /^(?::|(?:(?:\/usr)?\/bin\/)?true)$/.test(name ?? '') && others.length === 0 && !isNegated;
}

/** Runs the pipeline of a statement at this index, and lets the operators after it ask for its exit code. */
export async function followPipeline(outer: Context, statement: Statement, index: number, run: Run): Promise<number> {
  const { watch, state } = outer;
  if (!watch) return run(outer);
  const { pipelines, operators } = statement;
  const { isNegated, commands } = pipelines[index]!;
  const fallback = operators.includes('||', index) ? pipelines[operators.indexOf('||', index) + 1] : undefined;
  const isBeforeTrue = fallback !== undefined && isOnlyTrue(fallback);
  // `while ! kafka-topics` waits for a success, so it does not expect that the tool cannot run.
  const isPolled = outer.isTested === true && outer.loopDepth > 0;
  const negated = isNegated && !isPolled ? commands.at(-1) : undefined;
  const context = { ...outer, watch: { ...watch, negated, isWaived: watch.isWaived === true || isBeforeTrue } };
  const before = state.lastExit?.leads ?? [];
  const exitCode = await run(context);
  const { step } = watch;
  if (isBeforeTrue) for (const { outcome } of step.exit) outcome.isWaived = true;
  if (isNegated && pipelines.length === 1 && exitCode !== 0) requireFailure(context);
  else if (isNegated || fallback || (index < operators.length && exitCode === 0)) ask(step.exit);
  else if (index < operators.length) awaitSuccess(context);
  state.lastExit = { leads: step.exit, ofPipeline: state.lastExit?.ofPipeline ?? [] };
  // A loop still returns the exit code of its body after its condition, and a trap restores `$?`.
  if (!outer.isTested && !outer.trap) dropLeads(outer, before, step.exit);
  return exitCode;
}

/** The command after a lone `!` has exited with 0. bash ignores that, even with `set -e`. */
function requireFailure(context: Context): void {
  const { step, isWaived = false } = context.watch!;
  const outcomes = step.exit.filter(({ way }) => way === 'exit-code').map(({ outcome }) => outcome);
  for (const outcome of outcomes) outcome.isMeantToFail = true;
  const words = outcomes.at(-1)?.words;
  if (!words || outcomes.some(({ failures }) => failures.length > 0)) return;
  const outcome = new Outcome(words);
  outcome.isWaived = isWaived;
  step.exit = [outcome.leads['exit-code']];
  const message = ['The ! before it expects a failure, but it has done its job.'] as const;
  const problem = { severity: 'unwanted-success', kind: 'UnwantedSuccess', message } as const;
  endOutcome(context, outcome, 1, [{ words, exitCode: 1, problems: [problem] }]);
}

/** A failure before `&&` only skips the rest. It is part of a poll if the same command succeeds later. */
function awaitSuccess({ watch }: Context): void {
  const { step, awaited } = watch!;
  for (const { outcome } of step.exit) {
    if (!outcome.isOpen) continue;
    outcome.isKept = true;
    const key = shellText(outcome.words);
    if (!awaited.has(key)) awaited.set(key, []);
    awaited.get(key)!.push(outcome);
  }
}

/** Ends the script early if it can no longer handle a failure that no golden file can excuse. */
function dropLeads({ session }: Context, leads: readonly Lead[], present: readonly Lead[]): void {
  const { watcher } = session;
  if (!watcher) return;
  for (const lead of leads) {
    const { outcome } = lead;
    if (outcome.isKept || !outcome.isOpen || present.includes(lead)) continue;
    if (!outcome.failures.every((each) => watcher.noteLastChance(each))) session.stop();
  }
}

/** Call it after the commands of a pipeline have run, each in its own context. */
export function notePipeline({ watch, state }: Context, members: readonly Context[]): void {
  if (!watch) return;
  const ofPipeline = members.map((member) => member.watch!.step.exit);
  watch.step.exit = state.options.has('pipefail') ? ofPipeline.flat() : ofPipeline.at(-1)!;
  state.lastExit = { leads: watch.step.exit, ofPipeline };
}

/** A command without a name has the exit code of its last `$(...)`. */
export function noteAssignments({ watch }: Context): void {
  if (watch) watch.step.exit = watch.step.substitutionExit;
}

/** For `exit` and `return`. Without a code of their own, they pass on `$?`. */
export function noteLeave({ watch, state }: Context, hasCode: boolean): void {
  if (watch) watch.step.exit = hasCode ? watch.step.leadsRead : (state.lastExit?.leads ?? []);
}

/** The context of a job's statement. `wait` gets its exit code. */
export function asJob(job: Context): Context {
  const own = withOwnStep(job);
  own.watch?.stepsByJob.set(job.task, own.watch.step);
  return own;
}

export function noteWait({ watch }: Context, job: Task): void {
  if (watch) watch.step.exit = watch.stepsByJob.get(job)?.exit ?? [];
}
