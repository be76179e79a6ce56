// Labs and a drill, as authors and learners use them.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Computer, packageFolder } from './computer';
import { test } from './harness';
import { settings } from './settings';

/** Lab 1 works in cmd. Lab 14 writes JSON files, and lab 33 has here-documents and servers in the background. */
const sampleLabs = [1, 14, 33];

const labFiles = readdirSync(join(settings.projectFolder, 'fixtures', 'labs')).filter((name) =>
  /^[^.]+\.md$/.test(name),
);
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
  assert.match(await computer.type('kafka-lab lab report --drills "제출 1.json"'), /김 민수.*\b100\b/);
  await computer.type('kafka-lab drill quit');
});

async function runLab(computer: Computer, file: string): Promise<void> {
  await computer.output(['kafka-lab', 'lab', 'run', join(packageFolder, 'fixtures', 'labs', file), '--yes', '--shell']);
}

/** Types the solution of each step into cmd, or into `kafka-lab shell` if the step says that it needs that shell. */
async function takeLab(computer: Computer, number: number): Promise<void> {
  const dataOf = async (command: string) => JSON.parse(await computer.output(`${command} --format json`)).data;
  let shown = await computer.type(`kafka-lab lab start ${number}`);
  for (let isFirst = true; ; isFirst = false) {
    let status = await dataOf('kafka-lab lab status');
    while (status.step.question) {
      shown += await computer.type('kafka-lab lab answer 1');
      status = await dataOf('kafka-lab lab status');
    }
    if (isFirst) await computer.type('kafka-lab lab reset');
    const { commands } = await dataOf('kafka-lab lab solution');
    // Some commands of a lab show a refusal, so only the check decides.
    if (shown.includes('kafka-lab shell')) await computer.run('kafka-lab shell', { input: `${commands.join('\n')}\n` });
    else for (const command of commands) await computer.cmd(command);
    await computer.type('kafka-lab lab check');
    if (status.step.number === status.steps) break;
    shown = await computer.type('kafka-lab lab next');
  }
  const { finished, stepsSkipped } = await dataOf('kafka-lab lab status');
  assert.deepEqual({ finished, stepsSkipped }, { finished: true, stepsSkipped: 0 });
  await computer.type('kafka-lab lab quit');
}
