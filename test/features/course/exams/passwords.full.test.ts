import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { drillFolder, runningDrillFile } from '../../../../src/storage/locations/drillFolder';
import { Markers } from '../../../property/secretsSearch';
import { server, User } from '../share/user';

const markers = new Markers();
const alter = `kafka-configs ${server} --alter --entity-type brokers --entity-default --add-config-file b.properties`;
const settings = `# ${markers.next('comment')}\nlog.retention.ms=86400000\n`;
/** kafka-lab 1.0.0 stored everything that a command had read. */
const oldMoves = [
  { words: 'kafka-lab drill repair disk 1'.split(' ') },
  {
    words: `${alter} --command-config c.properties`.split(' '),
    files: { 'b.properties': btoa(settings), 'c.properties': btoa(`ssl.key.password=${markers.next('file')}`) },
  },
];

const read = (user: User, name: string) => readFileSync(join(user.folder, name), 'utf8');
const jsonOf = async (user: User, words: string) => JSON.parse(await user.ok(`kafka-lab ${words} --format json`)).data;
const edit = (path: string, change: (content) => object) =>
  writeFileSync(path, JSON.stringify(change(JSON.parse(readFileSync(path, 'utf8')))));

test('a hand-in has only the name of a refused command, and the message names its files and records', async () => {
  const user = new User();
  user.write('b.properties', settings);
  await user.ok('kafka-lab drill start slow-follower --seed 3', 'kafka-lab drill repair disk 1', alter);
  expect(await user.run(`kafka-topics ${server} --list --password ${markers.next('unknown option')}`)).toMatchObject({
    exitCode: 1,
  });
  expect(await user.run(`kafka-lab broker start ${markers.next('argument')}`)).toMatchObject({ exitCode: 2 });
  await user.run(`kafka-console-producer ${server} --topic mine`, { input: 'my record\n' });
  const { score, steps } = await jsonOf(user, 'drill finish --give-up');
  expect(steps[2].words).toContain('--password');
  const message = await user.ok('kafka-lab drill hand-in --out kim.json');
  expect(message).toMatch(/these files: b\.properties\. .*\nIt also contains the input/);
  expect(markers.foundIn(read(user, 'kim.json'))).toEqual([]);
  expect(JSON.parse(read(user, 'kim.json')).data.moves.slice(1)).toEqual([
    { words: alter.split(' '), files: { 'b.properties': btoa('log.retention.ms=86400000\n') } },
    { words: ['kafka-topics'], wasRefused: true },
    { words: ['kafka-lab', 'broker', 'start'], wasRefused: true },
    { words: expect.any(Array), input: btoa('my record\n') },
  ]);
  expect(await jsonOf(user, 'lab report kim.json')).toMatchObject([{ drills: [{ score }] }]);
});

test('a drill of 1.0.0 gives a clean hand-in, with the score of its old hand-in', async () => {
  const user = new User();
  const home = join(user.folder, '.kafka-lab');
  await user.ok('kafka-lab drill start slow-follower --seed 3');
  edit(runningDrillFile(home), (record) => ({ ...record, moves: oldMoves }));
  const { score } = await jsonOf(user, 'drill finish --give-up');
  expect(score).toMatchObject({ needlessSteps: 1 });
  edit(join(drillFolder(home), 'finished.json'), (finished) => ({ ...finished, moves: oldMoves }));
  await user.ok('kafka-lab drill hand-in --name kim --out kim.json');
  expect(markers.foundIn(read(user, 'kim.json'))).toEqual([]);
  expect(await jsonOf(user, 'lab report kim.json')).toMatchObject([{ drills: [{ score }] }]);
});

test('an exam of 1.0.0 gives a clean hand-in', async () => {
  const user = new User();
  user.write('exam.yaml', 'id: quiz\ntitle: Quiz\nseed: 7\ntasks:\n  - drill: slow-follower\n');
  await user.ok('kafka-lab exam start exam.yaml');
  edit(runningDrillFile(join(user.folder, '.kafka-lab')), (record) => ({ ...record, moves: oldMoves }));
  for (const step of ['exam', 'exam next --skip']) {
    const message = await user.ok(`kafka-lab ${step}`, 'kafka-lab exam hand-in --out kim.json');
    expect(message).toContain('these files: b.properties, c.properties.');
    expect(markers.foundIn(read(user, 'kim.json'))).toEqual([]);
  }
});
