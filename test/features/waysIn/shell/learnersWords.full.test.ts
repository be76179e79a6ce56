import { describe, expect, onTestFinished, test } from 'vitest';
import { koreanPromptWords, withEnglishPromptWord } from '../../../../src/base/text/korean/promptWords';
import { translatorFor } from '../../../../src/base/text/language';
import { english } from '../../../../src/base/text/phrase';
import { shortWords } from '../../../../src/features/common/activity/activity';
import { eventAspect, eventMatchers } from '../../../../src/features/common/checks/eventAspects';
import { Sandbox } from '../../../process/sandbox';
import { oneLine, shellIn, TypedShell } from '../../course/labs/verdict/prompt';

const server = '--bootstrap-server localhost:9092';

async function inExercise(id: string): Promise<TypedShell> {
  const shell = await TypedShell.open();
  await shell.type(`kafka-lab practice ${id} --seed 1`);
  return shell;
}

describe('the prompt names its short words', () => {
  test.each(['en', 'ko'])('in a lab (%s)', async (language) => {
    const shell = await TypedShell.open();
    const printed = (await shell.type(`kafka-lab lab start 36 --lang ${language}`)) + (await shell.type('check'));
    expect(printed).toMatch(/(?:Stuck\? Type|막히면:) hint/);
    expect(printed).not.toContain('kafka-lab lab');
  });

  test('in a refusal of a round', async () => {
    const shell = await inExercise('find-topic-name');
    expect(oneLine(await shell.type('kafka-lab status'))).toMatch(/(?:To leave: quit|Stuck\? Type hint) $/);
  });

  test('in a drill, whose other commands have none', async () => {
    const shell = await TypedShell.open();
    expect(await shell.type('kafka-lab drill start 1 --seed 1')).toContain('kafka-lab drill causes');
    expect(await shell.type('hint')).toContain('Still stuck? Type hint');
  });
});

describe('a check of an event', () => {
  test.each(['en', 'ko'])('has plain words for every event and result (%s)', (language) => {
    const phrases = Object.keys(eventMatchers).flatMap((name) =>
      ['', '2'].flatMap((subjectName) => [
        eventAspect.label({ name, subjectName }, ''),
        ...[0, 1].flatMap((count) =>
          [true, false].map((hasPassed) => eventAspect.someOrNoneMessage({ name, subjectName }, count, hasPassed)),
        ),
      ]),
    );
    const quotesName = (text: string) => /"|event|이벤트/.test(text);
    expect(phrases.map(translatorFor(language)).filter(quotesName)).toEqual([]);
  });

  test('agrees with its mark', async () => {
    const shell = await shellIn(36, 1);
    expect(await shell.type("kafka-lab assert 'happened kill of 2'")).toContain('✗ node 2 has not been killed yet');
    await shell.type('kafka-lab broker stop 2');
    expect(oneLine(await shell.type("kafka-lab assert 'happened outage of orders none'"))).toContain(
      '✗ orders has been without a leader, which must not happen',
    );
    expect(await shell.type('check')).toMatch(/✗ Not reached: No partition .*\n.*\n✓ All records are kept/);
    const passed = eventAspect.someOrNoneMessage({ name: 'outage', subjectName: '' }, 0, true);
    expect(english(passed)).toBe('no partition has been without a leader');
  });
});

test('a pipe at the prompt gets whole commands', () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  sandbox.run('kafka-lab lab start 36');
  const { stdout } = sandbox.run('kafka-lab lab check', { KAFKA_LAB_PROMPT: '1' });
  expect(stdout).toContain('✓ All records are kept');
  expect(stdout).toContain('Stuck? kafka-lab lab hint');
});

describe('a bare answer', () => {
  test('answers the question of a lab, and another word gets the way to answer', async () => {
    const shell = await shellIn(6, 1);
    expect(await shell.type('maybe')).toMatch(/not found\nIf that is your answer, type: answer maybe\n$/);
    expect(await shell.type('kafka-topcs --list')).not.toContain('answer');
    expect(await shell.type('yes')).toContain('Answer with a number from 1 to');
    expect(await shell.type('2')).toContain('Your guess');
    expect(await shell.type('maybe')).not.toContain('answer');
    expect(await shell.type('true')).toBe('');
  });

  test('may be the name of a topic, but a mistyped command is no miss', async () => {
    const shell = await inExercise('find-topic-name');
    expect(await shell.type('hnit')).toContain('If that is your answer');
    const name = /^.*-.*$/m.exec(await shell.type(`kafka-topics ${server} --list`))[0];
    expect(await shell.type(name)).toContain('✓ Right.');
    expect(await shell.type('next')).toContain('You knew 1 of 1.');
  });
});

describe('the Korean name of a short word', () => {
  test('exists for each word', () => {
    expect(koreanPromptWords.map(([word]) => word)).toEqual(expect.arrayContaining([...shortWords, 'help']));
  });

  test('works in the course, in a round, in a drill and in an exam', async () => {
    const shell = await TypedShell.open({}, ['learn', '--lang', 'ko']);
    expect(await shell.type('목표')).toBe(await shell.type('goal'));
    expect(await shell.type('도움말'.normalize('NFD'))).toBe(await shell.type('help'));
    await shell.type('건너뛰기');
    expect(shell.prompt).toContain('1.2');
    await shell.type('kafka-lab practice count-partitions --seed 1');
    expect(await shell.type('답 99')).toContain('✗');
    await shell.typeAll('종료', 'kafka-lab drill start 1 --seed 1');
    expect(await shell.type('힌트')).toContain('힌트 1');
    await shell.typeAll('kafka-lab drill quit', 'kafka-lab exam start example', '답 1', '다음');
    expect(shell.prompt).toContain('2/');
    await expect(shell.type('종료')).rejects.toThrow('the shell has ended');
  });

  test('takes back, begins again and hands in, and help lists it', async () => {
    const shell = await TypedShell.open({}, ['learn', '--lang', 'ko']);
    expect(await shell.type('help')).toMatch(/hint, 힌트.*hand-in, 제출/s);
    expect(await shell.typeAll('kafka-lab broker stop 1', '취소')).toContain('되돌렸습니다');
    expect(await shell.type('다시')).toBe(await shell.type('reset'));
    expect(await shell.type('제출')).toContain('-all.json');
    // It must not end an exam.
    expect(await shell.typeAll('kafka-lab exam start example', '제출')).not.toContain('.json');
    expect(shell.prompt).toContain('1/');
  });

  test.each(['종료 1', 'echo 힌트', '답안'])('is not replaced in "%s"', (line) => {
    expect(withEnglishPromptWord(line)).toBe(line);
  });
});
