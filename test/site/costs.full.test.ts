import { describe, expect, test } from 'vitest';
import { browserPath, runInEngine, SiteBrowser } from './browser';
import { server } from './savingSteps';
import { SiteTerminal } from './terminal';
import { Visitor } from './visitor';

describe.skipIf(!browserPath)("the guide's buttons", { timeout: 300_000 }, () => {
  const browser = new SiteBrowser();
  const open = async () => {
    const visitor = new Visitor(await browser.open({ viewport: { width: 1500, height: 900 } }));
    await visitor.terminal.waitFor('prompt');
    return visitor;
  };
  const openFold = ({ guide }: Visitor, title: string) => guide.locator('summary', { hasText: title }).click();
  const expectQuestion = async (visitor: Visitor, label: string, cost: string) => {
    const before = await visitor.lesson();
    await visitor.press(label, visitor.guide);
    await visitor.waitForText(visitor.dialog, cost);
    await visitor.press('Cancel', visitor.dialog);
    expect(await visitor.lesson()).toEqual(before);
  };

  test('ask before they take back work or cost points', async () => {
    const visitor = await open();
    const { terminal, guide, dialog } = visitor;
    await terminal.run('kafka-lab lab start 1; kafka-lab lab skip');
    await visitor.waitForText(guide.locator('h3'), /^2\./);
    await openFold(visitor, 'Go back, skip or hand in');
    await expectQuestion(visitor, 'Start the step again', 'Your changes in this step are taken back');
    await expectQuestion(visitor, 'Previous step', 'returns to the beginning of an earlier step');
    await visitor.press('Previous step');
    await visitor.press('Previous step', dialog);
    await expect.poll(() => visitor.lesson()).toMatchObject({ step: { number: 1 } });

    await terminal.run('kafka-lab drill start 1 --seed 1');
    await openFold(visitor, 'More');
    await expectQuestion(visitor, 'Give up, and see the cause', 'The drill ends');
    await terminal.run('kafka-lab drill quit; kafka-lab exam start example');
    await visitor.waitForText(guide, 'task 1 of');
    await expectQuestion(visitor, 'Skip the task', 'You cannot return to this task');
    await visitor.press('Labs', guide);
    await openFold(visitor, 'Hand in');
    await guide.getByLabel('Your name').fill('kim');
    await expectQuestion(visitor, 'Hand in', 'your unfinished exam');
  });

  test("ask before they end an exam's drill or a running producer", async () => {
    const visitor = await open();
    const { terminal, guide, dialog, page } = visitor;
    await terminal.run('kafka-lab exam start example; for n in 1 2 3; do kafka-lab exam next --skip; done');
    await terminal.run('kafka-lab drill diagnose slow-follower:1');
    await expectQuestion(visitor, 'Next task', 'Your diagnosis and your repair both count');
    await terminal.run('kafka-lab exam hand-in --name kim');
    await guide.locator('.site-story-button').waitFor();

    await visitor.press('Open terminal 2');
    const producer = new SiteTerminal(page, 1);
    await producer.enter(`kafka-console-producer ${server} --topic orders`);
    await producer.waitFor('reading');
    await producer.enter('one');
    await guide.getByTitle('kafka-lab undo 1').waitFor();
    await terminal.run('kafka-lab broker stop 3');
    await producer.enter('two');
    await guide.getByTitle('kafka-lab undo 3').waitFor();
    await expectQuestion(visitor, 'Lose a record in one minute', 'This ends the commands that run in the terminals');
    await visitor.press('Close terminal 2');
    await visitor.waitForText(dialog, 'This ends the command that runs in terminal 2');
    await visitor.press('Cancel', dialog);
    await producer.waitFor('reading');

    await visitor.press('Undo, and go back to the story');
    await visitor.waitForText(dialog, 'kafka-lab redo 3');
    await visitor.press('Undo, and go back to the story', dialog);
    await guide.locator('.site-story-button').waitFor();
  });

  test.each([
    ['1', 1, `kafka-topics ${server} --create --topic orders`],
    ['3', 1, `echo ann:1 | kafka-console-producer ${server} --topic orders`],
    ['45', 3, 'kafka-server-stop'],
  ])('offer the repair that the terminal names, in lab %s', async (lab, step, mistake) => {
    const visitor = await open();
    const { terminal, guide, dialog } = visitor;
    await terminal.run(`kafka-lab lab start ${lab}`);
    await visitor.press('Begin the lab');
    if (step > 1) await terminal.run(`kafka-lab lab goto ${step}`);
    const answer = await terminal.run(mistake);
    expect(answer).toContain('✗');
    const main = guide.locator('.site-guide-foot .site-primary');
    await visitor.waitForText(main, 'Run the fix');
    const repair = (await main.getAttribute('title'))!;
    // At the prompt, the terminal names a command by its short word.
    expect(answer.slice(answer.indexOf('✗'))).toContain(repair.replace(/^kafka-lab (?:lab )?/, ''));
    await main.click();
    if (repair.startsWith('kafka-lab lab')) await visitor.press('Run the fix', dialog);
    await visitor.waitForText(main, /^Run$/);
  });

  test('do not count a skipped last step as done after the next command', async () => {
    const { terminal, page } = await open();
    for (const line of ['kafka-lab lab start 1', 'kafka-lab lab goto 5', 'skip']) await terminal.run(line);
    await terminal.run('kafka-lab status');
    const { output } = await runInEngine(page, 'kafka-lab lab list --format json');
    expect(JSON.parse(output).data[0].state).toBe('skipped');
  });

  test('offer the next lab after a finished one was reread', async () => {
    const visitor = await open();
    const create = `kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2`;
    for (const line of [
      'kafka-lab lab start 1',
      create,
      'kafka-lab lab goto 5',
      'skip',
      'kafka-lab lab start 1',
      'kafka-lab lab quit',
    ])
      await visitor.terminal.run(line);
    const { value } = await visitor.page.evaluate(() => kafkaLabEngine().lessons.wayOn(undefined, 'en'));
    expect(value.offers.find(({ kind }) => kind === 'lab').command).toBe('kafka-lab lab start 2');
  });

  test('load a cluster while both terminals are busy', async () => {
    const visitor = await open();
    const { terminal, page, dialog } = visitor;
    await terminal.run('kafka-lab export mine.klab');
    await terminal.run(`kafka-topics ${server} --create --topic busy`);
    await terminal.enter(`kafka-console-producer ${server} --topic busy`);
    await terminal.waitFor('reading');
    await visitor.press('Open terminal 2');
    const second = new SiteTerminal(page, 1);
    await second.enter(`kafka-console-consumer ${server} --topic busy --from-beginning`);
    await terminal.enter('hello');
    await second.waitForText(/^hello/m);
    await visitor.press('Files');
    await visitor.press('Load the cluster: mine.klab');
    await visitor.waitForText(dialog, 'This ends the commands that run in the terminals');
    await visitor.press('Load the cluster', dialog);
    // A command that looks too early would have the cluster open, and so prevent the import.
    await expect
      .poll(async () => `${await terminal.text()}\n${await second.text()}`)
      .toMatch(/mine\.klab --force\n.*\$/s);
    for (const each of [terminal, second]) await each.waitFor('prompt');
    expect((await runInEngine(page, `kafka-topics ${server} --list`)).output).toBe('orders\n');
  });

  test('keep the result of a round in view', async () => {
    const visitor = await open();
    const { terminal, guide, dialog } = visitor;
    await terminal.run('kafka-lab practice find-stopped-brokers --seed 1');
    for (const line of ['hint', 'hint']) await terminal.run(line);
    await expectQuestion(visitor, 'Show the command', 'counts as missed');
    await visitor.press('Skip the exercise');
    await visitor.press('Skip the exercise', dialog);
    await visitor.press('Finish the round');
    await visitor.waitForText(guide.locator('h3'), 'You knew 0 of 1');
    await terminal.run('seq 200');
    await visitor.waitForText(guide.locator('h3'), 'You knew 0 of 1');
    await visitor.press('Close the result');
    await expect.poll(() => guide.textContent()).not.toContain('You knew');
  });
});
