import { expect, test } from 'vitest';
import { terminalFolder } from '../../../advice/explain/terminalFolder';

/** In this drill, broker 1 cannot return to its ISRs. */
async function resultAfter(...lines: string[]) {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab drill start 1 --seed 1');
  let errors = '';
  for (const line of lines) errors += (await run(`kafka-lab broker ${line}`)).err;
  return { errors, result: JSON.parse((await run('kafka-lab drill finish --give-up --format json')).out).data };
}

test('restart and start --all get the result of the commands that they stand for', async () => {
  const setting = '--broker-config num.io.threads=4';
  const short = await resultAfter('stop 3', 'start --all', `restart 2 1 3 ${setting}`);
  const long = await resultAfter('stop 3', 'start 3', 'stop 2', `start 2 ${setting}`, 'stop 1', `start 1 ${setting}`);
  expect(short.result).toEqual(long.result);
  expect(JSON.stringify(short.result)).toContain('num.io.threads=4');
  expect(short.errors).toContain('broker 1 has not returned to the ISR of invoices-0. Not restarted: 3');
});
