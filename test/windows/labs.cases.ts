// Labs and a drill, as authors and learners use them.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { namesIn } from '../projectFiles';
import { type Computer, packageFolder } from './computer';
import { test } from './harness';
import { settings } from './settings';

/**
 * Lab 1 works in cmd. Lab 14 writes JSON files, and lab 33 has here-documents and servers in the background. Lab 45 has
 * a folder of its own.
 */
const sampleLabs = [1, 14, 33, 45];

const labFiles = namesIn(join(settings.projectFolder, 'fixtures', 'labs')).filter((name) => /^[^.]+\.md$/.test(name));
for (const file of labFiles) {
  const number = Number.parseInt(file, 10);
  const isOptional = !sampleLabs.includes(number);
  const prefix = isOptional ? 'every lab, ' : '';
  test(`${prefix}lab run ${file}`, (computer) => runLab(computer, file), { isOptional });
  if (!isOptional) test(`a learner finishes lab ${number}`, (computer) => takeLab(computer, number));
}

test('a learner plays a drill in cmd, and a trainer replays it', async (computer) => {
  await computer.type('kafka-lab drill start 1 --seed 3');
  const describe = 'kafka-topics --bootstrap-server localhost:9092,localhost:9093 --describe';
  assert.match(await computer.type(`${describe} --under-replicated-partitions`), /Topic: bookings/);
  assert.equal((await computer.run('kafka-lab events')).exitCode, 1, 'The drill must hide its cause');
  await computer.type('kafka-lab drill repair disk 1');
  await computer.type('kafka-lab drill diagnose slow-follower:1');
  assert.match(await computer.type('kafka-lab drill finish'), /100 of 100 points, passed/);
  await computer.type('kafka-lab drill hand-in --name "김 민수" --out "제출 1.json"');
  assert.match(await computer.type('kafka-lab lab report "제출 1.json"'), /김 민수.*\b100\b/);
  await computer.type('kafka-lab drill quit');
});

test('a learner solves an exercise in cmd, and skips another', async (computer) => {
  await computer.type('kafka-lab practice keep-for-days --seed 1');
  const [, command] = (await computer.type('kafka-lab lab solution')).split(/\r?\n/);
  await computer.type(command.trim());
  assert.match(await computer.type('kafka-lab lab check'), /✓ Done with the solution/);
  await computer.type('kafka-lab practice moves --seed 1');
  assert.match(await computer.type('kafka-lab lab skip'), /2\/\d+ +Kafka/);
  await computer.type('kafka-lab practice quit');
});

async function runLab(computer: Computer, file: string): Promise<void> {
  await computer.output(['kafka-lab', 'lab', 'run', join(packageFolder, 'fixtures', 'labs', file), '--yes', '--shell']);
}

async function takeLab(computer: Computer, number: number): Promise<void> {
  const readStatus = () => dataOf(computer, 'kafka-lab lab status');
  await computer.type(`kafka-lab lab start ${number}`);
  await computer.type('kafka-lab lab reset');
  const { steps } = await readStatus();
  for (let step = 1; step <= steps; step++) {
    while ((await readStatus()).step.question) await computer.type('kafka-lab lab answer 1');
    await typeSolution(computer);
    await computer.type('kafka-lab lab check');
    if (step < steps) await computer.type('kafka-lab lab next');
  }
  const { finished, stepsSkipped } = await readStatus();
  assert.deepEqual({ finished, stepsSkipped }, { finished: true, stepsSkipped: 0 });
  await computer.type('kafka-lab lab quit');
}

/** Types the shown commands into cmd, unless the lab asks for `kafka-lab shell`. Some of them show a refusal. */
async function typeSolution(computer: Computer): Promise<void> {
  const shown = await computer.type('kafka-lab lab solution');
  if (shown.includes('kafka-lab shell')) {
    const { commands } = await dataOf(computer, 'kafka-lab lab solution');
    await computer.run('kafka-lab shell', { input: `${commands.join('\n')}\n` });
  } else {
    for (const line of shown.match(/(?<=^ +\$ ).*/gm) ?? []) await computer.cmd(line);
  }
}

async function dataOf(computer: Computer, command: string) {
  return JSON.parse(await computer.output(`${command} --format json`)).data;
}
