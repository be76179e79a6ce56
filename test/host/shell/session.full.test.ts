import { mkdirSync, readFileSync } from 'node:fs';
import { join, win32 } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { toText } from '../../../src/base/bytes';
import { exitedWith } from '../../../src/base/text/commandResult';
import { answerCall } from '../../../src/entry/commands';
import { currentHost, useHost } from '../../../src/host/host';
import { ShellEndedError, type StubCall } from '../../../src/host/interfaces/shell';
import { portableShell } from '../../../src/host/portableShell';
import { currentCommand, innerInvocation, runWithInvocation } from '../../../src/host/process/commandState';
import { hostPath, rootedPath, searchFolders, shellPath } from '../../../src/host/shell/shellPaths';
import type { Streams } from '../../../src/host/terminal/streams';
import { newFolder, TestSession } from './testSession';

const host = currentHost();
afterEach(() => useHost(host));

const until = (check: () => void) => vi.waitFor(check, { timeout: 60_000, interval: 5 });

/** Tools for the tests. The consumer prints what a test puts into `records`, until a signal comes. */
function fakeTools(records: string[] = []) {
  const run = async ({ name, argv }: StubCall, streams: Streams) => {
    const { output } = streams;
    if (name === 'show') {
      await streams.waitForInput?.('readInput');
      const { FROM } = currentCommand().environment;
      output.write(1, `${argv} ${FROM} ${streams.isTerminal(1)} ${toText(streams.readInput())}`);
      return exitedWith([name], 0);
    }
    for (;;) {
      for (const record of records.splice(0)) output.write(1, `${record}\n`);
      output.flush();
      const exitCode = await currentCommand().sleep(60_000, () => records.length > 0);
      if (exitCode === undefined) continue;
      output.write(2, 'closed\n');
      return exitedWith([name], exitCode);
    }
  };
  return { names: ['show', 'fake-consumer'], run };
}

test('keeps its state from line to line', async () => {
  const shell = new TestSession();
  for (const line of ['mkdir d; cd d', 'a=(1 2)', 'f() { echo "f $1"; }', "alias g='f x; echo'", 'set -o pipefail']) {
    await shell.run(line);
  }
  await shell.run('false | true');
  expect(await shell.run('echo $? $((a[1])); basename "$PWD"; g y')).toEqual({
    output: '1 2\nd\nf x\ny\n',
    exitCode: 0,
  });
  expect(await shell.run('exit 3')).toEqual({ output: '', exitCode: 3 });
  expect(shell.session.hasExited).toBe(true);
});

test.each([
  ['FROM=inside bin/show.sh a \\\n "b c"', 'a,b c inside true '],
  ["printf '값\\n' | ./show.bat $HOME_NONE", ' undefined true 값\n'],
  ['show > f <<END\nline\nEND', ''],
  ["echo a > f && show 'x' < f | cat", 'x undefined false a\n'],
])('gives a tool the words, variables and input of %j', async (line, output) => {
  const shell = new TestSession({ tools: fakeTools() });
  shell.isTerminal = true;
  expect(await shell.run(line)).toEqual({ output, exitCode: 0 });
});

test('a tool that reads everything waits for a slow writer', async () => {
  const { output } = await new TestSession({ tools: fakeTools() }).run('{ echo a; sleep 0.01; echo b; } | show');
  expect(output).toBe(' undefined false a\nb\n');
});

test.each([
  ['grep x', 'x1\n', 'x1\nx3\n'],
  ['grep -n x | cut -d: -f1', '1\n', '1\n3\n'],
  ["sed -n '/x/s/x/z/p'", 'z1\n', 'z1\nz3\n'],
  ["awk '/x/ {print NR, $0}'", '1 x1\n', '1 x1\n3 x3\n'],
  ['while read r; do echo "<$r>"; done', '<x1>\n<y2>\n', '<x1>\n<y2>\n<x3>\n'],
])('a consumer prints through %s as records arrive, until Ctrl-C', async (filter, first, second) => {
  const records = ['x1', 'y2'];
  const shell = new TestSession({ tools: fakeTools(records) });
  const running = shell.run(`fake-consumer | ${filter}; echo not reached`);
  await until(() => expect(shell.output).toBe(first));
  records.push('x3');
  await until(() => expect(shell.output).toBe(second));
  shell.interrupt();
  expect(await running).toEqual({ output: `${second}closed\n`, exitCode: 130 });
});

test.each(['head -1', 'grep x | head -1', 'grep -m1 x'])('a consumer ends when %s is done', async (filter) => {
  const { output } = await new TestSession({ tools: fakeTools(['x1', 'x2']) }).run(`fake-consumer | ${filter}`);
  expect(output).toBe('x1\nclosed\n');
});

test.each(['while :; do :; done', 'for ((;;)); do x=$(echo); done', 'yes > /dev/null', 'sleep 1h', 'cat', 'read x'])(
  'Ctrl-C ends %s',
  async (command) => {
    const shell = new TestSession();
    shell.isTerminal = true;
    const running = shell.run(`echo started; ${command}; echo not reached`);
    await until(() => expect(shell.output).toBe('started\n'));
    shell.interrupt();
    expect(await running).toEqual({ output: 'started\n', exitCode: 130 });
    expect((await shell.run('echo $?')).output).toBe('130\n');
  },
);

