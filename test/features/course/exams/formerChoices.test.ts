import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { projectFolder } from '../../../process/sandbox';
import { namesIn } from '../../../projectFiles';
import { User } from '../share/user';

const read = (path: string) => readFileSync(join(projectFolder, 'fixtures', path), 'utf8');

test('each reworded choice leads to a choice of a built-in lab', () => {
  const labs = namesIn(join(projectFolder, 'fixtures/labs')).map((name) => read(`labs/${name}`));
  const texts = Object.values(parse(read('exams/labs/formerChoices.yaml')));
  expect(texts.filter((text) => !labs.some((lab) => lab.includes(`] ${text}\n`)))).toEqual([]);
});

test('a hand-in with the released text of a choice keeps its points', async () => {
  const user = new User();
  user.write('quiz.yaml', 'id: quiz\ntitle: Quiz\nseed: 7\ntasks: [{lab: 1, step: 3}, {lab: 12, step: 1}]\n');
  const tasks = [
    { task: 1, answer: 'Broker 1 leads it: it has the lowest broker id.' },
    { task: 2, answer: 'It was the first to write `/controller`.' },
  ];
  await user.ok('kafka-lab exam start quiz.yaml', 'kafka-lab exam hand-in --name kim --out kim.json');
  const handIn = JSON.parse(readFileSync(join(user.folder, 'kim.json'), 'utf8'));
  user.write('kim.json', JSON.stringify({ ...handIn, data: { ...handIn.data, tasks } }));
  const { data } = JSON.parse(await user.ok('kafka-lab lab report . --exam quiz.yaml --format json'));
  expect(data).toMatchObject([{ score: 50, questions: [{ result: 'wrong' }, { result: 'right' }] }]);
});
