import { type ChildProcess, spawn } from 'node:child_process';
import type { Environment, ProgramResult } from '../interfaces/processes';
import { currentCommand } from '../process/commandState';
import { interruptedExitCode, notFoundExitCode } from '../process/exitCodes';
import { timeoutsVariable } from '../process/scriptClock';

/** See `Programs.run`. */
export function runProgram(path: string, argv: readonly string[], input = ''): Promise<number> {
  const { folder: cwd, environment: env } = currentCommand();
  return exitCodeOf(spawn(path, argv, { cwd, env, stdio: ['pipe', 2, 2] }), input);
}

/** See `Programs.capture`. */
export async function captureProgram(
  path: string,
  argv: readonly string[],
  input: Uint8Array,
  folder: string,
): Promise<ProgramResult> {
  const child = spawn(path, argv, { cwd: folder, env: currentCommand().environment });
  const texts: ProgramResult['texts'][number][] = [];
  child.stdout.setEncoding('utf8').on('data', (text: string) => texts.push({ stream: 1, text }));
  child.stderr.setEncoding('utf8').on('data', (text: string) => texts.push({ stream: 2, text }));
  return { texts, exitCode: await exitCodeOf(child, input) };
}

function exitCodeOf(child: ChildProcess, input: Uint8Array | string): Promise<number> {
  // A program that reads no input may have ended already.
  child.stdin?.on('error', () => undefined).end(input);
  return new Promise((resolve) => {
    child.on('error', () => resolve(notFoundExitCode));
    child.on('close', (code) => resolve(code ?? interruptedExitCode));
  });
}

/** A small shell waits for a line from this process. If the pipe closes first, the shell runs the command. */
export function onSuddenEnd(entryPoint: string, argv: readonly string[]): () => void {
  const { folder: cwd, environment: env } = currentCommand();
  const script = ['-c', 'read line || exec "$@"', 'sh', process.execPath, entryPoint, ...argv];
  const child = spawn('sh', script, { cwd, env, detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  // Without a shell, the command never runs.
  child.on('error', () => undefined).unref();
  child.stdin.on('error', () => undefined);
  return () => void child.stdin.end('\n');
}

/** See `Programs.startDetached`. */
export function startDetached(entryPoint: string, argv: readonly string[], variables: Environment): boolean {
  const { folder: cwd, environment } = currentCommand();
  // These variables would make it wait in turn with the jobs of the calling script.
  const env = { ...environment, PATH: '/usr/bin:/bin', [timeoutsVariable]: undefined, ...variables };
  const child = spawn(process.execPath, [entryPoint, ...argv], { cwd, env, detached: true, stdio: 'ignore' });
  child.on('error', () => undefined).unref();
  return child.pid !== undefined;
}
