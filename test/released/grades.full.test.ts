import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { User } from '../features/course/share/user';

const lines = readFileSync(join(import.meta.dirname, 'grades.jsonl'), 'utf8')
  .trim()
  .split('\n');

test.each(lines.map((line) => JSON.parse(line)))('$about keeps its grade', async ({ handIn, released, final }) => {
  const user = new User();
  user.write('kim.json', JSON.stringify(handIn));
  const { score } = JSON.parse(await user.ok('kafka-lab lab report kim.json --format json')).data[0].drills[0];
  expect(score).toMatchObject(final);
  expect(score.total).toBeGreaterThanOrEqual(released.total);
});
