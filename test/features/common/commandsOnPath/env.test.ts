import {
  chmodSync,
  lchownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { cli } from '../../../../src/cli/cli';
import type { CliContext } from '../../../../src/features/common/command/context';
import { removeIfExists, removeTree } from '../../../../src/host/node/removal';
import { execFileSync } from '../../../childProcess.mjs';
import { plainCommand } from '../../../cli/plainCommand';
import { hasFish, hasZsh } from '../../../machine';
import { isRoot, projectFolder } from '../../../process/sandbox';

let folder: string;
let home: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-lab-test-'));
  home = join(folder, 'home');
  mkdirSync(home);
});
afterEach(() => {
  removeTree(folder);
});

/**
 * Runs `kafka-lab env` in an installation whose own folder for links cannot be created. The links are then in the
 * cluster's folder.
 */
async function env(): Promise<{ readonly exitCode: number; readonly text: string }> {
  const lines: string[] = [];
  const context = {
    argv: ['env'],
    path: join(home, 'cluster.db'),
    packageFolder: '/dev/null/kafka-lab',
    ...plainCommand(),
    out: (line: string) => lines.push(line),
    err: (line: string) => lines.push(line),
  } as unknown as CliContext;
  const exitCode = await cli(context);
  return { exitCode, text: lines.join('\n') };
}

describe('the folder with links to the commands', () => {
  test("is created in the cluster's folder", async () => {
    const { exitCode, text } = await env();
    expect(exitCode).toBe(0);
    expect(text).toContain(join(home, 'path'));
    expect(readdirSync(join(home, 'path'))).toContain('kafka-topics.sh');
  });

  test('keeps other files, and a link never replaces a regular file', async () => {
    mkdirSync(join(home, 'path'));
    writeFileSync(join(home, 'path', 'thesis.txt'), 'hi');
    expect((await env()).exitCode).toBe(0);
    expect(readFileSync(join(home, 'path', 'thesis.txt'), 'utf8')).toBe('hi');
    removeIfExists(join(home, 'path', 'kafka-topics'));
    writeFileSync(join(home, 'path', 'kafka-topics'), 'hi');
    expect((await env()).exitCode).toBe(1);
    expect(readFileSync(join(home, 'path', 'kafka-topics'), 'utf8')).toBe('hi');
  });

  test('is updated if its links point to another kafka-lab installation, but keeps all other links', async () => {
    mkdirSync(join(home, 'path'));
    symlinkSync('/elsewhere/bin/kafka-lab.cjs', join(home, 'path', 'kafka-topics'));
    expect((await env()).exitCode).toBe(0);
    expect(readlinkSync(join(home, 'path', 'kafka-topics'))).toBe('/dev/null/kafka-lab/bin/kafka-lab.cjs');
    for (const name of readdirSync(join(home, 'path'))) removeIfExists(join(home, 'path', name));
    symlinkSync('/opt/kafka/bin/kafka-topics.sh', join(home, 'path', 'kafka-topics.sh'));
    const { exitCode, text } = await env();
    expect(exitCode).toBe(1);
    expect(text).toContain(`${join(home, 'path', 'kafka-topics.sh')} is not a link that kafka-lab made`);
    expect(readdirSync(join(home, 'path'))).toEqual(['kafka-topics.sh']);
    expect(readlinkSync(join(home, 'path', 'kafka-topics.sh'))).toBe('/opt/kafka/bin/kafka-topics.sh');
  });

  test('is not created if a terminal would show its path wrongly', async () => {
    home = join(folder, 'a\u001b[2Jb');
    mkdirSync(home);
    const { exitCode, text } = await env();
    expect(exitCode).toBe(1);
    expect(text).not.toContain('PATH=');
    expect(readdirSync(home)).toEqual([]);
  });

  test('is not created if its path has a colon, which PATH cannot contain', async () => {
    home = join(folder, 'a:b');
    mkdirSync(home);
    const { exitCode, text } = await env();
    expect(exitCode).toBe(1);
    expect(text).toContain('contains a colon');
    expect(text).not.toContain('PATH=');
    expect(readdirSync(home)).toEqual([]);
  });

  test('is not used if other users may write to it', async () => {
    for (const mode of [0o777, 0o1777]) {
      mkdirSync(join(home, 'path'), { recursive: true });
      chmodSync(join(home, 'path'), mode);
      const { exitCode, text } = await env();
      expect(exitCode).toBe(1);
      expect(text).toContain(`${join(home, 'path')} is not used, because other users can write to it`);
      expect(text).not.toContain('PATH=');
      expect(readdirSync(join(home, 'path'))).toEqual([]);
    }
  });

  test('is not created if other users may replace a folder above it', async () => {
    chmodSync(folder, 0o777);
    expect((await env()).text).toContain(`${folder} is not used, because other users can write to it`);
    expect(readdirSync(home)).toEqual([]);
    chmodSync(folder, 0o1777);
    expect((await env()).exitCode).toBe(0);
  });

  test.runIf(isRoot)("is not created in another user's folder", async () => {
    lchownSync(home, 4321, 4321);
    const { exitCode, text } = await env();
    expect(exitCode).toBe(1);
    expect(text).toMatch(/home belongs to another user \(uid 4321\)/);
    expect(text).not.toContain('PATH=');
    expect(readdirSync(home)).toEqual([]);
  });
});

test.runIf(hasZsh && hasFish).for([
  ['zsh', 'zsh', '-f'],
  ['fish', 'fish', '--no-config'],
  ['fish', 'bash', '--norc'],
] as const)('if the login shell is %s, the line puts the tools on the PATH of %s, once', ([login, shell, option]) => {
  const script =
    'eval "$(bin/kafka-lab.cjs env)"; printenv PATH; eval "$(kafka-lab env)"; printenv PATH; kafka-lab env';
  const [first, second, , usage] = execFileSync(shell, [option, '-c', script], {
    cwd: projectFolder,
    env: { PATH: process.env.PATH, HOME: home, SHELL: `/bin/${login}` },
    encoding: 'utf8',
  }).split('\n');
  expect(readdirSync(first!.split(':')[0]!)).toContain('kafka-topics');
  expect(second).toBe(first);
  expect(usage).toContain(`completion ${login}`);
});
