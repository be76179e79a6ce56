import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';

test.skipIf(!hasScript)('a terminal and the prompt get the report, and a file and a script do not', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const type = (line, keys = []) => sandbox.onTerminal(line, keys, { LC_ALL: 'C', NO_COLOR: '1' });
  expect(await type('kafka-lab init --seed 7 --quiet')).toBe('');
  expect(await type('kafka-lab broker stop 1')).toContain('Broker 1 has stopped.');
  expect(await type('kafka-lab broker start 1 > out.txt; cat out.txt')).toBe('');
  // The second command is a process of its own.
  writeFileSync(join(sandbox.folder, 'lab.sh'), 'kafka-lab broker stop 2\nenv kafka-lab broker start 2\necho done\n');
  expect(await type('kafka-lab shell lab.sh')).toBe('done\n');
  const atPrompt = await type('kafka-lab shell', [['$ ', 'kafka-lab broker kill 3\rexit\r']]);
  expect(atPrompt).toContain('Broker 3 has crashed.');
});
