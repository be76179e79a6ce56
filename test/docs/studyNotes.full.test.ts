import { expect, test } from 'vitest';
import { User } from '../features/course/share/user';
import { tokensOf } from './pageExamples';

const table = tokensOf('README.ko.md').find(({ header }) => header?.[0].text === '주제');
const rows = table.rows.map((cells) => cells.map(({ text }) => text.replaceAll('`', '')));

test('the Korean README has its table of subjects', () => expect(rows).toHaveLength(17));

test.each(rows)('%s leads to lab %s in %s, and explain knows it', async (subject, lab, profile, word) => {
  const user = new User();
  expect(await user.ok(`kafka-lab lab start ${lab} --profile ${profile} --lang ko`)).toContain(`(${profile})`);
  for (const each of new Set([subject, word])) expect(await user.ok(`kafka-lab explain '${each}'`)).toMatch(/[가-힣]/);
});

test.each([
  '__transaction_state',
  'Partition Reassign',
  'Producer Retry',
  'pull',
  'Ephemeral 노드',
  '래프트',
  '고가용성',
])('explain knows %s', async (word) => {
  expect(await new User().ok(`kafka-lab explain '${word}' --lang ko`)).toMatch(/[가-힣]/);
});
