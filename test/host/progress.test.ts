import { expect, test } from 'vitest';
import { english } from '../../src/base/text/phrase';
import { countWork } from '../../src/host/process/workCount';
import { Output } from '../../src/host/terminal/output';
import { Progress } from '../../src/host/terminal/progress';

const erased = '\r\x1b[K';
const line = (text) => `\r${text}\x1b[K`;

/** Runs a command, and returns all that it wrote. `work(ms)` works on a cluster for that time. */
async function written(command, screen = {}) {
  let text = '';
  let nowMs = 0;
  const output = new Output((_stream, bytes) => (text += Buffer.from(bytes).toString()));
  const terminal = { columns: () => 80, standardOutput: () => 'device' as const, nowMs: () => nowMs };
  const progress = new Progress(output, { ...terminal, ...screen });
  const work = (ms) => {
    nowMs += ms;
    for (let step = 0; step < 1000; step++) countWork();
  };
  const print = (printed) => {
    output.write(1, printed);
    output.flush();
  };
  await progress.during(english, async () => command({ work, print, progress }));
  return text;
}

test('a quick command shows nothing', async () => {
  expect(await written(({ work }) => work(900))).toBe('');
});

test('synchronous work shows a line, which is erased before the output', async () => {
  const text = await written(({ work, print }) => {
    work(1000);
    work(1000);
    print('done\n');
  });
  expect(text).toBe(`${line('Working (1 s)')}${line('Working (2 s)')}${erased}done\n`);
});

test('a command can say how far it is, and the line never wraps', async () => {
  const command = ({ work, progress }) => {
    progress.report({ task: 'Restarting', done: 1, total: 3 });
    work(1000);
  };
  expect(await written(command)).toBe(line('Restarting: 1 of 3 (1 s)') + erased);
  expect(await written(command, { columns: () => 10 })).toBe(line('Restarti…') + erased);
});

test('without a terminal nothing is shown', async () => {
  expect(await written(({ work }) => work(5000), { columns: () => undefined })).toBe('');
});

test('a wait does not count as work', async () => {
  const text = await written(({ work, progress }) => {
    progress.pause();
    work(60_000);
    work(500);
  });
  expect(text).toBe('');
});

test.each([
  ['device', 'a prompt>', false],
  ['device', 'a line\n', true],
  ['pipe', 'a line\n', false],
  ['file', 'half a line', true],
])('after output to a %s (%j), the line is shown: %s', async (target, printed, isShown) => {
  const command = ({ work, print }) => {
    print(printed);
    work(1000);
    work(1000);
  };
  expect((await written(command, { standardOutput: () => target })).includes('Working')).toBe(isShown);
});

test('even work says how long the rest takes', async () => {
  const text = await written(({ work, progress }) => {
    progress.report({ task: ['Records sent'], done: 100, total: 400, isEven: true });
    work(2000);
  });
  expect(text).toContain(line('Records sent: 100 of 400 (about 6 s left)'));
});
