import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DrillCatalog, inLanguage } from '../../../../../src/features/course/drills/format/catalog';
import { translatedConditionErrors, withTruePassages } from '../../../../../src/features/course/drills/format/passages';
import { projectFolder } from '../../../../process/sandbox';
import { User } from '../../share/user';

async function debriefingOf(start: string): Promise<string> {
  const text = await new User().ok(`kafka-lab drill start ${start}`, 'kafka-lab drill finish --give-up --full');
  return text.replaceAll(/\s+/g, ' ');
}

test('a passage keeps its true version', () => {
  const text = 'A [if x works]b[else]c\nd[end], [1] [if y works]e[end]';
  expect(withTruePassages(text, new Set(['x works', 'y works']))).toBe('A b, [1] e');
  expect(withTruePassages(text, new Set())).toBe('A c\nd, [1]');
});

test('the passages of the drills are complete, and their translations have the same conditions', () => {
  for (const file of new DrillCatalog(projectFolder).files) {
    const [original, korean] = [file.drill.texts, inLanguage(file, 'ko').texts];
    expect(translatedConditionErrors(original, korean), file.name).toEqual([]);
    expect(translatedConditionErrors(korean, original), file.name).toEqual([]);
    for (const text of [...Object.values(original), ...Object.values(korean)])
      expect(withTruePassages(text, new Set()), file.name).not.toMatch(/\[(if |else|end)/);
  }
});

test('a debriefing says that the applications keep working only without a second fault', async () => {
  expect(await debriefingOf('4 --seed 818')).toContain('are in sync, so the applications keep working.');
  const text = await debriefingOf('4 --seed 818 --level 3');
  expect(text).not.toMatch(/the applications keep working|although every replica was in the ISR/);
  expect(text).toContain('`sales` gets errors until broker 2 is in sync again');
  expect(text).toContain('only after you have repaired both faults');
}, 60_000);

test('a debriefing does not say that the other topic worked if its consumer failed', async () => {
  const text = await debriefingOf('10 --seed 818 --level 3 --lang ko');
  expect(text).toContain('`payments` 토픽에는 다른 문제가 있었을 뿐');
  expect(text).not.toContain('토픽은 정상이었으므로');
}, 60_000);

test('the lint names a condition that cannot be tested', async () => {
  const user = new User();
  const text = readFileSync(join(projectFolder, 'fixtures/drills/16-message-limit-too-low.md'), 'utf8');
  user.write('mine.md', text.replace('{other.group} works', 'nonsense works'));
  expect(await user.run('kafka-lab lab lint mine.md')).toMatchObject({
    stdout: expect.stringContaining('nonsense'),
    exitCode: 1,
  });
}, 60_000);

test.each(['here', 'inside', 'outside'])('a Korean check translates the place %s', async (place) => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7');
  const check = `kafka-lab assert 'brokers reachable-from ${place} 2'`;
  const { stdout, stderr } = await user.run(check, { language: 'ko' });
  expect(stdout + stderr).toMatch(/[가-힣]에서 접속할 수 있는 브로커/);
});
