import { spawn } from 'node:child_process';

/** The answer to a command line. */
export interface Answer {
  readonly out: string;
  readonly err: string;
  readonly exitCode: number | 'timeout';
}

/** Maximum time of a command, ms. After that the command is killed, and its exit code is 'timeout'. */
const timeoutMs = 150_000;

/**
 * Runs a command line in a real shell.
 * @param toolFolders the folders that come first in PATH
 */
export function runCommand(
  command: string,
  stdin: string,
  workingDirectory: string,
  toolFolders: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<Answer> {
  return new Promise((done, reject) => {
    const env = { ...process.env, ...environment, PATH: [...toolFolders, process.env.PATH].join(':') };
    // The command has its own process group, so that a timeout ends all of its processes.
    const child = spawn('bash', ['--norc', '-c', command], { cwd: workingDirectory, env, detached: true });
    let [out, err] = ['', ''];
    let hasTimedOut = false;
    const timer = setTimeout(() => {
      hasTimedOut = true;
      process.kill(-child.pid!, 'SIGKILL');
    }, timeoutMs);
    child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
    child.on('error', reject).on('close', (code) => {
      clearTimeout(timer);
      done({ out, err, exitCode: hasTimedOut ? 'timeout' : code! });
    });
    child.stdin.on('error', () => undefined).end(stdin);
  });
}
