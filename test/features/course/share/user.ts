import '../../../useNodeHost';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { toBytes } from '../../../../src/base/bytes';
import { splitShellWords } from '../../../../src/base/text/typedWords';
import { runCaptured } from '../../../../src/entry/commands';
import type { Environment, Invocation } from '../../../../src/host/interfaces/processes';
import { innerInvocation } from '../../../../src/host/process/commandState';
import { mustBeChecked } from '../../../uncheckedFailures';

export const server = '--bootstrap-server localhost:9092';

interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

interface RunOptions {
  readonly input?: string | Uint8Array;
  readonly environment?: Environment;
  readonly language?: string;
  readonly sleep?: Invocation['sleep'];
  readonly timeLimit?: Invocation['timeLimit'];
}

/** A user with an empty folder, which is deleted after the test. The commands run in this process. */
export class User {
  private readonly root = mkdtempSync(join(tmpdir(), 'kafka-lab-share-'));
  readonly folder = join(this.root, 'work');
  readonly file = join(this.folder, '.kafka-lab', 'cluster.db');

  constructor() {
    mkdirSync(this.folder);
    onTestFinished(() => rmSync(this.root, { recursive: true }));
  }

  async run(line: string, { input = '', environment, language, sleep, timeLimit }: RunOptions = {}): Promise<Answer> {
    const [name, ...argv] = splitShellWords(line).words;
    const variables = { XDG_DATA_HOME: join(this.root, 'data'), ...environment };
    const place = { folder: this.folder, environment: variables, ownsProcess: false };
    const state = { ...innerInvocation(place), timeLimit };
    const call = { name: name!, argv, input: typeof input === 'string' ? toBytes(input) : input };
    const { texts, exitCode } = await runCaptured(sleep ? { ...state, sleep } : state, {
      ...call,
      ...(language && { language }),
    });
    const printed = (wanted: 1 | 2) =>
      texts
        .filter(({ stream }) => stream === wanted)
        .map(({ text }) => text)
        .join('');
    return mustBeChecked(line, { stdout: printed(1), stderr: printed(2), exitCode });
  }

  /** Runs commands that must succeed, and returns the standard output of the last one. */
  async ok(...lines: readonly string[]): Promise<string> {
    let stdout = '';
    for (const line of lines) {
      const answer = await this.run(line);
      expect(answer.exitCode, `${line.slice(0, 100)}: ${answer.stderr}`).toBe(0);
      stdout = answer.stdout;
    }
    return stdout;
  }

  async link(options = ''): Promise<string> {
    return (await this.ok(`kafka-lab share ${options}`)).trim();
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  files(): readonly string[] {
    return readdirSync(this.folder, { recursive: true, encoding: 'utf8' }).sort();
  }
}
