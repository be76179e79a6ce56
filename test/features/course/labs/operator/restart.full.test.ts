import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { brokerLogPath, writeBrokerLogs } from '../../../../../src/features/operations/servers/brokerLogs';
import { Sandbox } from '../../../../process/sandbox';
import { labsFolder } from '../builtInLabs';
import { host } from '../verdict/learner';
import { oneLine, shellIn, TypedShell } from '../verdict/prompt';
import { carefulWays, hastyWays } from './restartWays';

const folderOf = (shell) => join(shell.home, 'labs', 'rolling-restart', 'files');

describe('the task of lab 45', () => {
  test.each(Object.entries(carefulWays))('passes with %s', async (_, commands) => {
    const shell = await shellIn(45, 5);
    let printed = '';
    for (const command of commands) printed += await shell.type(command);
    expect(printed).toContain('Step 5 is done');
    expect(printed).not.toContain('✗');
  });

  test.each(Object.entries(hastyWays))('fails with %s, and names the command', async (_, [commands, verdict]) => {
    const shell = await shellIn(45, 5);
    for (const command of commands.slice(0, -1)) expect(await shell.type(command)).not.toContain('✗');
    expect(oneLine(await shell.type(commands.at(-1)))).toContain(verdict);
    const checked = oneLine(await shell.type('check'));
    expect(checked).toContain(verdict);
    expect(checked).toMatch(/Go back with: reset/);
  });

  test('shows a failed start only in the log of that broker', async () => {
    const shell = await TypedShell.open({ KAFKA_LAB_NO_HINTS: '' });
    await shell.typeAll('kafka-lab lab start 45', 'kafka-lab lab goto 5', 'kafka-server-stop --node-id=3');
    expect(await shell.type('kafka-server-start -daemon broker-3.properties')).toBe('');
    expect(await shell.type('grep -l "Invalid value 7d" logs/*/server.log')).toBe('logs/broker-3/server.log\n');
    await shell.type('reset');
    expect(await shell.type('grep -l "Invalid value 7d" logs/*/server.log')).toBe('');
  });
});

describe('the guided steps of lab 45', () => {
  test('a lower minimum does not replace the third replica', async () => {
    const shell = await shellIn(45, 2);
    const lower = 'kafka-configs --bootstrap-server localhost:9092 --alter --topic payments';
    expect(oneLine(await shell.typeAll(`${lower} --add-config min.insync.replicas=1`, 'hint'))).toContain(
      'one failed disk can lose an acknowledged payment',
    );
    expect(await shell.type('check')).toContain('not done yet');
  });

  test('a stop before the third replica does not let the first step pass', async () => {
    const shell = await shellIn(45, 1, 'answer 3', 'kafka-server-stop --node-id=1');
    expect(oneLine(await shell.type('next'))).toContain('Go back with: reset');
  });
});

describe("an operator's folder", () => {
  test('the prompt goes there and back, and kafka-lab shows and changes nothing', async () => {
    const shell = await shellIn(45, 1);
    expect(await shell.type('pwd')).toBe(`${folderOf(shell)}\n`);
    for (const command of ['status', 'broker stop 1', 'replication catch-up 0s', 'explain'])
      expect(oneLine(await shell.type(`kafka-lab ${command}`))).toContain('A real cluster has no kafka-lab');
    expect(await shell.typeAll('kafka-lab lab quit', 'pwd')).toBe(`${join(shell.folder, 'work')}\n`);
  });

  test('reset restores the files of the step, also after the folder was deleted', async () => {
    const shell = await shellIn(45, 4, 'echo oops > broker-1.properties', 'reset');
    const text = readFileSync(join(folderOf(shell), 'broker-1.properties'), 'utf8');
    expect(text).toMatch(/node\.id=1\n.*auto\.create\.topics\.enable=false\n$/s);
    await shell.type('cd ..');
    rmSync(folderOf(shell), { recursive: true });
    await shell.type('reset');
    expect(readFileSync(join(folderOf(shell), 'broker-1.properties'), 'utf8')).toBe(text);
    expect(existsSync(join(folderOf(shell), 'logs', 'broker-2', 'server.log'))).toBe(true);
  });

  test('the logs that grow from line to line are those of the whole history, also after a reset', async () => {
    const shell = await shellIn(45, 3, 'kafka-server-stop --node-id=2', 'sleep 5', 'reset');
    await shell.typeAll('kafka-server-stop --node-id=1', 'sleep 15', 'sleep 15');
    const logs = () => [1, 2, 3].map((id) => readFileSync(join(folderOf(shell), brokerLogPath(id)), 'utf8'));
    const grown = logs();
    expect(grown.map((text) => text.includes('shut down completed'))).toEqual([true, false, false]);
    writeBrokerLogs(host, join(folderOf(shell), '..', 'cluster.db'));
    expect(grown).toEqual(logs());
  });

  test('a hand-in goes where the learner started, and the lab begins again with intact files', async () => {
    const shell = await shellIn(45, 1, 'echo oops > broker-2.properties');
    const file = join(shell.folder, 'work', 'kim-rolling-restart.json');
    expect((await shell.type('kafka-lab lab hand-in --name kim')).replaceAll(/\s/g, '')).toContain(
      file.replaceAll(' ', ''),
    );
    await shell.type('kafka-lab lab start 45 --again');
    expect(existsSync(file)).toBe(true);
    expect(await shell.type('grep -c node.id=2 broker-2.properties')).toBe('1\n');
  });

  describe("in the user's own shell", () => {
    let sandbox: Sandbox;
    afterEach(() => sandbox.remove());

    test("the lab names its folder and env --clock, and leaves the user's files alone", () => {
      sandbox = new Sandbox();
      writeFileSync(join(sandbox.folder, 'broker-1.properties'), 'mine');
      expect(sandbox.run('kafka-lab lab start 45').stdout).toMatch(/env --clock\)"\n +\$ cd /);
      sandbox.run('kafka-lab lab goto 3');
      const { commands } = JSON.parse(sandbox.run('kafka-lab lab solution --format json').stdout).data;
      sandbox.shell(commands.join('\n'));
      expect(sandbox.run('kafka-lab lab check').exitCode).toBe(0);
      expect(readFileSync(join(sandbox.folder, 'broker-1.properties'), 'utf8')).toBe('mine');
    });

    test('--real refuses the lab before it connects', () => {
      sandbox = new Sandbox();
      const file = join(labsFolder, '45-rolling-restart.md');
      const { stderr, exitCode } = sandbox.run([
        'kafka-lab',
        'lab',
        'run',
        file,
        '--real',
        'localhost:9092',
        '--kafka-home',
        '.',
      ]);
      expect([exitCode, stderr]).toEqual([1, expect.stringContaining("stops brokers with Kafka's scripts")]);
    });

    test('an export brings the folder to another computer', () => {
      sandbox = new Sandbox();
      for (const command of ['lab start 45', 'lab goto 4', 'export lab.bin']) sandbox.run(`kafka-lab ${command}`);
      const elsewhere = { KAFKA_LAB_HOME: join(sandbox.folder, 'other') };
      sandbox.run('kafka-lab import lab.bin', elsewhere);
      const { folder } = JSON.parse(sandbox.run('kafka-lab lab status --format json', elsewhere).stdout).data;
      expect(readFileSync(join(folder, 'broker-1.properties'), 'utf8')).toContain('auto.create.topics.enable=false');
      expect(readFileSync(join(folder, 'logs', 'broker-1', 'server.log'), 'utf8')).toContain('shut down completed');
    });
  });
});
