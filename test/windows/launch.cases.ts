import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Computer, packageFolder } from './computer';
import { test } from './harness';
import { settings } from './settings';

const server = '--bootstrap-server localhost:9092';

/** Runs lines as a batch file, and returns their output. */
async function batch(computer: Computer, lines: readonly string[]): Promise<string> {
  computer.write('lines.bat', ['@echo off', ...lines, ''].join('\r\n'));
  const { stdout, stderr } = await computer.cmd('lines.bat');
  assert.equal(stderr, '');
  return stdout.replaceAll('\r\n', '\n');
}

test("npm's shims pass commas, = and quotes, and return the exit code", async (computer) => {
  await computer.output('kafka-lab init --seed 1 --clock script');
  await computer.output(`kafka-topics ${server} --create --topic orders`);
  const configs = 'retention.ms=5,cleanup.policy=[compact,delete]';
  const alter = `kafka-configs ${server} --topic orders --alter --add-config ${configs}`;
  assert.equal((await computer.cmd(alter)).stdout, 'Completed updating config for topic orders.\n');
  assert.match(
    await computer.output(`kafka-topics ${server} --describe`),
    /cleanup.policy=compact,delete,.*retention.ms=5/,
  );
  const { stderr, exitCode } = await computer.cmd(String.raw`kafka-lab "{\"a\": [1, 2]}"`);
  assert.ok(stderr.includes('{"a": [1, 2]}'), stderr);
  assert.equal(exitCode, 2);
});

test('after env, cmd finds the names with .bat and .sh', async (computer) => {
  await computer.output('kafka-lab init --seed 1 --clock script');
  const line = (await computer.cmd('kafka-lab env')).stdout.trim();
  assert.match(line, /^set "PATH=%USERPROFILE%\\[ -~]*;%PATH%"$/);
  const output = await batch(computer, [
    line,
    `call kafka-topics.bat ${server} --create --topic orders --replica-assignment 1:2,2:3 --config retention.ms=5`,
    `call kafka-topics.sh ${server} --list`,
    `call kafka-topics.bat ${server} --describe --topic missing >nul 2>nul`,
    'echo %errorlevel%',
  ]);
  assert.equal(output, 'Created topic orders.\norders\n1\n');
});

test("env --bin makes Kafka's folder bin\\windows", async (computer) => {
  await computer.output('kafka-lab init --seed 1 --clock script');
  assert.match(await computer.output('kafka-lab env --bin bin'), /Try: bin\\windows\\kafka-topics.bat\n/);
  const created = await computer.cmd(String.raw`bin\windows\kafka-topics.bat ${server} --create --topic orders`);
  assert.deepEqual(created, { stdout: 'Created topic orders.\n', stderr: '', exitCode: 0 });
  const producer = String.raw`.\bin\windows\kafka-console-producer.bat ${server} --topic orders`;
  await computer.cmd(`${producer} --property parse.key=true --property "key.separator= "`, { input: 'a 주문\n' });
  const consumer = `kafka-console-consumer ${server} --topic orders --from-beginning --max-messages 1`;
  assert.equal(await computer.output(consumer), '주문\n');
});

test('env prints only ASCII for PowerShell, and names folders that have its scripts', async (computer) => {
  const environment = { PROMPT: '$P$G', PSModulePath: join(computer.home, 'Documents/WindowsPowerShell/Modules') };
  const lines = (await computer.output('kafka-lab env', { environment })).split('\n');
  assert.match(lines.filter((line) => !line.startsWith('#')).join(''), /^\$env:PATH = [ -~]+$/);
  for (const script of ['cmd/kafka-topics.bat', 'powershell/kafka-topics.bat.ps1'])
    assert.ok(existsSync(join(packageFolder, 'dist', 'path', script)), script);
  await computer.output('kafka-lab init --seed 1 --clock script');
  const create = ['kafka-topics', ...server.split(' '), '--create', '--topic', 'a', '--replica-assignment', '1 2'];
  assert.equal(await computer.output(create, { environment }), 'Created topic a.\n');
});

test('the code cache is created and then renewed', async (computer) => {
  const path = join(packageFolder, 'dist', 'cache', 'kafka-lab-completion');
  await computer.output('kafka-lab completion powershell');
  const onlySource = readFileSync(path).length;
  await computer.output('kafka-lab completion powershell');
  assert.ok(readFileSync(path).length > onlySource);
});

