import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';

test.skipIf(!hasScript)(
  'a terminal gets the report, also behind a pipe and from a script, and a file gets it on request',
  async () => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const type = (line, keys = []) => sandbox.onTerminal(line, keys, { LC_ALL: 'C', NO_COLOR: '1' });
    expect(await type('kafka-lab init --clock manual --quiet')).toBe('');
    expect(await type('kafka-lab broker stop 1')).toContain('Broker 1 has stopped.');
    expect(await type('kafka-lab broker start 1 > out.txt')).toContain('Broker 1 is running again.');
    expect(await type('cat out.txt')).toBe('');
    // The second command is a process of its own.
    writeFileSync(join(sandbox.folder, 'lab.sh'), 'kafka-lab broker stop 2\nenv kafka-lab broker start 2\necho done\n');
    const story = /^Broker 2 has stopped.*^Broker 2 is running again.*^done$/ms;
    expect(await type('kafka-lab shell lab.sh')).toMatch(story);
    expect(await type('kafka-lab shell lab.sh 2>&1 | cat')).toBe('done\n');
    expect(await type('KAFKA_LAB_REPORT=always kafka-lab shell lab.sh 2>&1 | cat')).toMatch(story);
    const atPrompt = await type('kafka-lab shell', [['$ ', 'kafka-lab broker kill 3\rexit\r']]);
    expect(atPrompt).toContain('Broker 3 has crashed.');
  },
);

test.skipIf(!hasScript)('chalk decides whether a terminal gets colours', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const colourCount = async (variables) => {
    const commands = 'kafka-lab broker kill 1 2>&1 > /dev/null && kafka-lab status';
    const environment = `unset CI NO_COLOR FORCE_COLOR COLORTERM; export ${variables}`;
    sandbox.run('kafka-lab init --seed 7 --force');
    return (
      sandbox.shell(`script -qec '${environment}; ${commands}' /dev/null < /dev/null`).stdout.split('\u001b[').length -
      1
    );
  };
  expect(await colourCount('TERM=xterm')).toBeGreaterThan(0);
  for (const variables of ['TERM=dumb', 'TERM=xterm NO_COLOR=1', 'TERM=xterm FORCE_COLOR=0'])
    expect(await colourCount(variables), variables).toBe(0);
});
