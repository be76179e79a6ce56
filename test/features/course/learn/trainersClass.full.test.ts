import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { oneLine, TypedShell } from '../labs/verdict/prompt';
import { eveningLabs, homeworkWithSlips, linesOfSteps, preparingLabs } from './trainersClass';

const deskOf = (shell: TypedShell) => join(shell.folder, 'work');

async function takeLabs(shell: TypedShell, numbers: readonly number[]): Promise<void> {
  for (const number of numbers) {
    await shell.type(`kafka-lab lab start ${number}`);
    for (const lines of linesOfSteps(number)) await shell.typeAll(...lines, 'kafka-lab lab next');
  }
}

test("the trainers' class: an evening, the homework, the hand-ins and the report", { timeout: 600_000 }, async () => {
  const kim = await TypedShell.open({}, ['learn']);
  kim.answer = '1';
  const file = join(deskOf(kim), 'kim-all.json');
  await takeLabs(kim, eveningLabs);
  await kim.type('kafka-lab lab hand-in --all --name kim');
  const ofEvening = join(kim.folder, 'evening.json');
  cpSync(file, ofEvening);

  await takeLabs(kim, preparingLabs);
  await kim.type('kafka-lab lab start 45');
  for (const [line, printed = ''] of homeworkWithSlips())
    expect(oneLine(await kim.type(line)), line).toContain(printed);
  const wrote = await kim.typeAll('cd logs', 'kafka-lab lab hand-in --all --name kim');
  expect(wrote.replace(/\s/g, '')).toContain(file.replace(/\s/g, ''));
  await kim.type('kafka-lab lab hand-in --name kim --out here.json');
  expect(await kim.type('ls *.json')).toMatch(/^here.json\n/);
  expect(readdirSync(deskOf(kim)).filter((name) => name.endsWith('.json'))).toEqual(['kim-all.json']);
  expect(readFileSync(file, 'utf8')).toContain('rolling-restart');
  await kim.close();

  const namesake = await TypedShell.open();
  await namesake.typeAll('kafka-lab lab start 45', 'answer 3', 'kafka-lab lab hand-in --all --name kim');
  await namesake.close();

  const trainer = await TypedShell.open();
  cpSync(ofEvening, join(deskOf(trainer), 'evening.json'));
  cpSync(file, join(deskOf(trainer), 'homework.json'));
  // A terminal lists only the first misses, and the page has all.
  const pageOfReport = async () => {
    await trainer.type('kafka-lab lab report . --out ../class.html');
    return oneLine(readFileSync(join(trainer.folder, 'class.html'), 'utf8'));
  };
  const report = await pageOfReport();
  expect(report).toContain('1 of 1 missed lab 45, the question in step 1');
  expect(report).not.toContain('two people');
  const csv = await trainer.type('kafka-lab lab report homework.json --format csv');
  expect(csv.match(/^kim,[\w-]+,\d+,yes,/gm)).toHaveLength(eveningLabs.length + preparingLabs.length + 1);
  expect(csv).toContain('kim,rolling-restart,5,yes,1 of 2,');

  cpSync(join(deskOf(namesake), 'kim-all.json'), join(deskOf(trainer), 'namesake.json'));
  expect(oneLine(await trainer.type('kafka-lab lab report .'))).toContain('kim (2): namesake.json');
  expect(await pageOfReport()).toContain('1 of 2 missed lab 45, the question in step 1');
});
