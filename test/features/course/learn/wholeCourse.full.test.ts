import { existsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { courseLabs } from '../../../../src/features/course/labs/catalog/course';
import { bundledLab } from '../../../../src/features/course/labs/catalog/labCatalog';
import { solutionOf } from '../../../../src/features/course/labs/running/solutions';
import { projectFolder } from '../../../process/sandbox';
import { TypedShell } from '../labs/verdict/prompt';

const core = courseLabs(projectFolder, 'en').filter(({ isCore }) => isCore);
const server = '--bootstrap-server localhost:9092';

/** Does the first step, which makes the lab count, and skips the others. */
async function takeLab(shell: TypedShell, number: number): Promise<void> {
  expect(shell.prompt).toContain(`lab ${number}.1 $`);
  const { steps, frontMatter } = bundledLab(projectFolder, String(number))!.lab;
  await shell.typeAll(...solutionOf(steps[0]!, { profile: frontMatter.profiles[0]!, variant: 0 }), 'answer', 'next');
  for (const step of steps.slice(1)) {
    expect(shell.prompt).toContain(`lab ${number}.${step.number} $`);
    await shell.type('skip');
  }
}

/** Skips offers until this one comes, and takes it. */
async function take(shell: TypedShell, offer: string): Promise<string> {
  for (let skips = 0; skips < 3 && !shell.printed.includes(`Next: ${offer}`); skips++) await shell.type('skip');
  expect(shell.printed).toContain(`Next: ${offer}`);
  return shell.type('');
}

test('learn alone leads through the core path, a round and a drill, in other folders and on other days', async () => {
  let shell = await TypedShell.open({}, ['learn']);
  const XDG_DATA_HOME = shell.folder;
  const { now } = Date;
  let days = 0;
  Date.now = () => now() + days * 86_400_000;
  onTestFinished(() => {
    Date.now = now;
  });
  const comeBackElsewhere = async () => {
    await shell.close();
    expect(existsSync(shell.home)).toBe(false);
    days += 2;
    shell = await TypedShell.open({ XDG_DATA_HOME }, ['learn']);
    shell.answer = '1';
  };

  await takeLab(shell, 1);
  await take(shell, 'Practise what lab 1');
  const table = await shell.type(
    `kafka-topics ${server} --describe --topic ${/does `?([\w.-]+)/.exec(shell.printed)![1]}`,
  );
  expect(await shell.type(/PartitionCount: (\d+)/.exec(table)![1]!)).toContain('Right.');
  expect(await shell.typeAll('', 'skip', '', 'skip', '')).toMatch(/You knew 1 of 3.*Exercises due: 2/s);

  await comeBackElsewhere();
  expect(shell.printed).toMatch(/Core path: 1 of \d+ labs.*Exercises due: 3/);
  for (const { number } of core.slice(1)) {
    await take(shell, `Start lab ${number}:`);
    if (number === 4) await comeBackElsewhere();
    await takeLab(shell, number);
  }
  expect(shell.printed).toContain(
    `You have finished the core path.\nCore path: ${core.length} of ${core.length} labs.`,
  );
  expect(await take(shell, 'See what you can do now')).toContain('Labs with skipped steps: 1, 2,');
  expect(await take(shell, 'Read the guide for real clusters')).toContain('kafka-server-stop');

  await take(shell, 'Start your first drill');
  await comeBackElsewhere();
  expect(shell.prompt).toContain('drill $');
  await shell.type('kafka-lab drill finish --give-up');
  await take(shell, 'Review the missed questions');
  await take(shell, 'Start lab 11:');
  expect(shell.prompt).toContain('lab 11.1 $');
});
