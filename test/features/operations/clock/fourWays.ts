import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { builtPackage } from '../../../builtPackage.mjs';
import { spawnSync } from '../../../childProcess.mjs';
import { type Answer, launcherText, Sandbox } from '../../../process/sandbox';

const { createCluster } = builtPackage();

const init = 'kafka-lab init --seed 7 --quiet --clock script';
const create = 'kafka-topics --bootstrap-server localhost:9094 --create --topic pay --replica-assignment 1:2:3,2:3:1';
/** With a seed, the computer's zone must not show. */
const computer = { TZ: 'America/Lima', LC_ALL: 'C' };

export async function newCluster(options = {}) {
  const cluster = await createCluster({ seed: 7, clock: 'script', throwOnFailure: false, ...options });
  onTestFinished(cluster.close);
  await cluster.run(create);
  return cluster;
}

export function newSandbox(): Sandbox {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return sandbox;
}

export function inBash(cluster: { env: object }, script: string, cwd?: string) {
  const env = { ...process.env, ...computer, ...cluster.env };
  const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', script], { cwd, env, encoding: 'utf8' });
  return { stdout, stderr, exitCode: status };
}

/** The output of a script as a runbook's command. A mark keeps the spaces at the ends of its lines. */
export function inRunbook(script: string, { options = '', start = init } = {}): string {
  const sandbox = newSandbox();
  const file = join(sandbox.folder, 'runbook.md');
  const command = `(\n${script}\n) 2>&1 | sed 's/$/¶/'`.replaceAll('\n', '\n> ');
  writeFileSync(file, `\`\`\`console\n$ ${start}\n$ ${create}\n$ ${command}\n\`\`\`\n`);
  expect(sandbox.run(`kafka-lab lab run runbook.md --yes --update ${options}`.trim(), computer).stderr).toBe('');
  return Array.from(readFileSync(file, 'utf8').matchAll(/^(.*)¶$/gm), ([, line]) => `${line}\n`).join('');
}

const withServer = (text: string): string => `B='--bootstrap-server localhost:9094'\n${text}`;

/** Runs a script on the topic `pay` in the built-in shell and in bash, expects the same bytes, and returns them. */
export async function outputInBothShells(text: string): Promise<string> {
  const result = await (await newCluster()).shell(withServer(text));
  expect(result).toMatchObject({ stderr: '', exitCode: 0 });
  const sandbox = newSandbox();
  for (const command of [init, create]) sandbox.run(command);
  writeFileSync(join(sandbox.folder, 'job.sh'), withServer(text));
  expect(sandbox.shell('kafka-lab shell job.sh', computer), 'kafka-lab shell').toEqual(result);
  return result.stdout;
}

/** Also takes the second way into each shell: a runbook, and `cluster.env`, where each tool is a process. */
export async function outputInFourWays(text: string): Promise<string> {
  const stdout = await outputInBothShells(text);
  expect(inRunbook(withServer(text)), 'a runbook').toBe(stdout);
  const answer = inBash(await newCluster(), withServer(text), newSandbox().folder);
  expect(answer, 'cluster.env').toEqual({ stdout, stderr: '', exitCode: 0 });
  return stdout;
}

/** The output of a script in `kafka-lab shell` without bash, as on Windows. */
export function withoutBash(script: string): Answer {
  const sandbox = newSandbox();
  for (const command of [init, create]) sandbox.run(command);
  writeFileSync(join(sandbox.folder, 'job.sh'), script);
  return sandbox.shell(`PATH=/nothing ${launcherText} shell job.sh`, { ...computer, TZ: 'UTC' });
}
