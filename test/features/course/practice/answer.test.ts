import { expect, test } from 'vitest';
import { readExercise } from '../../../../src/features/course/practice/format/exercise';
import { readAnswer } from '../../../../src/features/course/practice/verdict/answer';

const common = { title: 't', setup: ['x --config segment.bytes=1500000'], solution: ['a'], other: ['b'], wrong: ['c'] };

test.each([
  {
    goal: 'Which brokers of partition 1 are in sync, or not behind?',
    answer: '2,3',
    right: 'Isr: 2,3|isr=[3, 2]|broker 2 and broker 3|2 and 3 are in sync|2번과 3번 브로커입니다',
    wrong: 'Isr: 2|2,3,4|partitions 2,3|2,3 ms|none',
    unclear: '2 or 3|not 2,3|Leader: 2 Isr: 2,3|partition 1: 2,3|2-3|?|모르겠어요',
  },
  {
    goal: 'What is `retention.ms` in hours?',
    answer: '30',
    right: '30 h|30hrs|30.0|30시간입니다',
    wrong: '30 ms|30 days|30일|31 h|retention.ms=30|30 bytes',
    unclear: '1800 min|retention.ms=108000000|1 day 6 hours|thirty',
  },
  { goal: 'How long?', answer: ['2', '2h', '2시간'], right: '2 hours', wrong: '2 d|3', unclear: '120분' },
  { goal: 'How long?', answer: '2 days', right: '2d|2일', wrong: '2 h', unclear: '2' },
  { goal: '몇 분인가요?', answer: '5', right: '5분|5 min', wrong: '5초', unclear: '5분 아님' },
  { goal: 'How large?', answer: '1500000', right: '1,500,000 bytes|1500000B', wrong: '1500000 KB', unclear: '1.5 MB' },
  { goal: 'How many members?', answer: '4', right: '4 members|총 4개', wrong: '1 member', unclear: '4 h|4 racks' },
  {
    goal: 'Which partition of `pay`?',
    answer: 'pay-1',
    right: 'partition 1 of pay',
    wrong: 'broker 1|b-1',
    unclear: 'pay',
  },
  {
    goal: 'Is it delete or compact?',
    answer: 'compact',
    right: 'cleanup.policy=compact|it is compact|compact입니다',
    wrong: 'delete|compact,delete|cleanup.policy=delete',
    unclear: 'delete or compact|not compact',
  },
])('answers to: $goal', ({ goal, answer, ...readings }) => {
  const exercise = readExercise(JSON.stringify({ ...common, goal, answer }), 'mine.yaml');
  for (const [reading, texts] of Object.entries(readings))
    for (const text of texts.split('|')) expect.soft(readAnswer(text, exercise), text).toBe(reading);
});
