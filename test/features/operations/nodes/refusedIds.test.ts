import { expect, it } from 'vitest';
import { terminalFolder } from '../../advice/explain/terminalFolder';

async function withStoppedBroker() {
  const terminal = terminalFolder();
  await terminal.succeed('kafka-lab init --seed 1');
  await terminal.succeed('kafka-lab broker stop 3');
  return terminal;
}

it('offers a command without the refused ids, which then works', async () => {
  const { run, succeed } = await withStoppedBroker();
  for (const [typed, offered] of [
    ['broker start 1 2 3', 'broker start 3'],
    ['broker stop 3 9 --no-wait 3', 'broker stop 3 --no-wait'],
    ['fault pause 1 3 2', 'fault pause 1 2'],
    ['fault resume 1 2 3', 'fault resume 1 2'],
    ['fault slow-follower 9 2', 'fault slow-follower 2'],
    ['broker kill 9 1 --after 9s', 'broker kill 1 --after 9s'],
  ]) {
    const { hints } = await run(`kafka-lab ${typed}`);
    expect(hints).toEqual([expect.stringMatching(`nothing was done.*: kafka-lab ${offered}$`)]);
    await succeed(`kafka-lab ${offered}`);
  }
});

it('offers nothing if all ids are refused, and has no hint for one id, a link or a pipe', async () => {
  const { run } = await withStoppedBroker();
  expect((await run('kafka-lab broker start 1 2')).hints).toEqual([expect.stringMatching(/any of the ids$/)]);
  for (const typed of ['broker start 1', 'fault cut 1 9 --after 1s', 'metrics 1 9'])
    expect((await run(`kafka-lab ${typed}`)).hints).toEqual([]);
  const { err } = await run('kafka-lab broker start 1 2 3', { isTerminal: false });
  expect(err.trim()).toBe('broker 1 is already running');
});
