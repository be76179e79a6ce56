import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TypedShell } from './labs/verdict/prompt';

test.each([
  ['a-topic/progress.json', 'lab start 1', ['lab status', 'lab hand-in 1'], 'lab start 1 --again'],
  ['current-drill/exam.json', 'exam start example', ['exam'], 'exam start example --again'],
  ['current-drill/running.json', 'drill start 1 --seed 1', ['drill'], 'drill quit'],
])('a damaged %s is named and kept', async (name, start, readers, replace) => {
  const shell = await TypedShell.open();
  await shell.type(`kafka-lab ${start}`);
  const path = join(shell.home, 'labs', name);
  appendFileSync(path, 'stray');
  for (const words of readers) expect(await shell.type(`kafka-lab ${words}`)).toMatch(/\.json\s+is\s+damaged/);
  expect(await shell.type(`kafka-lab ${replace}`)).toContain('.json.damaged');
  expect(readFileSync(`${path}.damaged`, 'utf8')).toMatch(/}\s*stray$/);
});
