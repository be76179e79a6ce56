import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync, writeSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { succeeds } from '../../../base/unlessFailed';
import { ClusterFileError } from '../../files/fileErrors';
import type { Environment } from '../../interfaces/processes';
import type { ShellTools, StubCall } from '../../interfaces/shell';
import { currentCommand, runWithInvocation } from '../../process/commandState';
import { containerFilesVariable, dockerNames } from '../../process/dockerNames';
import { removeIfExists, removeTree } from '../removal';
import { writeClockPrograms } from './clockPrograms';
import { DockerGuard } from './dockerGuard';
import { stubScript, ToolStub } from './toolStub';

/** What a bash needs to use the server. */
export interface ToolServer {
  /** A private temporary folder. */
  readonly folder: string;
  /** The folders that must be first in PATH, joined by a colon. */
  readonly path: string;
  /** The first of these folders. It also has `sleep`, `date` and `timeout`. */
  readonly stubs: string;
  readonly docker: DockerGuard;
}

/** How long the end of the server waits for a stub that has created `busy`, but has not sent its call, ms. */
const lastCallMs = 200;

/**
 * Runs the calls of stubs in this process while `action` runs, which saves the start-up of Node for each call. It runs
 * one call at a time. Meanwhile other stubs start the real tool, so no call waits for another one.
 */
export async function withToolServer<T>(tools: ShellTools, action: (server: ToolServer) => Promise<T>): Promise<T> {
  const toolsFolder = tools.makeFolder();
  const folder = makeFolder();
  const busyFile = join(folder, 'busy');
  try {
    const { stubs, docker } = writeStubs(folder, tools, toolsFolder);
    noticeCompose(tools, docker);
    execFileSync('mkfifo', [join(folder, 'calls')]);
    const calls = await open(join(folder, 'calls'), 'r+');
    const serving = (async () => {
      const buffer = Buffer.alloc(64);
      for (;;) {
        const { bytesRead } = await calls.read(buffer, 0, buffer.length, null);
        for (const pid of buffer.toString('latin1', 0, bytesRead).trim().split('\n')) {
          if (pid === 'end') return;
          await answer(folder, pid, tools, docker);
        }
      }
    })();
    // Node cannot exit while a thread reads the pipe. The process exits early if its terminal is closed.
    const leave = () => {
      writeSync(calls.fd, 'end\n');
      removeTree(folder);
    };
    process.once('exit', leave);
    try {
      // The real tools follow the stubs. So `kafka-lab env` finds them on the PATH, and does not put them first.
      return await action({ folder, path: `${stubs}:${toolsFolder}`, stubs, docker });
    } finally {
      for (let waitedMs = 0; !createdFile(busyFile) && waitedMs < lastCallMs; waitedMs += 10) await delay(10);
      await calls.write('end\n');
      await serving;
      process.off('exit', leave);
      await calls.close();
    }
  } finally {
    removeTree(folder);
  }
}

function makeFolder(): string {
  try {
    return mkdtempSync(resolve(tmpdir(), 'kafka-lab-shell-'));
  } catch {
    throw new ClusterFileError(['kafka-lab shell cannot write to {0}. Set TMPDIR to a writable folder', tmpdir()]);
  }
}

function writeStubs(folder: string, tools: ShellTools, toolsFolder: string): { stubs: string; docker: DockerGuard } {
  const stubs = join(folder, 'path');
  for (const each of [stubs, join(folder, 'call')]) mkdirSync(each);
  const docker = new DockerGuard(join(folder, 'docker'), stubs, join(toolsFolder, 'kafka-lab'), '../stub');
  writeFileSync(join(folder, 'stub'), stubScript(folder, toolsFolder, docker.programs), { mode: 0o700 });
  for (const name of tools.names) for (const link of [name, `${name}.sh`]) symlinkSync('../stub', join(stubs, link));
  writeClockPrograms(stubs, join(toolsFolder, 'kafka-lab'), { runsTools: true });
  return { stubs, docker };
}

/** Whether the current command's `docker` is simulated. If so, the guard learns it. */
export function noticeCompose(tools: ShellTools, docker: DockerGuard): boolean {
  const isSimulated = tools.simulatesDocker?.({ invocation: currentCommand(), output: tools.streams.output }) ?? false;
  if (isSimulated) docker.noteCompose();
  return isSimulated;
}

/** The commands of kafka-lab that may bring a cluster from a compose file. */
const bringsCluster = /^(?:init|import|open|snapshot)$/;

async function answer(folder: string, pid: string, tools: ShellTools, docker: DockerGuard): Promise<void> {
  const callFolder = join(folder, 'call');
  const stub = new ToolStub(join(callFolder, pid));
  const { call } = stub;
  // The width of a terminal is known only for this process's own output.
  const isOtherTerminal = call.output === 'terminal' && !process.stdout.isTTY;
  const isDocker = dockerNames.includes(call.name);
  const dockerVariables = isDocker && { [containerFilesVariable]: docker.containerFiles };
  const state = { ...stub.state(), environment: { ...call.environment, ...dockerVariables } };
  const isCompose = () => runWithInvocation(state, () => noticeCompose(tools, docker));
  const runsHere = stub.isRunning && !isOtherTerminal && !tools.needsOwnProcess(call) && (!isDocker || isCompose());
  let exitCode = 1;
  const restore = adoptProcessSettings(call);
  try {
    if (runsHere) exitCode = (await runWithInvocation(state, () => tools.run(call, stub.streams(), state))).exitCode;
    if (call.name === 'kafka-lab' && bringsCluster.test(call.argv[0] ?? '')) isCompose();
  } finally {
    restore();
    // The next command of the script starts when the stub ends, and must find the server free.
    for (const name of readdirSync(callFolder)) removeIfExists(join(callFolder, name));
    removeIfExists(join(folder, 'busy'));
    if (runsHere) stub.exit(exitCode);
    else stub.startRealTool();
  }
}

/** Node reads the umask, TZ, HOME and TMPDIR from the process. Returns a function that restores the process. */
function adoptProcessSettings({ umask, environment }: StubCall): () => void {
  const before = { umask: process.umask(umask), environment: { ...process.env } };
  replaceEnvironment(environment);
  return () => {
    process.umask(before.umask);
    replaceEnvironment(before.environment);
  };
}

/** Gives this process exactly these environment variables. */
export function replaceEnvironment(environment: Environment): void {
  for (const name of Object.keys(process.env)) if (environment[name] === undefined) delete process.env[name];
  for (const [name, value] of Object.entries(environment)) if (process.env[name] !== value) process.env[name] = value;
}

/** Creates an empty file. Returns false if it exists. */
function createdFile(path: string): boolean {
  return succeeds(() => writeFileSync(path, '', { flag: 'wx' }));
}
