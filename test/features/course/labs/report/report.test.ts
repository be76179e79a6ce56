import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { currentHost } from '../../../../../src/host/host';
import { User } from '../../share/user';
import { oneLine, TypedShell } from '../verdict/prompt';

const ownLab = `---
id: quiz
title: A quiz
minutes: 5
profiles: [4.3-kraft]
---

## 1. Choose

### Question

Which one is <i>right</i>?

- [ ] the first
- [x] the <b>second</b>
- [ ] the third

## 2. Count

### Question

Which brokers run?

\`\`\`answer
brokers running
\`\`\`
`;

const lab = (...commands: readonly string[]) => commands.map((command) => `kafka-lab lab ${command}`);
const pathIn = (shell: TypedShell, name: string) => join(shell.folder, 'work', name);

/** In lab 2, the whole class misses the first question. Then two learners skip its step. */
async function classInLab2(): Promise<TypedShell> {
  const shell = await TypedShell.open();
  await shell.typeAll(...lab('start 2', 'answer 3', 'hand-in --name ann', 'start 2 --again --lang ko', 'answer 2'));
  await shell.typeAll(...lab('hand-in --name kim', 'skip', 'hand-in --name lee', 'hand-in --all --name kim', 'quit'));
  return shell;
}

test('a terminal begins with what most learners missed, and counts each learner once', async () => {
  const shell = await classInLab2();
  const report = oneLine(await shell.type('kafka-lab lab report . --lang en'));
  expect(report).toMatch(/^What most learners missed 3 of 3 missed lab 2, the question in step 1 /);
  expect(report).toContain('Right answer: Yes: broker 3 tells the producer where the leader is. Most common wrong');
  expect(report).toMatch(/wrong answer \(2\): Yes: broker 3 accepts the record [^:]* Lab to repeat: kafka-lab /);
  expect(report).toMatch(
    /2 of 2 missed lab 2, step 1 .* Skipped: 2 Solution: printf .*lab start 2 \(Finding [^)]*\) Name /,
  );

  // A hand-in of an earlier release has no right answer.
  const old = readFileSync(pathIn(shell, 'ann-finding-the-cluster.json'), 'utf8').replace('"rightChoice"', '"other"');
  writeFileSync(pathIn(shell, 'old.txt'), old);
  const inKorean = oneLine(await shell.type('kafka-lab lab report old.txt --by question --lang ko'));
  expect(inKorean).toContain('정답: 있다. 리더의 주소를 브로커 3이 알려 주기 때문이다. 오답 (1명 중 1명): 없다.');
  expect(await shell.type('kafka-lab lab report nothing --lang ko')).toContain('파일이나 폴더가 없습니다');

  Object.assign(currentHost().terminal, { rows: 14 });
  const [firstScreen, rest] = (await shell.type('kafka-lab lab report . --lang en')).split('-- Press Enter to read on');
  expect(firstScreen!.split('\n').length).toBeLessThanOrEqual(14);
  expect(firstScreen).toContain('And 1 more.');
  expect(rest).toMatch(/^ann +2 finding-the-cluster/m);
});

