import { afterEach, expect, test } from 'vitest';
import { hasScript } from '../../../../machine';
import { runAll, sandbox } from '../learner';

afterEach(() => sandbox.remove());

const list = 'kafka-topics --bootstrap-server localhost:9092,localhost:9093 --list --command-config fast.conf';
const show = (verb: string) => sandbox.onTerminal(`kafka-lab lab ${verb} </dev/null; echo "exit $?"`, []);

test.runIf(hasScript)('a terminal does not praise a step whose command has failed', async () => {
  runAll('kafka-lab lab start 2', 'kafka-lab lab skip', 'kafka-lab lab skip');
  expect(sandbox.run(list).exitCode).toBe(1);
  const text = await show('check');
  expect(text).toMatch(/has not worked yet.*>\s*fast\.conf.*--list.*exit 0/s);
  expect(text).not.toContain('is done');
  expect(await show('next')).toMatch(/A command of step 3 did not work.*4\. Your turn.*exit 0/s);
  runAll('kafka-lab lab goto 3');
  expect(sandbox.run(list).exitCode).toBe(1);
  runAll('echo > fast.conf', list);
  expect(await show('check')).toContain('Step 3 is done.');
});

test.runIf(hasScript)('a command that the lab expects to fail is no mistake', async () => {
  runAll('kafka-lab lab start 24', 'kafka-lab lab skip', 'kafka-lab lab answer 1');
  const shrink = 'kafka-topics --bootstrap-server localhost:9092 --alter --topic orders --partitions 2';
  expect(sandbox.run(shrink).exitCode).toBe(1);
  expect(await show('check')).toContain('Step 2 is done.');
});
