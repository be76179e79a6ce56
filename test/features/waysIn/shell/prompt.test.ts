import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
import { shellIn, TypedShell } from '../../course/labs/verdict/prompt';

const server = '--bootstrap-server localhost:9092';
const describeOrders = `kafka-topics ${server} --describe --topic orders`;
const trimmed = (text: string) => text.replace(/ +$/gm, '');

/** A lab with the topic of lab 6, but no solution. So the prompt need not search for a dead end after each command. */
async function inFreeLab(...commands: readonly string[]): Promise<TypedShell> {
  const shell = await TypedShell.open();
  const file = join(shell.folder, 'free.md');
  const create = `kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3`;
  const front = ['id: free', 'title: Free', 'minutes: 1', 'profiles: [4.3-kraft]', 'setup:', `  - ${create}`];
  writeFileSync(file, ['---', ...front, '---', '## 1. Play', 'Try anything.', ''].join('\n'));
  expect(await shell.type(`kafka-lab lab start '${file}' --yes`)).toContain('Try anything.');
  await shell.typeAll(...commands);
  return shell;
}

describe('short words', () => {
  test('run the commands of the lab, also in a list', async () => {
    const shell = await shellIn(6, 1, 'kafka-lab lab answer 1');
    expect(await shell.type('hint')).toContain('First slow broker 3 down');
    expect(await shell.type('check || next')).toMatch(/not done yet.*not done yet/s);
    expect(await shell.type('check >/dev/null; echo "a; next b"')).toBe('a; next b\n');
    await shell.type('check () { echo mine; }; next=1');
    expect(await shell.type('\\check; echo $next')).toBe('mine\n1\n');
  });

  test('help is ours, and fits the terminal in both languages', async () => {
    const shell = await TypedShell.open();
    expect(await shell.type('help | grep undo')).toMatch(/^ +undo +take back the last change\n$/);
    await shell.type('kafka-lab lab start 6 --lang ko');
    const lines = (await shell.type('help')).split('\n');
    expect(lines.join()).toContain('힌트 보기');
    expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(80);
  });

  test('in a drill, they give its hint and never end it', async () => {
    const shell = await TypedShell.open();
    await shell.type('kafka-lab drill start 1 --seed 1');
    expect(await shell.type('next')).toContain('A drill has no steps.');
    expect(await shell.type('hint')).toContain('Hint 1 of 3');
    expect(await shell.type('help')).toContain('kafka-lab drill finish');
  });
});

describe('the drawing', () => {
  test('follows only a change of the partition, waits for --describe, and comes before the verdict', async () => {
    const shell = await shellIn(6, 1, 'kafka-lab lab answer 1');
    expect(await shell.type('kafka-lab fault slow-follower 3')).not.toContain('broker 1  leader');
    const rows = [
      'broker 1  leader         | [one] [two]',
      'broker 2  in sync        | [one] [two]',
      'broker 3  in sync, slow  |',
    ];
    expect(await shell.type('kafka-lab produce orders one two --acks 1')).not.toContain('broker 1  leader');
    expect(trimmed(await shell.type(describeOrders))).toContain(
      `orders-0: leader 1, ISR 1,2,3\n${rows.map((row) => `    ${row}\n`).join('')}`,
    );
    expect(await shell.type(describeOrders)).not.toContain('orders-0: leader');
    await shell.typeAll('next', 'kafka-lab lab skip', 'kafka-lab lab skip');
    await shell.typeAll('kafka-lab fault slow-follower 2', 'kafka-lab produce orders three --acks 1');
    expect(await shell.type('kafka-lab clock advance 1m')).toMatch(/ISR 1,3\n.*2 {2}out of sync.*Step 4 is done/s);
  });

  test('shows the partition that the step is about', async () => {
    const shell = await shellIn(1, 4, 'kafka-lab broker start 2');
    expect((await shell.type(describeOrders)).match(/orders-\d(?=: leader)/g)).toEqual(['orders-1']);
  });

  test('strikes out a lost record, also after its last copy is gone', async () => {
    const shell = await inFreeLab(
      'kafka-lab produce orders paid',
      'kafka-lab broker stop 2 3',
      'kafka-lab produce orders late --acks 1',
      'kafka-lab broker stop 1',
      'kafka-lab broker start 2',
    );
    const election = 'kafka-leader-election --bootstrap-server localhost:9093 --election-type unclean';
    expect(await shell.type(`${election} --topic orders --partition 0`)).toMatch(/stopped +\[paid\] ~~\[late\]~~\n/);
    expect(await shell.type('kafka-lab broker start 1')).toMatch(/1 +in sync +\[paid\]\n.*lost +~~\[late\]~~\n/s);
    expect(await shell.type('kafka-lab produce orders $(seq 40) --acks 1')).toMatch(/lost +\(1 record in all\)\n/);
  });

  test('fits many and long records into 80 columns', async () => {
    const shell = await inFreeLab('kafka-lab produce orders a b', 'kafka-lab fault slow-follower 3');
    const printed = await shell.type(`kafka-lab produce orders $(seq 100) ${'가'.repeat(99)} $'\\e[2J' --acks 1`);
    const rows = trimmed(printed).match(/^ {4}broker.*/gm)!;
    expect(rows[0]).toMatch(/\(offsets 0-\d+\) .*\[100\] \[가{6}…\] \[\\x1b\[2J\]$/);
    expect(rows[2]).toMatch(/\(offsets 0-1\)$/);
    expect(Math.max(...rows.map(displayWidth))).toBeLessThanOrEqual(80);
  });
});

describe('a guess', () => {
  test.each([
    [1, 'That is right.'],
    [2, 'The right answer is'],
  ])('%i is judged after the experiment', async (choice, verdict) => {
    const shell = await shellIn(6, 1);
    expect(await shell.type(`kafka-lab lab answer ${choice}`)).toMatch(/^Your guess: [^✓✗]*$/);
    await shell.typeAll('kafka-lab fault slow-follower 3', 'kafka-lab produce orders one two --acks 1');
    expect(await shell.type(describeOrders)).toContain(verdict);
  });

  test('is judged although the last command has failed', async () => {
    const shell = await shellIn(6, 1, 'kafka-lab lab answer 2');
    await shell.typeAll(
      'kafka-lab fault slow-follower 3',
      'kafka-lab produce orders one two --acks 1',
      `${describeOrders}s`,
    );
    expect(await shell.type('kafka-lab lab next')).toMatch(/^You said .*The right answer is.*did not work/s);
  });

  test.each(['skip', 'goto 2'])('is judged by lab %s', async (verb) => {
    const shell = await shellIn(6, 1, 'kafka-lab lab answer 2');
    expect(await shell.type(`kafka-lab lab ${verb}`)).toMatch(/^You said .*The right answer is.*Step 1 is skipped/s);
  });
});