test('a missing addon gives a repair command that cmd can run', async (computer) => {
  for (const path of ['bin/kafka-lab.cjs', 'dist/modules.js', 'dist/repair.cjs'])
    computer.write(join('copy', path), readFileSync(join(packageFolder, path)));
  const { stderr } = await computer.startProgram(process.execPath, [computer.path('copy/bin/kafka-lab.cjs')]).answer;
  assert.ok(stderr.endsWith(`Repair it: node "${computer.path('copy/dist/repair.cjs')}"\n`), stderr);
});

test('createCluster runs commands, restores a snapshot and leaves no files', async (computer) => {
  const commands = [
    'kafka-lab snapshot save empty',
    `kafka-topics.bat ${server} --create --topic orders`,
    'kafka-lab snapshot restore empty',
    `kafka-topics ${server} --create --topic payments`,
    `kafka-topics ${server} --list`,
  ];
  computer.write(
    'test.cjs',
    `require(${JSON.stringify(packageFolder)}).createCluster({ throwOnFailure: false }).then(async (cluster) => {
      const results = await Promise.all(${JSON.stringify(commands)}.map((command) => cluster.run(command)));
      await cluster.close();
      console.log(results.map(({ exitCode }) => exitCode).join(), results.at(-1).stdout.trim());
    });`,
  );
  const answer = await computer.startProgram(process.execPath, ['test.cjs']).answer;
  assert.deepEqual(answer, { stdout: '0,0,0,0,0 payments\n', stderr: '', exitCode: 0 });
  assert.deepEqual(readdirSync(computer.environment.TEMP!), []);
});

test('a script has the same clock and files in cluster.shell, a runbook and kafka-lab shell', async (computer) => {
  const init = 'kafka-lab init --seed 7 --quiet --force --clock script';
  const script = 'f=$(mktemp -d)/a; sleep 1h; kafka-lab export "$f" >/dev/null; [ -s "$f" ] && date +%R';
  const expected = { stdout: '01:00\n', stderr: '', exitCode: 0 };
  computer.write(
    'test.cjs',
    `require(${JSON.stringify(packageFolder)}).createCluster({ throwOnFailure: false }).then(async (cluster) => {
      const { stdout, stderr } = await cluster.shell(${JSON.stringify(`${init}; ${script}`)});
      await cluster.close();
      process.stdout.write(stdout + stderr);
    });`,
  );
  assert.deepEqual(await computer.startProgram(process.execPath, ['test.cjs']).answer, expected);
  computer.write('job.sh', `${init}; ${script}`);
  assert.deepEqual(await computer.run('kafka-lab shell job.sh'), expected);
  computer.write('r.md', `\`\`\`console\n$ ${init}; ${script}; pwd\n01:00\n/lab\n\`\`\`\n`);
  assert.match(await computer.output('kafka-lab lab run r.md --yes'), /^ok /);
});

test(
  'PowerShell passes lists and JSON, and completes a topic',
  async (computer) => {
    await computer.output('kafka-lab init --seed 1 --clock script');
    const orders = `${server} --topic orders`;
    const first = '--from-beginning --max-messages 1';
    const script = `kafka-topics ${server} --create --topic orders --replica-assignment 1:2,2:3
      kafka-lab env | Invoke-Expression
      kafka-lab completion powershell | Out-String | Invoke-Expression
      '{"a": 1}=주문' | kafka-console-producer.bat ${orders} --property parse.key=true --property 'key.separator=}='
      kafka-console-consumer ${orders} ${first} --property print.key=true --property 'key.separator=", "'
      (TabExpansion2 'kafka-topics --topic or' 23).CompletionMatches.CompletionText`;
    computer.write('test.ps1', `\ufeff${script}`);
    const { stdout } = await computer.cmd('powershell -NoProfile -ExecutionPolicy RemoteSigned -File test.ps1');
    assert.equal(stdout.replaceAll('\r\n', '\n'), 'Created topic orders.\n{"a": 1", "주문\norders\n');
  },
  { skipBecause: settings.isWine ? 'PowerShell needs a console under wine' : undefined },
);
