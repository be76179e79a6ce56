import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { User } from '../../course/share/user';

export const server = '--bootstrap-server localhost:9093';
export const createPay = `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`;

/** A script without one of our commands fails. This one prints nothing. */
export const anyCall = 'kafka-lab --version > /dev/null';

/** It works for minutes without a pause. */
export const longLoad = `kafka-producer-perf-test ${server} --topic t --num-records 20000000 \\
  --record-size 100 --throughput -1`;

export interface FindingData {
  readonly file: string | null;
  readonly line: number | null;
  readonly command: string | null;
  readonly calledFrom: readonly string[];
  readonly error: string | null;
  readonly hint: string | null;
  readonly cluster: string | null;
}

export interface TestData {
  readonly file: string;
  readonly passed: boolean;
  readonly reason: string | null;
  readonly failure: FindingData | null;
  readonly errors: readonly (FindingData & { readonly name: string; readonly expected: boolean })[];
  readonly notes: readonly string[];
  readonly shell: string;
  readonly seed: string | null;
  readonly profile: string | null;
  readonly diff: readonly string[];
  readonly lastOutput: readonly string[];
}

/** A user's folder with scripts. */
export class Project extends User {
  constructor(files: Readonly<Record<string, string | Uint8Array>> = {}) {
    super();
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      writeFileSync(join(this.folder, name), content);
    }
  }

  read(name: string): string {
    return readFileSync(join(this.folder, name), 'utf8');
  }

  /** The results of `kafka-lab test`. It gets the computer's PATH, because --shell needs bash. */
  async test(words: string): Promise<readonly TestData[]> {
    const environment = { PATH: process.env.PATH };
    const { stdout, stderr, exitCode } = await this.run(`kafka-lab test --format json ${words}`, { environment });
    if (stdout === '') throw new Error(stderr);
    const { data } = JSON.parse(stdout) as { data: readonly TestData[] };
    if (exitCode !== Number(data.some(({ passed }) => !passed))) throw new Error(`exit code ${exitCode}: ${stdout}`);
    return data;
  }

  /** The output of a script that passes. */
  async outputOf(script: string, options = ''): Promise<string> {
    const [result] = await this.test(`${script} --update ${options}`);
    if (!result!.passed) throw new Error(JSON.stringify(result));
    return this.read(script.replace(/\.sh$/, '.golden'));
  }
}

/** The result of a line that stands between other commands, so that its exit code is not the script's. */
export async function resultOf(line: string, files: Readonly<Record<string, string>> = {}): Promise<TestData> {
  const project = new Project({ 'a.sh': `${createPay} > /dev/null\n${line}\necho end\n`, ...files });
  return (await project.test('a.sh'))[0]!;
}
