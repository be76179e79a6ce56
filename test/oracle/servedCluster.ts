import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

const project = join(import.meta.dirname, '..', '..');
const program = join(project, 'bin', 'kafka-lab.cjs');
const startTimeoutMs = 120_000;

/** A simulated cluster in its own folder. `kafka-lab serve` opens its ports for other programs. */
export class ServedCluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'kafka-lab-served-'));
  /** The folder with kafka-lab's versions of Kafka's tools. */
  readonly links = join(this.folder, 'bin');
  readonly environment = { KAFKA_LAB_HOME: join(this.folder, 'home') };
  private server: ChildProcess | undefined;
  private log = '';

  constructor() {
    mkdirSync(join(this.folder, 'cwd'));
    mkdirSync(this.links);
    const { bin } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')) as { bin: Record<string, string> };
    for (const name of Object.keys(bin)) symlinkSync(program, join(this.links, name));
  }

  /** Runs a command of kafka-lab. @throws Error with its output if it fails */
  lab(...words: readonly string[]): string {
    const env = { ...process.env, ...this.environment };
    return execFileSync(process.execPath, [program, ...words], { cwd: this.folder, env, encoding: 'utf8' });
  }

  /**
   * Opens the ports, and returns when they are open.
   * @param words additional options of `kafka-lab serve`
   * @throws Error with the server's output if the server ends or opens no port in time
   */
  async serve(...words: readonly string[]): Promise<void> {
    const env = { ...process.env, ...this.environment };
    const server = spawn(process.execPath, [program, 'serve', ...words], { cwd: this.folder, env });
    this.server = server;
    for (const stream of [server.stdout, server.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (this.log += text));
    for (const end = Date.now() + startTimeoutMs; !this.log.includes(' listens on port '); await wait(20))
      if (server.exitCode !== null || Date.now() > end) throw new Error(`no ports were opened: ${this.log}`);
    // The other ports open at the same moment.
    await wait(50);
  }

  /** Process id of the server. */
  get pid(): number {
    return this.server!.pid!;
  }

  /** Returns the server's output since the previous call of this method. */
  takeOutput(): string {
    const { log } = this;
    this.log = '';
    return log;
  }

  /** Ends the server and deletes the cluster. */
  async close(): Promise<void> {
    if (this.server && this.server.exitCode === null) {
      const ended = new Promise((resolve) => this.server!.once('close', resolve));
      this.server.kill('SIGTERM');
      await ended;
    }
    rmSync(this.folder, { recursive: true, force: true });
  }
}
