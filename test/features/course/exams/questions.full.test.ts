import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { bundledLabsFolder, originalsIn } from '../../../../src/features/course/labs/catalog/labCatalog';
import { questionsOf } from '../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../src/features/course/labs/format/readLab';
import { projectFolder } from '../../../process/sandbox';
import { User } from '../share/user';

const head = 'id: quiz\ntitle: Quiz\nseed: 7\ntasks:\n';
const ownLab = `---
id: acks
title: Mine
minutes: 5
profiles: [4.3-kraft]
---

## 1. Guess

The sky is green.

### Question

Which colour?

- [x] Green
- [ ] Blue

You have just read it.

### Question

And the grass?

- [ ] Green
- [x] Blue

The grass is blue.
`;
const dataOf = async (user: User, ...lines: string[]) =>
  JSON.parse(await user.ok(...lines.slice(0, -1), `${lines.at(-1)} --format json`)).data;

describe('a question outside its lab', () => {
  test('has a situation and a reason in both languages, in every built-in lab', () => {
    const notes = parse(readFileSync(join(projectFolder, 'fixtures/exams/labs/questions.yaml'), 'utf8'));
    const places = originalsIn(bundledLabsFolder(projectFolder)).flatMap((path) => {
      const { frontMatter, steps } = readLab(readFileSync(path, 'utf8')).lab!;
      return steps.flatMap((step) => questionsOf(step).map(() => `${frontMatter.id}/${step.number}`));
    });
    const needsNote = (place: string) => !place.startsWith('true-or-false/') || place in notes;
    expect(Object.keys(notes)).toEqual(places.filter(needsNote));
    const [english, korean] = [expect.stringMatching(/^[^가-힣]+$/), expect.stringMatching(/[가-힣]/)];
    for (const note of Object.values(notes))
      expect(note).toEqual({ situation: english, reason: english, ko: { situation: korean, reason: korean } });
  });

  test('shows acks in the example exam', async () => {
    const { question } = await dataOf(new User(), 'kafka-lab exam start example', 'kafka-lab exam next --skip');
    expect(question.text).toMatch(/`acks=1`.*Does the leader accept this record\?$/s);
  });

  test("of a user's lab comes with the text of its step, or with the exam's situation", async () => {
    const user = new User();
    user.write('mine.md', ownLab);
    user.write('quiz.yaml', `${head}  - {lab: mine.md, step: 1}\n  - {lab: mine.md, step: 1, situation: Look up.}\n`);
    const textAfter = async (line: string) => (await dataOf(user, line)).question.text;
    expect(await textAfter('kafka-lab exam start quiz.yaml')).toBe('The sky is green.\n\nWhich colour?');
    expect(await textAfter('kafka-lab exam next --skip')).toBe('Look up.\n\nWhich colour?');
  });

  test('gets its reason in the review, after the answer', async () => {
    const user = new User();
    const asked = await user.ok('kafka-lab lab start acks', 'kafka-lab lab answer 1', 'kafka-lab lab review');
    expect(asked).toContain('`min.insync.replicas` is 2');
    expect(asked).not.toContain('waits for every replica');
    expect(await user.ok('kafka-lab lab review 1')).toContain('waits for every replica in the ISR');
  });

  test("gets the reason of a user's lab, without that of the next question", async () => {
    const user = new User();
    user.write('mine.md', ownLab);
    await user.ok('kafka-lab lab start mine.md --yes', 'kafka-lab lab answer 2');
    expect((await dataOf(user, 'kafka-lab lab review')).question.situation).toBe('The sky is green.');
    expect((await dataOf(user, 'kafka-lab lab review Green')).answer.reason).toBe('You have just read it.');
  });
});

test('an open question closes the commands that teach, and leaves the lab', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7', 'kafka-lab lab start acks');
  const link = await user.link('--lab acks');
  await user.ok('kafka-lab exam start example');
  const closed = ['explain acks', 'lab', 'lab start acks', 'lab review', 'lab report .', 'tour', 'drill start 2'];
  for (const words of [...closed, `open --yes ${link}`])
    expect(await user.run(`kafka-lab ${words}`), words).toMatchObject({
      stderr: expect.stringContaining("closed during an exam's questions"),
      exitCode: 1,
    });
  expect(await user.ok('kafka-topics --bootstrap-server localhost:9092 --list')).not.toContain('orders');
  await user.ok('kafka-lab lab list', 'kafka-lab help explain', 'kafka-lab exam hand-in', 'kafka-lab explain acks');
});

describe('the lint of an exam', () => {
  test('accepts the example', async () => {
    const path = join(projectFolder, 'fixtures/exams/example.yaml');
    const user = new User();
    user.write('example.yaml', readFileSync(path, 'utf8'));
    expect(await user.ok('kafka-lab lab lint example.yaml --strict')).toBe('ok example.yaml\n');
  });

  test('names each problem with its line', async () => {
    const user = new User();
    user.write('mine.md', ownLab);
    const tasks = [
      '{drill: 99}',
      '{lab: mine.md, step: 1}',
      '{lab: acks, step: 3}',
      '{lab: 7, step: 3}',
      '{question: What does the output above show?, choices: [A leader, None of the above]}',
      '{lab: acks, step: 99}',
    ];
    user.write('quiz.yaml', head + tasks.map((task) => `  - ${task}\n`).join(''));
    const { stdout, exitCode } = await user.run('kafka-lab lab lint quiz.yaml');
    expect(exitCode).toBe(1);
    expect(stdout.trim().split('\n')).toEqual(
      [
        ':6: warning: task 2: the learner does not see the earlier steps',
        ':8: warning: task 4: it repeats task 3',
        ':9: warning: task 5: it has no answer',
        ':9: warning: task 5: "output above" refers to a text',
        ':9: warning: task 5: "None of the above" refers to other choices',
        ':5: task 1: There is no drill 99',
        ':10: task 6: step 99 of the lab acks has no question',
      ].map((text) => expect.stringContaining(text)),
    );
  });

  test('warns of long right choices, but not of their position', async () => {
    const user = new User();
    const lint = (right: string) => {
      const task = (number: number) => `  - {question: Q${number}, choices: [${right}, bb, cc], answer: 1}\n`;
      user.write('quiz.yaml', head + [1, 2, 3, 4].map(task).join(''));
      return user.ok('kafka-lab lab lint quiz.yaml');
    };
    expect(await lint('aa')).toBe('ok quiz.yaml\n');
    expect(await lint('a long one')).toContain('the longest choice is right in 4 of 4 questions');
  });
});
