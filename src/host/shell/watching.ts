import { type CommandResult, cannotRun, meansCannotRun } from '../../base/text/commandResult';
import { dockerNames } from '../process/dockerNames';
import { nullChannel } from './channels';
import type { Context } from './context';
import { CannotRun, type CommandError, Leave, MissingInput, ShellLimit, Unsupported, type WrongSyntax } from './errors';
import type { Failure, Obstacle, Question, Watch } from './scriptWatcher';
import type { Statement } from './syntax';

// The calls with which the shell follows a script of `kafka-lab test`, and decides which failures it handles.

type Run = (context: Context) => Promise<number>;

/** Runs a statement as the present site. */
export async function atSite(context: Context, { pipelines, source, isJob }: Statement, run: Run): Promise<number> {
  const { state, watch, session } = context;
  if (!watch) return run(context);
  const file = state.calls[0]?.file;
  const line = context.trap && !context.isInFunction ? undefined : pipelines[0]?.commands[0]?.line;
  // The text of `bash -c` is a part of its caller's line.
  const site =
    file === undefined
      ? { ...watch.caller!, command: source }
      : { file, line, command: source, caller: watch.caller, isCalledInList: watch.isCalledInList };
  const last: Watch['last'] = {};
  session.watcher!.site = site;
  let exitCode = 1;
  try {
    exitCode = await run({ ...context, watch: { ...watch, site, last, question: isJob ? undefined : watch.question } });
    return exitCode;
  } catch (error) {
    if (error instanceof Leave) exitCode = error.exitCode;
    if (error instanceof Unsupported) session.watcher!.noteObstacle({ kind: 'limit', message: error.message }, site);
    throw error;
  } finally {
    const origin = last.failure?.exitCode === exitCode ? last.failure : { site, exitCode };
    if (!isJob) watch.last.failure = exitCode === 0 ? undefined : origin;
  }
}

/** The watch inside a function or a file. `||` and `&&` see only its last command, so they do not reach in. */
export function calledWatch(watch: Watch | undefined): Watch | undefined {
  if (!watch) return undefined;
  let { question } = watch;
  while (question?.kind === '||' || question?.kind === '&&') question = question.outer;
  const isCalledInList = watch.isCalledInList === true || question !== watch.question;
  return { ...watch, caller: watch.site, question, isCalledInList };
}

/** Runs commands whose exit code the script reads, and then decides which of their failures it has handled. */
export async function asking(context: Context, kind: Question['kind'], run: Run): Promise<number> {
  const { watch } = context;
  if (!watch) return run(context);
  const question: Question = { kind, site: watch.site, outer: watch.question, failures: [] };
  let exitCode = 0;
  try {
    exitCode = await run({ ...context, watch: { ...watch, question } });
    return exitCode;
  } finally {
    question.isAnswered = true;
    for (const failure of question.failures) answer(context, question, failure, exitCode !== 0);
  }
}

function answer(context: Context, { kind, outer }: Question, failure: Failure, hasFailed: boolean): void {
  const isCondition = kind === 'condition' || kind === '!';
  if (isCondition ? hasFailed || !failure.isHidden : kind === '||' && hasFailed) return;
  if (kind === '&&') failure.isBeforeAnd = true;
  // With `2>&1 | grep`, a script asks for the error by its text.
  if (kind === 'pipe' && !hasFailed) failure.isHidden = true;
  const isInPipeline = kind === 'pipe' || kind === 'grep';
  pass(context, failure.isHidden && !isInPipeline ? undefined : outer, failure);
}

function pass({ session }: Context, question: Question | undefined, failure: Failure): void {
  if (question && !question.isAnswered) question.failures.push(failure);
  else if (!session.watcher!.noteUnhandled(failure.result, failure.site, failure.isBeforeAnd === true)) session.stop();
}

/** Call it at the end of each of our commands. */
export function noteResult(context: Context, result: CommandResult): void {
  const { site, question } = context.watch!;
  context.session.watcher!.noteResult(result, site);
  if (result.problems.length === 0) return;
  const canBeHandled = result.exitCode !== 0;
  if (!result.problems.some(meansCannotRun))
    return pass(context, canBeHandled ? question : undefined, { result, site });
  const isKafkasTool = !['kafka-lab', ...dockerNames].includes(result.words[0]!);
  const isNegated = question?.kind === '!' && question.site === site;
  // `while ! kafka-topics` waits for a success that cannot come.
  const isPolled = question?.outer?.kind === 'condition' && context.loopDepth > 0;
  if (canBeHandled && isKafkasTool && isNegated && !isPolled) context.session.watcher!.noteExpected(site);
  else pass(context, undefined, { result, site });
}

/** Call it with the error of a builtin, or of a program that the shell contains. */
export function noteCommandError(context: Context, name: string, error: CommandError): void {
  const message = error.message.startsWith(`${name}: `) ? error.message : `${name}: ${error.message}`;
  const { missingFile } = error;
  if (error instanceof ShellLimit) noteObstacle(context, { kind: 'limit', message });
  if (error instanceof CannotRun) noteObstacle(context, { kind: 'mistake', message, missingFile });
  // A script that discards the message expects that the file may be missing.
  if (!(error instanceof MissingInput) || !context.watch || context.channels.get(2) === nullChannel) return;
  const problem = { severity: 'missing-input', kind: 'MissingInput', message, missingFile } as const;
  const { site, question } = context.watch;
  pass(context, question, { result: { words: [name], problems: [problem], exitCode: 1 }, site });
}

/** No statement has begun, so the error brings its own line. */
export function noteWrongSyntax(context: Context, { message, line }: WrongSyntax): void {
  const { watch, state } = context;
  const file = state.calls[0]?.file;
  const site = file === undefined ? watch?.site : { file, line, command: '', caller: watch?.caller };
  noteObstacle({ ...context, watch: watch && { ...watch, site } }, { kind: 'mistake', message });
}

/** Ends the script of a test. The shell of a container has no watcher, so there it fails the `docker` around it. */
export function noteObstacle({ session, watch }: Context, obstacle: Obstacle): void {
  if (session.watcher) {
    session.watcher.noteObstacle(obstacle, watch?.site);
    session.stop();
  } else if (obstacle.kind !== 'endless-wait' && obstacle.kind !== 'host')
    session.reportProblem?.(
      cannotRun(obstacle.kind === 'program' ? `${obstacle.name}: command not found` : obstacle.message),
    );
}
