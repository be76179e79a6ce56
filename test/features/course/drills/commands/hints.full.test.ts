import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DrillCatalog, inLanguage } from '../../../../../src/features/course/drills/format/catalog';
import { isLong } from '../../../../long';
import { projectFolder } from '../../../../process/sandbox';
import { server, User } from '../../share/user';

const catalog = new DrillCatalog(projectFolder);
const hint = 'kafka-lab drill hint';
const dataOf = async (user, command) => JSON.parse(await user.ok(`kafka-lab ${command} --format json`)).data;

test.each(['en', 'ko'])('every drill has its own hints, in %s', (language) => {
  for (const file of catalog.files) expect(inLanguage(file, language).texts.hints, file.name).toContain('\n\n');
});

const highestLevels = catalog.files.map(({ name, drill }) => [name, drill.second.length > 0 ? 3 : 2]);

test.each(highestLevels.filter(([name]) => isLong || ['6', '7'].includes(name)))(
  'the commands of the hints pass drill %s at level %i, and the hand-in counts the hints',
  async (name, level) => {
    const user = new User();
    const count = level === 3 ? 6 : 3;
    await user.ok(`kafka-lab drill start ${name} --level ${level} --seed 3442`);
    for (let number = 1; number <= count; number++) {
      const text = await user.ok(hint);
      expect(text).toContain(`Hint ${number} of ${count}`);
      expect(text).not.toMatch(/\{[a-z.]+\}|\[if /);
      for (const [, command] of text.matchAll(/^ {4}(\S.*)/gm)) {
        const written = /^echo '(.*)' > (.*)/.exec(command);
        if (written) user.write(written[2], written[1]);
        else await user.ok(command);
      }
    }
    expect(await user.ok(hint)).toMatch(/Hint 1 of[\s\S]*last hint/);
    expect(await dataOf(user, 'drill finish')).toMatchObject({ hints: count, score: { total: 100, passed: true } });
    await user.ok('kafka-lab drill hand-in --out kim.json');
    expect(await dataOf(user, 'lab report kim.json')).toMatchObject([{ hints: count, score: 100 }]);
  },
);

test('a drill without hints gets them from its debriefing, and its alert gets no demand', async () => {
  const user = new User();
  user.write('mine.md', readFileSync(catalog.find('16')!.path, 'utf8').split('## Hints')[0]);
  expect(await user.ok('kafka-lab drill start mine.md --seed 3')).not.toContain('two copies');
  expect(await user.ok(hint)).toMatch(/These commands show the cause[\s\S]*drill apps frontdesk/);
  expect(await user.ok(hint)).toContain('although its records were small');
  expect(await user.ok(hint)).toContain('diagnose message-limit-too-low:bookings');
});

test('explain shows nothing of the cluster, and costs no time', async () => {
  const user = new User();
  await user.ok('kafka-lab drill start 1 --seed 3');
  const questions = ['isr', 'min.insync.replicas', 'message.max.bytes', 'NotEnoughReplicasException'];
  const answers = [];
  for (const each of questions) answers.push(await user.ok(`kafka-lab explain ${each}`));
  for (const each of ['', 'bookings-0', 'bookings', 'broker 1', 'ticketing'])
    expect((await user.run(`kafka-lab explain ${each}`)).stderr, each).toContain('only words, settings and errors');
  expect((await dataOf(user, 'drill')).elapsedMs).toBe(0);
  await user.ok(
    `kafka-configs ${server} --alter --broker-defaults --add-config min.insync.replicas=2,message.max.bytes=777`,
  );
  for (const each of questions) expect(await user.ok(`kafka-lab explain ${each}`)).toBe(answers.shift());
});

test("an exam's drill has no hints and no explain", async () => {
  const user = new User();
  user.write('exam.yaml', 'id: one\ntitle: One\nseed: 2\ntasks:\n  - drill: 1\n');
  await user.ok('kafka-lab exam start exam.yaml');
  expect((await user.run(hint)).stderr).toContain('An exam has no hints');
  expect((await user.run('kafka-lab explain isr')).stderr).toContain('is not open');
});

test('a hint is about the fault that remains, and the hints of the repaired one come last', async () => {
  const user = new User();
  const start = 'kafka-lab drill start 5 --level 3 --seed 1';
  await user.ok(start);
  const { solution, causes } = await dataOf(user, 'drill finish --give-up');
  await user.ok(start, solution.at(-1));
  expect(await user.ok(hint)).toMatch(/Hint 1 of 6.*fault 2 of 2/);
  expect(await user.ok(hint, hint)).toContain(`diagnose ${causes[1].cause}:${causes[1].where[0]}\n`);
  expect(await user.ok(hint)).toMatch(/already repaired[\s\S]*Hint 4 of 6.*fault 1 of 2/);
});

test('--lang switches a running drill, and keeps its moves and hints', async () => {
  const user = new User();
  await user.ok('kafka-lab drill start 1 --seed 3', 'kafka-lab broker list', hint);
  const before = await dataOf(user, 'drill');
  expect(await user.ok(`${hint} --lang ko`)).toMatch(/힌트 2/);
  expect((await dataOf(user, 'drill')).alert).toMatch(/[가-힣]/);
  expect(await user.ok(hint, hint)).not.toContain('Hint');
  expect(await dataOf(user, 'drill --lang en')).toEqual(before);
});
