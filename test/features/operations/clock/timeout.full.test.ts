import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { realTimeNote } from '../../../../src/base/text/realTimeNote';
import { everyNth } from '../../../long';
import { hasScript } from '../../../machine';
import {
  inBash,
  inRunbook,
  newCluster,
  newSandbox,
  outputInBothShells,
  outputInFourWays,
  withoutBash,
} from './fourWays';

const server = '--bootstrap-server localhost:9094';
const start = `B='${server}'; at() { echo "$? at $(date +%T)"; }\n`;
const note = `${realTimeNote('en')}\n`;
const scripts = readFileSync(join(import.meta.dirname, 'timeoutScripts.txt'), 'utf8')
  .trimEnd()
  .split('\n\n')
  .map((script) => [script.slice('# '.length, script.indexOf('\n')), start + script]);
const inAllWays = everyNth(7, scripts).map(([title]) => title);

test.each(scripts)('timeout: %s', async (title, script) => {
  const stdout = await (inAllWays.includes(title) ? outputInFourWays : outputInBothShells)(script);
  expect(stdout).toMatchSnapshot();
  if (!inAllWays.includes(title) && !title.includes('input')) return;
  // That shell waits for input in real time.
  expect(withoutBash(script)).toMatchObject({ stdout, stderr: title.includes('input') ? note : '' });
});

test.each([
  ['timeout 0.3 /bin/sleep 900', '124', note],
  ['timeout 0.3 timeout 900 /bin/sleep 900', '124', note],
  [`timeout -k 0.3 1 bash -c 'trap "" TERM; /bin/sleep 900'`, '137', note + note],
  ['timeout 60 timeout 900 /bin/sleep 0.5', '0', ''],
  ['timeout 1 missing 2>/dev/null', '127', ''],
  ['sleep 1000 & timeout 60 /bin/sleep 0.5 && kill $!', '0', ''],
  [`timeout 0.2 kafka-topics ${server} --list`, 'pay\n0', ''],
  ["echo a | timeout 60 bash -c 'cat; cat <&3' 3< <(echo b)", 'a\nb\n0', ''],
  ['kafka-lab clock manual; f() { sleep 900; }; export -f f; timeout 0.3 bash -c f', '124', ''],
])('in a real bash, only other programs use up real time: %s', async (line, printed, stderr) => {
  expect(inBash(await newCluster(), `${line}; echo $?`)).toMatchObject({ stdout: `${printed}\n`, stderr });
});

test('a lab with --shell has the limit too', () => {
  const script = `${start}kafka-lab fault pause 3; timeout 5 kafka-topics $B --list; at`;
  expect(inRunbook(script, { options: '--shell' })).toBe('124 at 00:00:05\n');
});

test('a sleep that ends beside endless work prints a note', async () => {
  // The file exists from the start: each look for a missing one opens the cluster, too slowly for the script's limit.
  const script = 'touch woken; (sleep 5; echo >woken) & until [ -s woken ]; do :; done; date +%T';
  const expected = { stdout: '00:00:05\n', stderr: note };
  expect(await (await newCluster()).shell(script)).toMatchObject(expected);
  expect(inBash(await newCluster(), script, newSandbox().folder)).toMatchObject(expected);
});

test.runIf(hasScript)('with a live clock, a consumer on a terminal waits for the other window', async () => {
  const sandbox = newSandbox();
  for (const command of ['kafka-lab init --clock live', `kafka-topics ${server} --create --topic t`])
    sandbox.run(command);
  const consume = `kafka-console-consumer ${server} --topic t --group g --from-beginning --max-messages 1 --timeout-ms`;
  const aheadMs = () => JSON.parse(sandbox.run('kafka-lab clock show --format json').stdout).data.nowMs - Date.now();
  const screen = sandbox.onTerminal(`${consume} 600000`, []);
  await expect.poll(() => sandbox.run(`kafka-consumer-groups ${server} --list --state`).stdout).toContain('Stable');
  sandbox.run('kafka-lab produce t hello');
  expect(await screen).toContain('hello\nProcessed a total of 1 messages');
  expect(await sandbox.onTerminal(`${consume} 1500`, [])).toContain('TimeoutException');
  expect(aheadMs()).toBeLessThan(10_000);
  expect(sandbox.run('kafka-lab share').exitCode).toBe(0);

  expect(await sandbox.onTerminal(`${consume} 1500 | cat`, [])).toContain('TimeoutException');
  expect(aheadMs()).toBeLessThan(10_000);
  sandbox.run('kafka-lab fault pause 3');
  expect(await sandbox.onTerminal(`kafka-topics ${server} --list`, [])).toContain("moved the cluster's clock ahead");
});