test("an error in a tool's wake-up condition goes to that tool, and the line continues", async () => {
  const run = async (_, { output }) => {
    const failingCheck = () => {
      throw new Error('replaced');
    };
    await currentCommand()
      .sleep(60_000, failingCheck)
      .catch(({ message }) => output.write(2, `the tool reports: ${message}\n`));
    return exitedWith(['waiter'], 1);
  };
  const shell = new TestSession({ tools: { names: ['waiter'], run } });
  expect(await shell.run('waiter; echo $?')).toEqual({ output: 'the tool reports: replaced\n1\n', exitCode: 0 });
});

test('a script cleans up after Ctrl-C', async () => {
  const shell = new TestSession();
  const running = shell.run(`bash -c 'trap "echo cleaned" EXIT; echo started; sleep 1h'`);
  await until(() => expect(shell.output).toBe('started\n'));
  shell.interrupt();
  expect(await running).toEqual({ output: 'started\ncleaned\n', exitCode: 130 });
});

test('a job runs between two lines, until kill', async () => {
  const records: string[] = [];
  const folder = newFolder();
  const startProcess = (action: () => Promise<void>) =>
    void runWithInvocation({ ...currentCommand(), sleep: new TestSession().sleep }, action);
  const shell = new TestSession({ folder, tools: fakeTools(records), startProcess });
  expect((await shell.run('fake-consumer > f &')).output).toMatch(/^\[1\] \d+\n$/);
  records.push('late');
  await until(() => expect(readFileSync(join(folder, 'f'), 'utf8')).toBe('late\n'));
  expect((await shell.run('jobs')).output).toMatch(/^\[1\] +Running +fake-consumer > f &\n$/);
  expect(await shell.run('kill %1; wait %1')).toEqual({ output: 'closed\n', exitCode: 143 });
});

test.each([
  ['curl x', 'bash: curl: command not found\n', 127],
  ['python3; js-exec; gzip', expect.stringMatching(/^(?:bash: \S+: command not found\n){3}$/), 127],
  ['for i in 1; do', 'bash: syntax error: unexpected end of file\n', 2],
  ['echo a; fi', "bash: syntax error near unexpected token `fi'\n", 2],
  ['f() { f; }; f', 'bash: f: maximum function nesting level exceeded (500)\n', 1],
  ['echo $(cat <> f); echo b', 'bash: <>: not supported by this shell\n', 2],
  ['kill 1', 'bash: kill: (1) - No such process\n', 1],
])('refuses %s', async (line, output, exitCode) => {
  expect(await new TestSession().run(line)).toEqual({ output, exitCode });
});

test('maps the paths of Windows', () => {
  const system = { ...host, paths: win32, user: { ...host.user, tempFolder: 'C:\\Temp' } };
  for (const folder of ['C:\\Users\\김 철수', 'D:\\', '\\\\server\\share\\a']) {
    expect(rootedPath(system, folder)).toMatch(/^\/[^/\\][^\\]*$/);
    for (const form of [rootedPath, shellPath])
      expect(hostPath({ system, folder: 'E:\\x' }, form(system, folder))).toBe(folder);
  }
  const paths = ['../b/c', 'b\\c', '/tmp/f'].map((path) => hostPath({ system, folder: 'C:\\a' }, path));
  expect(paths).toEqual(['C:\\b\\c', 'C:\\a\\b\\c', 'C:\\Temp\\f']);
  expect(searchFolders(system, '.:C:/a;D:\\b')).toEqual(['.', 'C:/a', 'D:\\b']);
});

describe('as the shell of the host', () => {
  const kafkaLab = async (folder: string, argv: string[], input = '') => {
    useHost({ ...host, shell: portableShell() });
    const call = { folder, home: '', name: 'kafka-lab', argv, input: Buffer.from(input) };
    const { texts, exitCode } = await answerCall(call);
    return { output: texts.map(({ text }) => text).join(''), exitCode };
  };

  test('passes a lab', async () => {
    const lab = join(host.packageFolder, 'fixtures/labs/03-partitions-and-keys.md');
    expect(await kafkaLab(newFolder(), ['lab', 'lint', lab])).toEqual({ output: `ok ${lab}\n`, exitCode: 0 });
  });

  test('runs a script for kafka-lab shell', async () => {
    const script = `kafka-lab init --seed 1 > /dev/null
      S='--bootstrap-server localhost:9092 --topic t'
      kafka-topics.sh $S --create
      for i in 1 2; do echo "값 $i"; done | kafka-console-producer $S
      kafka-console-consumer $S --from-beginning --max-messages 2 2>&- | sort -r
      exit 3`;
    const output = 'Created topic t.\n값 2\n값 1\n';
    expect(await kafkaLab(newFolder(), ['shell'], script)).toEqual({ output, exitCode: 3 });
  });

  test('gives the prompt the folder and the variables of its lines', async () => {
    const folder = newFolder();
    mkdirSync(join(folder, 'd'));
    const tools = { ...fakeTools(), folder, needsOwnProcess: () => false, streams: new TestSession().streams() };
    await runWithInvocation(innerInvocation({ folder, environment: {}, ownsProcess: false }), () =>
      portableShell().withPromptShell(tools, async (shell) => {
        await shell.run('export A=$? && cd d', 7);
        expect(currentCommand()).toMatchObject({ folder: join(folder, 'd'), environment: { A: '7' } });
      }),
    );
  });

  test.each(['exit', 'x=$(coproc cat)', 'while :; do :; done'])('ends the shell of a lab after %s', async (command) => {
    const shell = portableShell().startForLab(newFolder(), new Map(), answerCall, '', 50);
    await expect(shell.run(command)).rejects.toThrow(ShellEndedError);
    await expect(shell.run('true')).rejects.toThrow(/already ended/);
  });
});
