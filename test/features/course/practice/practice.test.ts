import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exercisesNamed } from '../../../../src/features/course/practice/format/catalog';
import { cardAfter, itemsOfRound } from '../../../../src/features/course/practice/round/schedule';
import { projectFolder } from '../../../process/sandbox';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9092';
const alter = `kafka-configs ${server} --alter`;
const solution = `${alter} --topic pay --add-config retention.ms=259200000`;
const change = {
  title: 'Three days',
  profiles: ['3.9-kraft'],
  setup: [`kafka-topics ${server} --create --topic pay --replica-assignment 2:3`, 'kafka-lab produce pay a'],
  goal: 'Keep the records for three days.',
  checks: ['topic pay config retention.ms 259200000'],
  solution: [solution],
  other: ['echo retention.ms=259200000 > a', `${alter} --topic pay --add-config-file a`],
  wrong: [`${alter} --topic pay --add-config retention.ms=3`],
  ko: { title: '사흘', goal: '사흘 동안 보존하세요.' },
};
const question = { ...change, checks: undefined, answer: 'pay-0,pay-2' };

async function inRound(exercise: object, options = '') {
  const terminal = terminalFolder();
  terminal.write('mine.yaml', JSON.stringify(exercise));
  await terminal.succeed(`kafka-lab practice mine.yaml --yes ${options}`);
  const verdict = async (words = 'check') =>
    JSON.parse((await terminal.run(`kafka-lab lab ${words} --format json`)).out).data.verdict;
  return { ...terminal, verdict };
}

test('the verdict judges the result, and names what else has changed', async () => {
  const { succeed, verdict } = await inRound(change);
  const recreate = [`kafka-topics ${server} --delete --topic pay`, change.setup[0], solution];
  const unclean = `kafka-leader-election ${server} --election-type unclean --all-topic-partitions`;
  const loss = ['broker stop 3', 'produce pay b', 'broker stop 2', 'broker start 3'].map((each) => `kafka-lab ${each}`);
  for (const [commands, kind, says] of [
    [[`kafka-topics ${server} --list`], 'open', null],
    [[solution.slice(0, -1)], 'wrong', 'That is 7.2 hours.'],
    [[`${solution},segment.ms=5000`], 'open', 'segment.ms of the topic pay is 5000 instead of unset'],
    [[`${alter} --broker-defaults --add-config log.retention.ms=259200000`], 'wrong', "the brokers' default"],
    [recreate, 'harmful', 'the topic pay was deleted'],
    [[...loss, unclean], 'harmful', 'pay has lost acknowledged records'],
    [[`kafka-console-consumer ${server} --topic pay --from-beginning --max-messages 1`, solution], 'right', null],
  ] as const) {
    await succeed('kafka-lab lab reset');
    for (const command of commands) await succeed(command);
    expect(await verdict(), commands.join('\n')).toEqual({ kind, says: says && expect.stringContaining(says) });
  }
});

test('an answer may have any order and spelling, and a wrong one makes the exercise due', async () => {
  const { verdict, data, succeed } = await inRound(question);
  for (const wrong of ['0', '0,1,2', 'other-0,other-2']) expect((await verdict(`answer ${wrong}`)).kind).toBe('wrong');
  expect((await verdict('answer partitions 2 and 0')).kind).toBe('right');
  expect((await succeed('kafka-lab lab next')).out).toContain('You knew 0 of 1');
  expect(await data('kafka-lab practice list mine.yaml')).toMatchObject([{ id: 'mine', state: 'due' }]);
});

