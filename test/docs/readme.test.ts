import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { projectFolder, Sandbox } from '../process/sandbox';
import { testConsoleBlocks } from './consoleBlocks';
import { linesOf } from './pageExamples';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const read = (name) => readFileSync(join(projectFolder, name), 'utf8');
const { scripts } = JSON.parse(read('package.json'));

test.each(['README.md', 'README.ko.md'])('the first 30 lines of %s start the project and show a failover', (page) => {
  const firstScreen = read(page).split('\n').slice(0, 30);
  expect(firstScreen.join('\n')).toMatch(/site\.png.*Node 20.*broker stop 1.*--describe.*Leader: 2/s);
  expect(firstScreen.join('\n')).not.toMatch(/elr|kraft/i);
  const tour = page === 'README.md' ? 'npm start' : 'npm start -- --lang ko';
  expect(firstScreen).toEqual(expect.arrayContaining([`    npm ci && ${tour}`, '    npm ci && npm test']));
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(['start', 'test']));
});

test('the README has the story and lab 1 before tolerance', () => {
  const text = read('README.md');
  expect(text).toMatch(/is the tour.*Leader: none.*1 lost.*none of these lost.*lab start 1.*kafka-lab tolerance/s);
});

testConsoleBlocks(sandbox, ['README.md']);

test('the Korean README has the same commands and output', () => {
  expect(linesOf('README.ko.md').map((line) => line.replace(/(?: --)? --lang ko/, ''))).toEqual(linesOf('README.md'));
  const fencedBlocks = (readme) => read(readme).match(/```console[^`]*```/g);
  // Only the last example is in Korean. readme.full.test.ts runs it.
  const blocks = fencedBlocks('README.ko.md');
  expect(blocks.slice(0, -1)).toEqual(fencedBlocks('README.md').slice(0, -1));
});

test('nothing recommends npx for kafka-lab, which would rebuild a checkout or ask the registry for it', () => {
  const places = ['README.md', 'README.ko.md', 'docs', 'src', 'fixtures/labs', 'fixtures/explain'];
  const { stdout, status } = spawnSync('grep', ['-rn', 'npx kafka-', ...places], {
    cwd: projectFolder,
    encoding: 'utf8',
  });
  expect({ stdout, status }).toEqual({ stdout: '', status: 1 });
});
