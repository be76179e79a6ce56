import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { spawn } from '../childProcess.mjs';
import { hasScript } from '../machine';
import { expectWithinTimeLimit } from '../soon';
import { launcherText, Sandbox } from './sandbox';

let sandbox: Sandbox;
let child: ChildProcess | undefined;
beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.run('kafka-lab init --seed 1');
});
afterEach(() => {
  child?.kill('SIGKILL');
  sandbox.remove();
});

test('kafka-lab watch requires a terminal', () => {
  expect(sandbox.run('kafka-lab watch')).toMatchObject({ stdout: '', exitCode: 1 });
});

describe.runIf(hasScript)('kafka-lab watch (skipped where there is no script of util-linux)', () => {
  test('shows the changes of other processes within a second, and restores the terminal', async () => {
    const watch = `${launcherText} watch`;
    const command = `stty cols 100 rows 40; ${watch}; stty -a`;
    child = spawn('script', ['-qec', command, '/dev/null'], {
      cwd: sandbox.folder,
      env: { ...process.env, KAFKA_LAB_HOME: sandbox.home, TERM: 'xterm', NO_COLOR: '1' },
    });
    let text = '';
    child.stdout!.on('data', (bytes: Buffer) => (text += bytes.toString()));
    const until = async (words: string) => {
      while (!text.includes(words)) await sleep(5);
    };
    await until('q quit');
    sandbox.run('kafka-lab broker kill 1');
    const killedMs = performance.now();
    await until('broker 1: process killed');
    expectWithinTimeLimit(performance.now() - killedMs, 1000, undefined, 'wall');
    // Other processes can lock the file while watch runs.
    expect(sandbox.run('kafka-lab destroy --yes').exitCode).toBe(0);
    await until('There is no cluster');
    child.stdin!.write('q');
    await new Promise((done) => child!.on('close', done));
    const leaveAlternateScreen = '\u001b[?1049l';
    const showCursor = '\u001b[?25h';
    const [, afterwards = ''] = text.split(leaveAlternateScreen);
    expect(text).toContain(showCursor);
    // `stty -a` shows that line input (icanon) and echo are on again. A "-" before a name would mean off.
    expect(afterwards).toMatch(/(?<!-)icanon .*(?<!-)echo /s);
  });
});
