import { expect, onTestFinished, test, vi } from 'vitest';
import { exercisesNamed } from '../../../../src/features/course/practice/format/catalog';
import { itemsOfRound } from '../../../../src/features/course/practice/round/schedule';
import { projectFolder } from '../../../process/sandbox';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const topics = 'kafka-topics --bootstrap-server localhost:9092';
const question = {
  title: 'Down',
  profiles: ['3.9-kraft'],
  brokers: 3,
  setup: [`${topics} --create --topic pay`, `${topics} --create --topic pay-eu`, 'kafka-lab broker stop 3'],
  goal: 'Which broker is down, 2 or 3? Look at `pay`.',
  answer: '3',
  after: 'It does not answer.',
  solution: [`${topics} --create --config segment.ms=77`, `echo '{"version":1,"topics":[{"topic":"pay"}]}' > a.json`],
  other: ['true'],
  wrong: ['answer 2'],
};

/** The round asks the question three times. */
async function inRound(fields = {}) {
  const terminal = terminalFolder();
  terminal.write('mine.yaml', JSON.stringify({ ...question, ...fields }));
  await terminal.succeed('kafka-lab practice . --yes');
  const prompt = { showsOutput: true, variables: { KAFKA_LAB_PROMPT: '1' } };
  const atPrompt = async (words: string) =>
    (await terminal.run(`kafka-lab practice ${words}`, prompt)).out.replaceAll(/\s+/g, ' ');
  return { ...terminal, atPrompt };
}

test('at a prompt, a skipped exercise shows its answer and stays; in a pipe, the round goes on', async () => {
  const { atPrompt, succeed, data } = await inRound({ setup: [] });
  expect(await atPrompt('skip')).toMatch(/The answer is .*3.* It does not answer.*Enter goes on/);
  expect(await atPrompt('answer 2')).toContain('✗');
  expect(await atPrompt('next')).toContain('2/3');
  expect((await succeed('kafka-lab practice skip')).out).toMatch(/a\.json\n+The answer is .*\n\n3\/3/);
  expect(await atPrompt('answer 2 or 3')).toContain('unclear');
  expect(await atPrompt('answer broker 3')).toContain('✓');
  expect(await atPrompt('answer 2')).not.toContain('✓');
  await atPrompt('reset');
  expect(await atPrompt('answer 2')).toContain('✗');
  expect((await data('kafka-lab practice status')).answers[1]).toEqual({
    id: 'mine',
    answer: '3',
    after: question.after,
  });
  expect(await atPrompt('quit')).toMatch(/You knew 1 of 3.*You have tried all.*Another round/);
});

test.each([
  [{}, /segment\.ms[^=]*\{"version":1,"topics":\[\{"topic":"\.\.\."\}\]\}/],
  [{ hint: 'Ask each broker.' }, /Ask each broker\. $/],
])('the second hint of %j gives the hard part', async (fields, hardPart) => {
  const { atPrompt } = await inRound({ setup: [], ...fields });
  expect(await atPrompt('hint')).not.toMatch(hardPart);
  expect(await atPrompt('hint')).toMatch(hardPart);
});

test('Tab offers the address, settings and the names of the goal, and nothing else of the cluster', async () => {
  const { run } = await inRound();
  for (const [line, words] of [
    ['kafka-topics --bootstrap-server ', ['localhost:9092']],
    ['kafka-topics --topic p', ['pay']],
    ['kafka-topics --config retention.m', ['retention.ms=']],
    ['kafka-leader-election --topic pay --partition ', []],
    ['kafka-lab broker sta', ['start']],
    ['kafka-lab broker start ', []],
    ['kafka-lab broker stop ', []],
    ['kafka-server-stop ', []],
  ] as const)
    expect((await run(['kafka-lab', 'complete', '--line', line])).out.match(/^\S+/gm) ?? [], line).toEqual(words);
});

test('the first round begins with topics, and later rounds mix the levels', () => {
  const files = exercisesNamed(projectFolder, []);
  const roundAfter = (learned: readonly { id: string }[]) => {
    const cards = learned.map(({ id }) => ({ key: id, dueMs: null, rightInARow: 4, reviews: 4, seed: 1 }));
    return itemsOfRound(files, cards, { isHandPicked: false }, 0).map(
      (item) => files.find(({ id }) => id === item.id)!,
    );
  };
  const first = roundAfter([]);
  expect(first.slice(0, 5).map(({ subject }) => subject)).toEqual([...Array(4).fill('topics'), 'configs']);
  for (const learned of [first, files])
    expect(new Set(roundAfter(learned).map(({ exercise }) => exercise.level))).toEqual(new Set([1, 2, 3]));
});

test('the summary says why a right answer of yesterday is due again', async () => {
  const terminal = terminalFolder();
  terminal.write('mine.yaml', JSON.stringify(question));
  await terminal.succeed('kafka-lab practice mine.yaml count-partitions --yes');
  await terminal.succeed('kafka-lab practice answer 3');
  await terminal.succeed('kafka-lab practice next');
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 25 * 3_600_000);
  onTestFinished(() => clock.mockRestore());
  const { out } = await terminal.succeed('kafka-lab practice skip');
  expect(out).toMatch(/✓ Down \(right, but long enough ago to ask again\)\n.*✗ .*\(repeat now\)/);
});
