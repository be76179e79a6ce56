import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { User } from '../features/course/share/user';
import { seed } from '../seed';

const quiz = `---
id: quiz
title: A quiz
minutes: 5
profiles: [4.3-kraft]
setup:
  - kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2
---

## 1. Choose

### Question

Which one is right?

- [x] the first
- [ ] the second

## 2. Stop

\`\`\`console
$ kafka-lab broker stop 3
\`\`\`

\`\`\`check
broker 3 stopped
\`\`\`
`;

const finish = (answer: number) => [`lab answer ${answer}`, 'lab next', 'broker stop 3', 'lab next'];

/** Each command reads the learner's files again, as the page does after a reload. */
const actions: readonly (readonly string[])[] = [
  ['lab start quiz.md --yes'],
  ['lab start quiz.md --again --yes'],
  ['lab start quiz.md --yes', ...finish(1)],
  ['lab start quiz.md --yes', ...finish(2)],
  ['lab quit'],
  ['lab skip'],
  ['lab next'],
  ['lab solution'],
  ['lab answer 1'],
  ['lab goto 1'],
  ['undo'],
  ['export moved.lab --force', 'import moved.lab --force'],
  ['lab hand-in --all --name kim --out early.json'],
  ['import unfinished.lab --force'],
];

const dataOf = (stdout: string) => JSON.parse(stdout).data;

test('the report never has less than the best result that the learner was shown', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(fc.constantFrom(...actions), { minLength: 4, maxLength: 8 }), async (chosen) => {
      const user = new User();
      user.write('quiz.md', quiz);
      await user.ok('kafka-lab lab start quiz.md --yes', 'kafka-lab export unfinished.lab');
      let bestShown = -1;
      for (const command of chosen.flat()) {
        // A learner also types what does not apply.
        expect([0, 1, 2]).toContain((await user.run(`kafka-lab ${command}`)).exitCode);
        const { stdout, exitCode } = await user.run('kafka-lab lab status');
        const score = exitCode === 0 ? /Score: (\d+)%/i.exec(stdout)?.[1] : undefined;
        if (Number(score) > 0) bestShown = Math.max(bestShown, Number(score));
      }
      await user.ok('kafka-lab lab hand-in --all --name kim --out kim.json');
      const [result] = dataOf(await user.ok('kafka-lab lab report kim.json --format json'));
      if (bestShown >= 0) {
        expect(result).toMatchObject({ finished: true, score: bestShown });
        expect(50 * result.rightAnswers).toBeGreaterThanOrEqual(bestShown - 50);
      }
      expect(dataOf(await user.ok('kafka-lab lab report . --by person --format json'))).toHaveLength(1);
    }),
    {
      seed,
      numRuns: 12,
      examples: [[[actions[2]!, actions[3]!, actions[0]!, actions[11]!]], [[actions[2]!, actions[13]!, actions[3]!]]],
    },
  );
});

test.each([
  { here: 1, imported: 2 },
  { here: 2, imported: 1 },
])('an import keeps the better result, with the answer $here here and $imported in the file', async (answers) => {
  const [home, school] = [new User(), new User()];
  for (const [user, answer] of [
    [home, answers.here],
    [school, answers.imported],
  ] as const) {
    user.write('quiz.md', quiz);
    await user.ok(...['lab start quiz.md --yes', ...finish(answer)].map((command) => `kafka-lab ${command}`));
  }
  await school.ok(`kafka-lab export '${join(home.folder, 'school.lab')}'`);
  await home.ok('kafka-lab import school.lab --force', 'kafka-lab lab hand-in --name kim --out kim.json');
  const [result] = dataOf(await home.ok('kafka-lab lab report kim.json --format json'));
  expect(result).toMatchObject({ finished: true, score: 100, rightAnswers: 1 });
});

test('a hand-in has the commands of the learner once, and undo leaves the set-up', async () => {
  const user = new User();
  await user.ok('kafka-lab lab start 3');
  expect((await user.run('kafka-lab undo')).stderr).toContain('nothing to take back');
  const producer = 'kafka-console-producer --bootstrap-server localhost:9092 --topic orders --sync';
  expect((await user.run(producer, { input: 'a\nb\nc\n' })).exitCode).toBe(0);
  const produce = 'kafka-lab produce orders x';
  await user.ok(produce, produce, produce, 'kafka-lab undo', 'kafka-lab lab hand-in --out kim.json');
  const { commands } = dataOf(readFileSync(join(user.folder, 'kim.json'), 'utf8'));
  expect(commands.map(({ text }: { text: string }) => text)).toEqual([producer, produce, produce]);
});

test('a stored hand-in with only the sums of a finished attempt gets their score', async () => {
  const user = new User();
  await user.ok('kafka-lab lab start 1', 'kafka-lab lab hand-in --name kim --out kim.json');
  const file = JSON.parse(readFileSync(join(user.folder, 'kim.json'), 'utf8'));
  const earlierOutcome = { stepsDone: 5, stepsSkipped: 0, solutions: 0, score: 100 };
  Object.assign(file.data.progress, { attempt: 2, hasFinished: true, earlierOutcome });
  user.write('kim.json', JSON.stringify({ ...file, data: { ...file.data, attempts: undefined } }));
  expect(await user.ok('kafka-lab lab report kim.json --format csv')).toMatch(/^kim,a-topic,5,yes,.*,100%,\? of 2$/m);
});
