import { describe, expect, test } from 'vitest';
import { shapeOfCommand, slipOf } from '../../../../src/features/labs/verdict/callShape';
import { TypedShell } from './prompt';

const server = '--bootstrap-server localhost:9092';
const skips = (count: number) => Array.from({ length: count }, () => 'kafka-lab lab skip');
const oneLine = (text: string) => text.replace(/ \\\n\s+/g, ' ').replace(/\s+/g, ' ');

async function shellIn(lab: number, step: number, ...commands: readonly string[]): Promise<TypedShell> {
  const shell = await TypedShell.open();
  await shell.typeAll(`kafka-lab lab start ${lab}`, ...skips(step - 1), ...commands);
  return shell;
}

test('a command that loses the record gets the reason and undo, once, and costs no point', async () => {
  const shell = await shellIn(9, 5);
  const printed = await shell.type(
    `kafka-leader-election ${server} --election-type unclean --topic refunds --partition 0`,
  );
  expect(oneLine(printed)).toMatch(
    /✗ number of lost .* refunds is 1.*That blocks this step\. To go on, run: \$ kafka-lab undo/,
  );
  expect(await shell.type('kafka-lab clock advance 1s')).not.toContain('✗ ');
  expect(await shell.type('kafka-lab undo 2')).not.toContain('✗ ');
  expect(await shell.type('kafka-lab broker start 3')).toContain('Step 5 is done.');
  expect(await shell.type('cat .kafka-lab/labs/the-last-one/progress.json')).not.toMatch(/"failedChecks": ?[1-9]/);
});

test('a step waits for the output that it explains', async () => {
  const shell = await shellIn(9, 2, 'kafka-lab lab answer 3');
  const describePayments = `kafka-topics ${server} --describe --topic payments`;
  const firstHalf = [
    describePayments,
    'kafka-lab broker kill 2',
    'kafka-lab clock advance 20s',
    'kafka-lab broker start 3',
  ];
  for (const command of [...firstHalf, 'ls']) expect(await shell.type(command), command).not.toMatch(/✗ |is done/);
  expect(oneLine(await shell.type(describePayments.replace('9092', '9093')))).toContain(
    '✗ That command has failed. You typed localhost:9093, but the step needs localhost:9092. ' +
      `To go on, run: $ ${describePayments}`,
  );
  expect(await shell.type('ls')).not.toMatch(/✗ |is done/);
  expect(await shell.type(`kafka-topics --describe --bootstrap-server=localhost:9094`)).toContain('Step 2 is done.');
});

test('a consumer that reads nothing does not finish its step, also not with lab check', async () => {
  const shell = await shellIn(3, 2, 'kafka-lab lab answer 1');
  const consumer = `kafka-console-consumer ${server} --topic orders --timeout-ms 2000`;
  expect(oneLine(await shell.type(consumer))).toContain(
    "has read no record. The step's command also has --from-beginning.",
  );
  expect(oneLine(await shell.type('kafka-lab lab check'))).toMatch(/has not worked yet.*--from-beginning/);
  expect(await shell.type(`${consumer} --from-beginning`)).toContain('Step 2 is done.');
});

test('a remark names the wrong broker, but nothing of a hidden solution', async () => {
  const shell = await shellIn(9, 2, 'kafka-lab lab answer 3');
  expect(oneLine(await shell.type('kafka-lab broker kill 1'))).toContain(
    'You typed broker kill 1, but the step needs broker kill 2.',
  );
  await shell.typeAll(...skips(3));
  const printed = await shell.type('kafka-lab broker start 2');
  expect(printed).toContain('✗ That command has failed.');
  expect(printed).not.toContain('start 3');
});

test('the records of one command may come one by one, and a command that is too early gets the reason', async () => {
  const shell = await shellIn(9, 1);
  const write = (value: string) => `echo ${value} | kafka-console-producer ${server} --topic payments`;
  expect(oneLine(await shell.type('kafka-lab broker stop 3'))).toContain('✗ That command came too early.');
  await shell.type('kafka-lab undo');
  expect(oneLine(await shell.type(`printf 'a\\nb\\n' | ${write('a').split('| ')[1]}`))).toMatch(
    /✗ .*It has to stop before/,
  );
  await shell.type('kafka-lab undo');
  for (const command of [write('one'), 'kafka-lab broker stop 3', write('two'), write('three')])
    expect(await shell.type(command), command).not.toContain('✗ ');
});

describe('the slip in a command', () => {
  test.each([
    ['kafka-lab broker stop 1', 'kafka-lab broker stop 1 2', undefined],
    ['kafka-lab ledger', 'kafka-lab ledger orders', undefined],
    ['kafka-lab produce order a', 'kafka-lab produce orders b', { typed: 'produce order', meant: 'produce orders' }],
    ['echo a | kafka-console-producer.sh --topic=t >log', 'kafka-console-producer --topic "$T"', undefined],
    ['kafka-leader-election --election-type UNCLEAN', 'kafka-leader-election --election-type unclean', undefined],
    ['kafka-topics --create --topic t', 'kafka-topics --create --topic t --partitions 2', { option: '--partitions' }],
  ])('%s, for %s', (typed, meant, slip) => {
    const [typedShape, meantShape] = [shapeOfCommand(typed)!, shapeOfCommand(meant)!];
    expect(typedShape.action).toBe(meantShape.action);
    expect(slipOf(typedShape, meantShape)).toEqual(slip && expect.objectContaining(slip));
  });
});
