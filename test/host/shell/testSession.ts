import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { exitedWith } from '../../../src/base/text/commandResult';
import { currentHost } from '../../../src/host/host';
import { type SessionOptions, ShellSession } from '../../../src/host/shell/shellSession';
import type { Sleep } from '../../../src/host/shell/tasks';
import { Output } from '../../../src/host/terminal/output';
import type { InputChunk, Streams } from '../../../src/host/terminal/streams';

export const newFolder = (): string => realpathSync(mkdtempSync(join(tmpdir(), 'shell 셸-')));

/** A shell session whose output is collected, and to which a test can send input and Ctrl-C. */
export class TestSession {
  readonly session: ShellSession;
  /** What `takeInput` returns next. */
  readonly typed: InputChunk[] = [];
  isTerminal = false;
  private chunks: Buffer[] = [];
  private isInterrupted = false;

  constructor(options: Partial<SessionOptions> = {}) {
    const folder = options.folder ?? newFolder();
    const tools = { names: [], run: async () => exitedWith([], 0) };
    this.session = new ShellSession({
      system: currentHost(),
      folder,
      environment: { HOME: folder, TZ: 'UTC' },
      tools,
      ...options,
    });
  }

  /** Both streams of the current line, in order. */
  get bytes(): Buffer {
    return Buffer.concat(this.chunks);
  }

  get output(): string {
    return this.bytes.toString();
  }

  async run(line: string): Promise<{ output: string; exitCode: number }> {
    this.chunks = [];
    this.isInterrupted = false;
    const exitCode = await this.session.run(line, this.streams(), this.sleep);
    return { output: this.output, exitCode };
  }

  interrupt(): void {
    this.isInterrupted = true;
  }

  streams(): Streams {
    return {
      output: new Output((_, bytes) => this.chunks.push(Buffer.from(bytes))),
      readInput: () => new Uint8Array(),
      takeInput: () => this.typed.shift() ?? (this.isTerminal ? 'nothing' : 'end'),
      isTerminal: () => this.isTerminal,
      language: undefined,
    };
  }

  readonly sleep: Sleep = async (ms, shouldWake) => {
    const untilMs = performance.now() + ms;
    do await delay(1);
    while (!this.isInterrupted && !shouldWake?.() && performance.now() < untilMs);
    return this.isInterrupted ? 130 : undefined;
  };
}
