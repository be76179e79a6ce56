import { cannotRun } from '../../base/text/commandResult';
import type { Context } from './context';
import { CannotRun, type CommandError, Leave, ShellLimit, Unsupported, type WrongSyntax } from './errors';
import { noteMissingFile } from './leads';
import { Step } from './outcomes';
import type { Obstacle, Watch } from './scriptWatcher';
import type { Statement } from './syntax';

// The calls with which the shell tells `kafka-lab test` where its script is, and what it cannot run.

type Run = (context: Context) => Promise<number>;

/** Runs a statement as the present site. */
export async function atSite(context: Context, { pipelines, source, isJob }: Statement, run: Run): Promise<number> {
  const { state, watch, session } = context;
  if (!watch || !session.watcher) return run(context);
  const file = state.calls[0]?.file;
  const line = context.trap && !context.isInFunction ? undefined : pipelines[0]?.commands[0]?.line;
  // The text of `bash -c` is a part of its caller's line.
  const site =
    file === undefined ? { ...watch.caller!, command: source } : { file, line, command: source, caller: watch.caller };
  const last: Watch['last'] = {};
  session.watcher.site = site;
  let exitCode = 1;
  try {
    exitCode = await run({ ...context, watch: { ...watch, site, last } });
    return exitCode;
  } catch (error) {
    if (error instanceof Leave) exitCode = error.exitCode;
    if (error instanceof Unsupported) session.watcher.noteObstacle({ kind: 'limit', message: error.message }, site);
    throw error;
  } finally {
    const origin = last.failure?.exitCode === exitCode ? last.failure : { site, exitCode };
    if (!isJob) watch.last.failure = exitCode === 0 ? undefined : origin;
  }
}

/** The watch inside a function or a file. @param hasArguments it does not share the parameters of its caller */
export function calledWatch(watch: Watch | undefined, hasArguments = true): Watch | undefined {
  if (!watch) return undefined;
  return { ...watch, caller: watch.site, leadsByArgument: hasArguments ? watch.step.byWord : watch.leadsByArgument };
}

/** The watch with which a script begins. */
export function firstWatch(noteFailure: Watch['noteFailure']): Watch {
  return {
    noteFailure,
    last: {},
    step: new Step(),
    leadsByFile: new Map(),
    awaited: new Map(),
    stepsByJob: new WeakMap(),
  };
}

/** Call it with the error of a builtin, or of a program that the shell contains. */
export function noteCommandError(context: Context, name: string, error: CommandError): void {
  const message = error.message.startsWith(`${name}: `) ? error.message : `${name}: ${error.message}`;
  const { missingFile } = error;
  if (error instanceof ShellLimit) noteObstacle(context, { kind: 'limit', message });
  else if (error instanceof CannotRun) noteObstacle(context, { kind: 'mistake', message, missingFile });
  else if (missingFile !== undefined) noteMissingFile(context, message, missingFile);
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
