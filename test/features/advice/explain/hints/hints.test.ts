import { expect, it } from 'vitest';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { projectFolder } from '../../../../process/sandbox';
import { terminalFolder } from '../terminalFolder';

// The hints themselves are in terminal/hints.txt.

it('gives no hint to a pipe', async () => {
  const { run, succeed } = terminalFolder();
  const line = 'kafka-topics --bootstrap-server kafka:9092 --list';
  await succeed('kafka-lab init --seed 1');
  expect((await run(line, { language: 'ko' })).hints).toEqual([expect.stringContaining('주소가 없습니다')]);
  expect((await run(line, { isTerminal: false })).hints).toEqual([]);
});

it.each([
  'kafka-server-start -daemon config/server.properties',
  'zookeeper-server-start -daemon config/zookeeper.properties',
  'kafka-storage info -c ./etc/kafka/kraft/server.properties',
  'kafka-storage info -c config/kraft/server.properties',
])('the command in the hint creates the file of %s', async (line) => {
  const { run, succeed } = terminalFolder();
  await succeed(/kafka-lab init .*/.exec((await run(line)).hints[0]!)![0]);
  expect((await run(line)).err).not.toMatch(/no cluster|kafka-home/);
});

it('random-uuid needs no cluster', async () => {
  const { out, err } = await terminalFolder().succeed('kafka-storage random-uuid');
  expect(out + err).toMatch(/^[\w-]{22}\n$/);
});

it('has each hint in Korean, with the same facts', () => {
  const factsIn = (hints: readonly string[] = []) => hints.map((hint) => new Set(hint.match(/\{\w+\}/g)));
  for (const entry of [...readTable(projectFolder, 'errors'), ...readTable(projectFolder, 'logs')])
    expect(factsIn(entry.ko?.hints), entry.title).toEqual(factsIn(entry.hints));
});

it('a long note breaks between words, and its command gets a line of its own', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-lab broker kill 3');
  const lines = (await run('kafka-topics --bootstrap-server localhost:9092 --list', { shownColumns: 50 })).err
    .trimEnd()
    .split('\n');
  expect(lines.filter((line) => line.length > 50)).toEqual([]);
  expect(lines.at(-1)).toMatch(/^ {4}kafka-lab clock advance \d+s$/);
});
