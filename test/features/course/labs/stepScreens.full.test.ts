import { expect, onTestFinished, test } from 'vitest';
import { bundledLab } from '../../../../src/features/course/labs/catalog/labCatalog';
import { scenariosOf } from '../../../../src/features/course/labs/format/lab';
import { solutionOf } from '../../../../src/features/course/labs/running/solutions';
import { currentHost } from '../../../../src/host/host';
import { projectFolder, Sandbox } from '../../../process/sandbox';
import { tracks } from './coreLabs';
import { oneLine, shellIn, TypedShell } from './verdict/prompt';

const rows = 24;
const pageBreak = '<Enter>';
const describeOrders = 'kafka-topics --bootstrap-server localhost:9092 --describe';

test.each(tracks.core)('the end of lab %i leaves the last result on a screen of 24 rows', async (number) => {
  const { lab } = bundledLab(projectFolder, String(number));
  const step = lab.steps.at(-1)!;
  const shell = await TypedShell.open({}, ['learn']);
  await shell.typeAll(`kafka-lab lab start ${number}`, `kafka-lab lab goto ${step.number}`);
  const readKey = async () => {
    shell.printed += pageBreak;
    return 'on';
  };
  Object.assign(currentHost().terminal, { rows, readKey });
  let printed = '';
  for (const command of solutionOf(step, scenariosOf(lab)[0]!)) {
    printed = await shell.type(command);
    if (printed.includes('Score:')) break;
  }
  const [result, ...end] = printed.split(pageBreak);
  expect(result).toContain(`Step ${step.number} is done`);
  expect(end.at(-1)).toMatch(/Score:.*Next:/s);
  for (const page of [result!, ...end]) expect(page.split('\n').length).toBeLessThanOrEqual(rows);
});

test('in 7.1, the drawing waits for the last look, and says what it is', async () => {
  const shell = await shellIn(7, 1, 'kafka-lab fault slow-follower 3', 'kafka-lab produce orders one --acks all');
  expect(await shell.type(`${describeOrders} --under-min-isr-partitions`)).not.toContain('orders-0');
  expect(await shell.type(`${describeOrders} --under-replicated-partitions`)).toContain(
    "kafka-lab's drawing:\norders-0",
  );
});

test.each([
  [2, 2],
  [4, 3],
  [7, 2],
])('in %i.%i, the stop script with a plain id gets a remark', async (lab, step) => {
  const shell = await shellIn(lab, step);
  expect(oneLine(await shell.type('kafka-server-stop 1'))).toMatch(/stopped every broker of the machine: .* \$ undo/);
});

test('a terminal and a pipe get the same sample of replication show', async () => {
  const shell = await shellIn(8, 1);
  const onTerminal = await shell.type('kafka-lab lab status --full');
  expect(onTerminal).toContain('Sent 1 record');
  expect(onTerminal).toContain('| [one]');
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  expect(sandbox.run('kafka-lab lab start 8').stdout).toContain('| [one]');
});
