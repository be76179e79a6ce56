import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { terminalFolder } from '../features/advice/explain/terminalFolder';
import { projectFolder, Sandbox } from '../process/sandbox';
import { testConsoleBlocks } from './consoleBlocks';
import { linesOf } from './pageExamples';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const read = (name) => readFileSync(join(projectFolder, name), 'utf8');
const { scripts } = JSON.parse(read('package.json'));

test.each(['README.md', 'README.ko.md'])('the first 30 lines of %s start the project and show a failover', (page) => {
  const firstScreen = read(page).split('\n').slice(0, 30);
  expect(firstScreen.join('\n')).toMatch(
    /Docker Compose.*clients\.md.*loss\.(?:ko\.)?svg.*Node.*npm start.*broker stop 1.*--describe.*Leader: 2/s,
  );
  expect(firstScreen.join('\n')).toMatch(/kafka-lab learn.*\(#(?:install|설치)\)/s);
  expect(firstScreen.join('\n')).not.toMatch(/elr|kraft/i);
  const tour = page === 'README.md' ? 'npm start' : 'npm start -- --lang ko';
  expect(firstScreen).toEqual(expect.arrayContaining([`    ${tour}`, '    npm test']));
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(['start', 'test']));
});

test.each(['README.md', 'README.ko.md'])(
  '%s has the whole story, and then the course, the tests, the installation and the limits',
  (page) => {
    expect(read(page)).toMatch(
      /Leader: 2.*Leader: none.*undo.*reset.* {4}kafka-lab learn.*kafka-lab test.*--global.*toMatchSnapshot.*macOS/s,
    );
  },
);

test.each([
  ['README.md', 'en'],
  ['README.ko.md', 'ko'],
])('the first screen of %s quotes a reason of the real report', async (page, language) => {
  const { succeed } = terminalFolder();
  await succeed('kafka-lab init --quiet');
  await succeed('kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3');
  const { err } = await succeed('kafka-lab broker stop 1', { language, variables: { KAFKA_LAB_REPORT: 'always' } });
  const [, change, reason] = /^> (.*?\.) (.*)/m.exec(read(page).split('\n').slice(0, 30).join('\n'))!;
  expect(err).toContain(change);
  expect(err).toContain(reason);
});

testConsoleBlocks(sandbox, ['README.md']);

test('the console blocks of README.ko.md show the real output in Korean', () => {
  // Under its own name, the file would count as a translation with English output.
  writeFileSync(join(sandbox.folder, 'korean.md'), read('README.ko.md'));
  const answer = sandbox.run('kafka-lab lab run korean.md --yes --shell --strict');
  expect(answer, answer.stdout).toMatchObject({ stderr: '', exitCode: 0 });
});

test('the Korean README has the same commands', () => {
  expect(linesOf('README.ko.md').map((line) => line.replace(/(?: --)? --lang ko/, ''))).toEqual(linesOf('README.md'));
});

test('nothing recommends npx for kafka-lab, which would rebuild a checkout or ask the registry for it', () => {
  const places = ['README.md', 'README.ko.md', 'docs', 'src', 'fixtures/labs', 'fixtures/explain'];
  const { stdout, status } = spawnSync('grep', ['-rn', 'npx kafka-', ...places], {
    cwd: projectFolder,
    encoding: 'utf8',
  });
  expect({ stdout, status }).toEqual({ stdout: '', status: 1 });
});