test('the hints name the tool, the options and the command, in the language of the round', async () => {
  const { succeed } = await inRound(change, '--lang ko');
  const hint = async () => (await succeed('kafka-lab lab hint')).out;
  expect(await hint()).toMatch(/^힌트[^-]*kafka-configs[^-]*$/);
  expect(await hint()).toMatch(/--add-config`[^=]*$/);
  expect(await hint()).toContain('retention.ms=259200000');
  expect((await succeed('kafka-lab lab')).out).toContain(change.ko.goal);
});

test('a round closes our views, and undo does not reach the set-up', async () => {
  const { run } = await inRound(question);
  for (const words of ['status', 'events', 'broker list', 'init --force', 'explain pay-0', 'explain', 'undo']) {
    const { exitCode, out } = await run(`kafka-lab ${words}`);
    expect({ words, exitCode, out }).toEqual({ words, exitCode: 1, out: '' });
  }
});

test("a round leaves the user's cluster and an unfinished lab alone, and goes on later", async () => {
  const { succeed, data, folder } = terminalFolder();
  await succeed('kafka-lab init --seed 1');
  await succeed('kafka-lab lab start 1');
  const ownWork = async () => [readFileSync(join(folder, '.kafka-lab/cluster.db'), 'hex'), await data('kafka-lab lab')];
  const before = await ownWork();
  await succeed('kafka-lab practice --seed 3');
  const { exercise } = await data('kafka-lab lab skip');
  await succeed('kafka-lab lab quit');
  expect(await ownWork()).toEqual(before);
  expect((await succeed('kafka-lab lab review')).hints).toEqual([expect.stringContaining('are due: 1')]);
  expect((await data('kafka-lab practice')).exercise).toEqual({ ...exercise, number: 2 });
});

test.each([
  [{}, 'ok mine.yaml'],
  [{ checks: ['topic pay exists'] }, 'decided before the learner does anything'],
  [{ other: ['true'] }, 'this way does not pass'],
  [{ wrong: [solution] }, 'the wrong way passes'],
  [{ wrong: ['true'] }, 'gets no reason'],
  [{ goal: 'Keep {topik}.' }, '{topik} has no value'],
  [{ levl: 2 }, 'the field levl'],
])('lint of %j says: %s', async (fields, text) => {
  const { write, run } = terminalFolder();
  write('mine.yaml', ...Object.entries({ ...change, ...fields }).map(([name, is]) => `${name}: ${JSON.stringify(is)}`));
  expect((await run('kafka-lab lab lint mine.yaml --yes')).out).toContain(text);
});

test('a round takes what is due with other values, then easy new ones; a seed ignores the schedule', () => {
  const files = exercisesNamed(projectFolder, []);
  const hardest = files.filter(({ exercise }) => exercise.level === 3).slice(0, 1);
  const [missed] = itemsOfRound(hardest, [], { isHandPicked: true }, 0);
  const cards = [cardAfter(undefined, { ...missed, isMissed: true }, 0)];
  const [first, ...rest] = itemsOfRound(files, cards, { isHandPicked: false }, 1);
  expect(first.id).toBe(missed.id);
  expect(first.values.topic).not.toBe(missed.values.topic);
  expect(rest.map((item) => files.find(({ id }) => id === item.id)!.exercise.level)).toEqual(Array(9).fill(1));
  const ofClass = { seed: 5, isHandPicked: false };
  expect(itemsOfRound(files, cards, ofClass, 1)).toEqual(itemsOfRound(files, [], ofClass, 1));
});

test('a known exercise returns after 1, 3, 7 and 21 days, and an early try changes nothing', () => {
  const item = { key: 'a', seed: 1, isMissed: false };
  const days: number[] = [];
  for (let card = cardAfter(undefined, item, 0); card.dueMs !== null; card = cardAfter(card, item, card.dueMs)) {
    days.push(card.dueMs / 86_400_000);
    expect(cardAfter(card, item, card.dueMs - 1)).toEqual(card);
  }
  expect(days).toEqual([1, 4, 11, 32]);
});

test.each([
  ['write-with-key', 'kafka-lab produce TOPIC no-key', 'with the key'],
  ['delete-group', `kafka-consumer-groups ${server} --delete --all-groups`, 'was deleted'],
])('a dead end of %s is marked at once', async (id, command, says) => {
  const { data, succeed, run } = terminalFolder();
  const { exercise } = await data(`kafka-lab practice ${id} --seed 1`);
  await succeed(command.replace('TOPIC', exercise.goal.split('`')[1]));
  const { verdict } = JSON.parse((await run('kafka-lab lab check --format json')).out).data;
  expect(verdict).toEqual({ kind: 'harmful', says: expect.stringContaining(says) });
});

test.each([
  ['keep-for-ever', `${alter} --topic TOPIC --add-config cleanup.policy=[]`, /Right/],
  ['keep-for-ever', `${alter} --topic TOPIC --add-config cleanup.policy=compact`, /not asked for/],
  [
    'follow-brokers-again',
    `${alter} --topic TOPIC --delete-config retention.ms --add-config cleanup.policy=[]`,
    /is an empty value/,
  ],
  ['stop-the-leader', 'kafka-lab broker stop 1', /broker 1 has been stopped. This exercise must begin again/],
  ['call-off-a-move', 'kafka-lab broker start BROKER', /has been started. This exercise must begin again/],
  ['broker-gone-for-good', `${alter} --topic TOPIC --add-config unclean.leader.election.enable=true`, /Not yet/],
])('the verdict of %s after %s', async (id, command, says) => {
  const { data, succeed, run } = terminalFolder();
  const { goal } = (await data(`kafka-lab practice ${id} --seed 1 --profile 4.3-kraft`)).exercise;
  await succeed(command.replace('TOPIC', goal.split('`')[1]).replace('BROKER', goal.match(/\d/)?.[0]));
  expect((await run('kafka-lab lab check')).out.replaceAll(/\s+/g, ' ')).toMatch(says);
});
