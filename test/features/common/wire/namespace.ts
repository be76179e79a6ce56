import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { spawn, spawnSync } from '../../../childProcess.mjs';
import { projectFolder, Sandbox } from '../../../process/sandbox';

/**
 * With these arguments, `unshare` creates a network namespace that has only a loopback interface. The arguments after
 * them are the program to run in it.
 */
const unshareArguments = ['-rn', 'bash', '--norc', '-c', 'ip link set lo up && exec "$@"', 'own-network'];

/** The reason why this machine cannot create a network namespace. Undefined if it can. */
export function whyNoNamespace(): string | undefined {
  return spawnSync('unshare', [...unshareArguments, 'true']).status === 0
    ? undefined
    : 'this system lets nobody make a network namespace (unshare -rn)';
}

/** A program in the cluster's network, with its output lines. */
export interface Program {
  readonly lines: readonly string[];
  /** Resolves with the exit code when the program ends. */
  readonly ended: Promise<number | null>;
  /** Sends an empty line and ends standard input. */
  endInput(): void;
  kill(): void;
}

/** A cluster that `kafka-lab serve` serves at the usual ports, in its own network namespace. */
export class ServedNamespace {
  private readonly sandbox = new Sandbox();
  readonly server: Program & { readonly pid: number };
  private readonly programs: Program[] = [];

  private constructor(profile: ProfileId, configs: Readonly<Record<string, string>>) {
    const options = Object.entries(configs).map(([name, value]) => ` --broker-config ${name}=${value}`);
    this.tool(`kafka-lab init --profile ${profile} --clock live${options.join('')}`);
    const serve = [process.execPath, join(projectFolder, 'bin', 'kafka-lab.cjs'), 'serve'];
    const child = spawn('unshare', [...unshareArguments, ...serve], { env: this.environment });
    this.server = { ...asProgram(child), pid: child.pid! };
  }

  /** Creates a cluster of three brokers, and waits until their ports are open. */
  static async start(profile: ProfileId, configs: Readonly<Record<string, string>> = {}): Promise<ServedNamespace> {
    const served = new ServedNamespace(profile, configs);
    while (served.server.lines.filter((line) => / listens on port 909\d$/.test(line)).length < 3) await sleep(50);
    return served;
  }

  /** A folder for output files. It is deleted with the cluster. */
  get folder(): string {
    return this.sandbox.folder;
  }

  /**
   * Runs kafka-lab or a simulated tool directly on the cluster's file, and returns its standard output.
   * @throws Error with the command's output if it fails
   */
  tool(commandLine: string): string {
    const { stdout, stderr, exitCode } = this.sandbox.run(commandLine);
    if (exitCode !== 0) throw new Error(`${commandLine}: ${stderr}${stdout}`);
    return stdout;
  }

  /** Starts a broker after it was killed or stopped. With ZooKeeper it first waits for the end of the old session. */
  async startBroker(id: number): Promise<void> {
    while (this.sandbox.run(`kafka-lab broker start ${id}`).exitCode !== 0) await sleep(200);
  }

  /** Starts a program in the cluster's network. */
  run(command: string, argv: readonly string[]): Program {
    const nsenterArguments = ['-t', String(this.server.pid), '-U', '-n', '--preserve-credentials', command, ...argv];
    const program = asProgram(spawn('nsenter', nsenterArguments, { cwd: this.folder, env: this.environment }));
    this.programs.push(program);
    return program;
  }

  /** Saves the cluster and the output of each program, so that the ledger can explain a failure. Returns the folder. */
  keepEvidence(): string {
    const folder = join(projectFolder, 'node_modules', '.cache', `failed-cluster-${Date.now()}`);
    mkdirSync(folder, { recursive: true });
    for (const [at, { lines }] of [this.server, ...this.programs].entries())
      writeFileSync(join(folder, `program-${at}.txt`), lines.join('\n'));
    this.sandbox.run(['kafka-lab', 'export', join(folder, 'cluster.db')]);
    return folder;
  }

  /** Ends the running programs and the server. */
  async close(): Promise<void> {
    for (const program of this.programs) program.kill();
    await Promise.all(this.programs.map(({ ended }) => ended));
    this.server.kill();
    await this.server.ended;
    this.sandbox.remove();
  }

  private get environment(): NodeJS.ProcessEnv {
    return { ...process.env, KAFKA_LAB_HOME: this.sandbox.home };
  }
}

function asProgram(child: ChildProcessWithoutNullStreams): Program {
  const lines: string[] = [];
  // A program that has ended does not read its input.
  child.stdin.on('error', () => undefined);
  for (const stream of [child.stdout, child.stderr])
    createInterface({ input: stream }).on('line', (line) => lines.push(line));
  const ended = new Promise<number | null>((resolve) => child.on('close', (code) => resolve(code)));
  return { lines, ended, endInput: () => child.stdin.end('\n'), kill: () => void child.kill() };
}