test('hand-ins give the right answers of a lab that the trainer lacks, and the page shows them as text', async () => {
  const user = new User();
  user.write('quiz.md', ownLab);
  await user.ok(...lab('start quiz.md --yes', 'answer 1', 'next', 'answer 1,2'));
  await user.ok(...lab(`hand-in --name '<script>alert("&")</script>'`, 'report . --out class.html'));
  const page = readFileSync(join(user.folder, 'class.html'), 'utf8');
  expect(page).toContain('Right answer: the &#60;b&#62;second&#60;/b&#62;');
  expect(page).toMatch(/Right answer: 1,2,3<.*\n.*Most common wrong answer \(1\): 1,2</);
  expect(page).toContain('&#60;script&#62;alert(&#34;&#38;&#34;)');
  expect(page).not.toMatch(/<(?:script|b|i)>|\b(?:src|href)=|url\(/);
  expect(page.slice(0, page.indexOf('<details>'))).not.toContain('alert');
  expect(await user.ok('kafka-lab lab report .')).toContain('Right answer: the <b>second</b>');
  const inKorean = await user.ok('kafka-lab lab report . --format html --lang ko');
  expect(inKorean).toMatch(/<html lang="ko">[\s\S]*가장 많은 오답\(1명\)/);
});

test("an exam's question has its right answer and its lab, and counts as missed without an answer", async () => {
  const user = new User();
  user.write('exam.yaml', 'id: week\ntitle: Week\nseed: 1\ntasks:\n  - lab: 2\n    step: 2\n');
  user.write('kim.json', '{"version":1,"kind":"exam-hand-in","data":{"name":"kim","exam":"week","tasks":[]}}');
  const page = await user.ok('kafka-lab lab report kim.json --exam exam.yaml --format html');
  expect(page).toMatch(/1 of 1 missed exam week, task 1[\s\S]*Right answer: None.*\n.*No answer: 1.*\n.*lab start 2/);
});

test("--format decides a file's content, or else its name does, and only a report is replaced", async () => {
  const user = new User();
  await user.ok(...lab('start 1', 'hand-in --name kim --out kim.json'));
  for (const [options, beginning] of [
    ['a.html --format csv', '\ufeffName,Lab,'],
    ['a.html', '<!doctype html>'],
    ['a.html --format text', '== kafka-lab lab report ==\nNo learner'],
    ['a.html --format json', '{\n  "version": 1,\n  "kind": "lab-report",'],
    ['a.html --format html', '<!doctype html>'],
    ['a.JSON --by question', '{\n  "version": 1,\n  "kind": "lab-report-questions",'],
    ['a.txt --lang ko', '\ufeffName,Lab,'],
  ] as const) {
    await user.ok(`kafka-lab lab report . --out ${options}`);
    const text = readFileSync(join(user.folder, options.split(' ')[0]!), 'utf8');
    expect(text.slice(0, beginning.length), options).toBe(beginning);
  }
  expect((await user.run('kafka-lab lab report . --out kim.json')).stderr).toContain('was not written by this command');
});

test('one id counts once, and another id or another run without an id is another learner', async () => {
  const shell = await TypedShell.open();
  const handIn = (file: string) => `hand-in --name kim --out ${file}.json`;
  await shell.typeAll(...lab('start 2', handIn('a1'), 'answer 3', handIn('a2'), 'start 2 --again', handIn('a3')));
  const report = async (files: string) => oneLine(await shell.type(`kafka-lab lab report ${files}`));
  expect(await report('.')).toMatch(/^What most learners missed 1 of 1 missed lab 2, the question in step 1 /);

  const copy = (source: string, name: string, learnerId?: string, answer?: string) => {
    const file = JSON.parse(readFileSync(pathIn(shell, `${source}.json`), 'utf8'));
    if (answer) file.data.progress.steps[1].answers[0].text = answer;
    writeFileSync(pathIn(shell, `${name}.json`), JSON.stringify({ ...file, data: { ...file.data, learnerId } }));
  };
  for (const number of [1, 2, 3]) copy(`a${number}`, `old${number}`);
  expect(await report('old1.json old2.json a2.json')).not.toContain('two people');
  expect(await report('old2.json old3.json')).toContain('kim (1): old2.json; kim (2): old3.json');
  // Two learners who import one export have the same start.
  copy('a2', 'imported', undefined, 'Another answer');
  expect(await report('old2.json imported.json')).toMatch(/may be two people.* 2 of 2 missed lab 2/);

  copy('a2', 'b', 'abc');
  const csv = await shell.type('kafka-lab lab report a1.json a2.json b.json --by person --format csv');
  expect(csv.match(/^kim[^,]*(?=,f)/gm)).toEqual(['kim (1)', 'kim (2)']);
  await shell.type('kafka-lab lab report . --out class.html');
  const [forProjector, folded] = readFileSync(pathIn(shell, 'class.html'), 'utf8').split(/<details(.*)/s);
  expect(forProjector).toContain('The same name may be two people');
  expect(forProjector).not.toContain('kim');
  expect(folded).toContain('kim (2): b.json');
});
