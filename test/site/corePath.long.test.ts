import { describe, expect, test } from 'vitest';
import { courseLabs } from '../../src/features/course/labs/catalog/course';
import { projectFolder } from '../process/sandbox';
import { accessibilityProblems } from './accessibility';
import { browserPath, SiteBrowser } from './browser';
import { Visitor } from './visitor';

/** Does the current step with the guide's buttons: answers its questions, and runs the commands of its solution. */
async function doStep(visitor: Visitor): Promise<void> {
  const { guide, terminal } = visitor;
  const open = guide.locator('.site-choice, [name="answer"]');
  const answered = guide.locator('.site-answer');
  const heldBack = guide.getByText('A question follows.');
  while ((await open.or(heldBack).count()) > 0) {
    if (await heldBack.isVisible()) {
      await visitor.runNext();
      await terminal.waitFor('prompt');
      continue;
    }
    const count = await answered.count();
    if ((await guide.locator('.site-choice').count()) > 0) await open.first().click();
    else {
      await open.fill('1');
      await open.press('Enter');
    }
    await answered.nth(count).waitFor();
    await terminal.waitFor('prompt', 'reading');
  }
  const done = guide.locator('h3[data-done="true"]');
  const solution = guide.locator('.site-card', { has: visitor.page.getByRole('heading', { name: 'Solution' }) });
  // An answer can finish the step, but the guide says so only after the picture has caught up.
  const lesson = await visitor.lesson();
  if (lesson?.kind === 'lab' && lesson.step.isDone) return done.waitFor();
  await visitor.press('Solution');
  if (lesson?.kind === 'lab' && lesson.step.hasOpenPoints) await visitor.press('Open the solution');
  await solution.waitFor();
  for (const command of await solution.locator('.site-command').all()) await visitor.runCommand(command);
}

describe.skipIf(!browserPath)('a new user with only the HTML file', () => {
  const browser = new SiteBrowser();

  test('finishes the core path', { timeout: 900_000 }, async () => {
    const visitor = new Visitor(await browser.open());
    const { guide, terminal } = visitor;
    await visitor.playStory();
    const core = courseLabs(projectFolder, 'en').filter(({ isCore }) => isCore);
    for (const { number } of core) {
      const end = guide.getByRole('heading', { name: /^".*" is done\.$|^You are at the end of "/ });
      await visitor.press(new RegExp(`^Start lab ${number}(?::|$)`));
      await visitor.press('Begin the lab');
      const summary = guide.getByRole('button', { name: 'Show the summary' });
      while (!(await summary.isVisible())) {
        const title = await guide.locator('h3').textContent();
        const lesson = await visitor.lesson();
        // That step needs the lab's own folder, and its waits are no buttons.
        const skips = lesson.id === 'rolling-restart' && lesson.step.number === lesson.steps.length;
        if (!skips) await doStep(visitor);
        const output = await terminal.run(`kafka-lab lab ${skips ? 'skip' : 'next'}`);
        await expect
          .poll(async () => (await summary.isVisible()) || (await guide.locator('h3').textContent()) !== title, {
            timeout: 120_000,
            message: `lab ${number}, ${title}: ${output}`,
          })
          .toBe(true);
      }
      await summary.click();
      await end.waitFor();
    }
    await visitor.waitForText(guide, 'You have finished the core path.');
    await visitor.press('Labs');
    await visitor.waitForText(guide, `Core path ${core.length} of ${core.length} done`);
    expect(await accessibilityProblems(visitor.page)).toEqual([]);
  });

  test('passes a drill, and downloads the hand-in', async () => {
    const visitor = new Visitor(await browser.open());
    const { guide, terminal, page } = visitor;
    await visitor.press('Drills');
    await visitor.press(/^1 /);
    await guide.getByText('Your diagnosis').waitFor();
    expect(await guide.locator('.site-alarm').textContent()).not.toMatch(/slow|disk/);
    expect(await accessibilityProblems(page)).toEqual([]);

    const output = await terminal.run('kafka-topics --bootstrap-server localhost:9092 --describe');
    const brokers = [...output.matchAll(/Replicas: (\S+)\s+Isr: (\S+)/g)].flatMap(([, replicas, isr]) =>
      replicas!.split(',').filter((id) => !isr!.split(',').includes(id)),
    );
    await terminal.run(`kafka-lab drill repair disk ${brokers[0]}`);
    await guide.getByLabel('Cause').selectOption('slow-follower');
    await guide.getByLabel('The node, topic or group').fill(brokers[0]!);
    await visitor.press('Name the cause');
    await visitor.press('Finish the drill');
    await visitor.press('Finish the drill', visitor.dialog);
    await visitor.waitForText(guide, /You passed with \d+ points/);

    await guide.locator('summary', { hasText: 'Hand in' }).click();
    await guide.getByLabel('Your name').fill('Kim');
    await visitor.press('Hand in');
    const handIn = await visitor.download('Download');
    expect(JSON.parse(String(handIn.buffer))).toMatchObject({
      data: { name: 'Kim', handIns: [{ kind: 'drill-hand-in' }] },
    });
  });

  test('takes an exam, whose drills do not show their seeds', async () => {
    const visitor = new Visitor(await browser.open());
    const { guide, terminal } = visitor;
    await terminal.run('kafka-lab exam start example');
    for (const task of [1, 2, 3]) {
      await visitor.waitForText(guide, `task ${task} of 5`);
      await visitor.press(/^1\. /);
      await visitor.press('Next task');
      await visitor.press('Next task', visitor.dialog);
    }
    for (const task of [4, 5]) {
      await visitor.waitForText(guide, new RegExp(`task ${task} of 5[\\s\\S]*Your diagnosis`));
      expect(await guide.textContent()).not.toContain('seed');
      await guide.getByText('More', { exact: true }).click();
      await visitor.press('Skip the task');
      await visitor.press('Skip the task', visitor.dialog);
    }
    await guide.getByLabel('Your name').fill('Kim');
    await visitor.press('Hand in');
    expect((await visitor.download('Download')).name).toBe('Kim-all.json');
  });
});
