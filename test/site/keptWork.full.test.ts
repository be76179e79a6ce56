import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { browserPath, openTab, SiteBrowser } from './browser';
import { SiteTerminal } from './terminal';
import { Visitor } from './visitor';

const server = '--bootstrap-server localhost:9092';

describe.skipIf(!browserPath)('work in the page', { timeout: 300_000 }, () => {
  const browser = new SiteBrowser();
  const open = async (locale = 'en-US') => {
    const visitor = new Visitor(await browser.open({ locale, viewport: { width: 1500, height: 900 } }));
    await visitor.terminal.waitFor('prompt');
    return visitor;
  };
  const openFold = ({ guide }: Visitor, title: string) => guide.locator('summary', { hasText: title }).click();
  const openTabOfGuide = ({ page }: Visitor, name: string) => page.getByText(name, { exact: true }).first().click();

  test("the editor keeps its text over a reload, another tab's change, and a file with the same name", async () => {
    const visitor = await open();
    const { page, terminal, dialog } = visitor;
    page.on('dialog', (question) => question.accept());
    await terminal.run('echo first > notes.txt');
    await terminal.enter('nano notes.txt');
    const text = dialog.getByLabel('Text of the file');
    await text.fill('mine');
    const otherTab = new SiteTerminal(await openTab(page.context()));
    await expect.poll(() => otherTab.run('cat notes.txt')).toBe('first');
    await otherTab.run('echo other > notes.txt');
    await otherTab.run('true');
    await page.reload();
    expect(await text.inputValue()).toBe('mine');
    await terminal.waitFor('prompt');
    await visitor.press('Save');
    await visitor.waitForText(dialog, 'The file has changed since you opened it');
    await visitor.press('Save');
    await text.waitFor({ state: 'detached' });
    expect(await terminal.run('cat notes.txt; echo')).toContain('mine');

    await visitor.press('Files');
    await visitor.press('New file');
    await dialog.getByLabel('Name of the file').fill('notes.txt');
    await text.fill('new');
    await visitor.press('Save');
    await visitor.waitForText(dialog, 'There is a file notes.txt already');
  });

  test('the guide ticks only what the terminal accepts, and a finished lab keeps its score', async () => {
    const visitor = await open();
    const { terminal, guide, dialog } = visitor;
    const next = guide.locator('[data-state="next"]');
    await terminal.run('kafka-lab lab start 1');
    await visitor.press('Begin the lab');
    expect(await terminal.run(`kafka-topics ${server} --create --topic orders`)).toContain('✗');
    expect(await visitor.lesson()).toMatchObject({ step: { ticks: [] } });
    await terminal.run(`kafka-topics ${server} --delete --topic orders`);
    await visitor.waitForText(next, '--replica-assignment');
    await visitor.runNext();
    await terminal.waitFor('prompt');
    await terminal.run('reset');
    await visitor.waitForText(next, '--replica-assignment');
    await visitor.runNext();
    expect(await terminal.run('undo')).toContain('Took back');
    expect(await terminal.run('redo')).toContain('Repeated');
    await terminal.run('next');

    await visitor.waitForText(guide.locator('h3'), /^2\./);
    await openFold(visitor, 'Go back, skip or hand in');
    await visitor.press('Skip the step');
    await visitor.press('Cancel', dialog);
    expect(await visitor.lesson()).toMatchObject({ step: { number: 2 } });
    await visitor.press('Skip the step');
    await visitor.press('Skip the step', dialog);
    await terminal.waitForText('Step 2 is skipped');
    const score = /Score: (\d+%)/.exec(await terminal.run('skip; skip; skip'))![1];
    await openTabOfGuide(visitor, 'Labs');
    await visitor.press(/A topic, and how to read/, guide);
    await terminal.waitForText('It begins again');
    await terminal.run('kafka-lab lab hand-in --name kim');
    expect(await terminal.run('kafka-lab lab report . --format csv')).toContain(`,${score},1 of 2`);

    await terminal.run('kafka-lab lab start 45');
    await terminal.run('kafka-lab lab goto 3');
    await terminal.run('cp -p broker-1.properties broker-1.properties.before');
    await terminal.run("printf '\\n%s\\n' 'auto.create.topics.enable=false' > broker-1.properties");
    expect(await visitor.lesson()).toMatchObject({ step: { ticks: [0] } });
  });

  test('a drill and a round ask before they are lost', async () => {
    const visitor = await open();
    const { terminal, page, dialog, guide } = visitor;
    await terminal.run('kafka-lab drill start 1 --seed 1');
    expect(await terminal.run('kafka-lab lab hand-in --all --name kim')).toContain('Finish it first');
    await guide.locator('select').selectOption({ index: 1 });
    await guide.getByLabel('The node, topic or group that has it').fill('1');
    await visitor.press('Name the cause');
    await visitor.press('Finish the drill');
    await visitor.press('Finish the drill', dialog);
    await terminal.waitForText('Finish anyway?');
    await terminal.waitFor('reading');
    await page.keyboard.type('n\n');
    await terminal.waitForText('The drill goes on');
    await openFold(visitor, 'More');
    await visitor.press('Leave the drill');
    await visitor.waitForText(dialog, 'The drill ends without a score');
    await visitor.press('Leave the drill', dialog);
    await terminal.waitForText('You have left the drill');

    await terminal.run('kafka-lab practice topics --seed 1');
    await openTabOfGuide(visitor, 'Practice');
    await visitor.press(/Leader elections/, guide);
    await visitor.waitForText(dialog, 'A new round replaces');
  });

  test('the subjects of practice are Korean', async () => {
    const visitor = await open('ko-KR');
    await openTabOfGuide(visitor, '연습');
    await visitor.waitForText(visitor.guide.locator('.site-list'), /토픽.*설정.*브로커.*리더 선출/);
  });

  test('the picture kills a broker while both terminals are busy', async () => {
    const visitor = await open();
    const { terminal, page } = visitor;
    await terminal.run(`kafka-topics ${server} --create --topic busy --replica-assignment 1:2:3`);
    await terminal.enter(`kafka-console-producer ${server} --topic busy`);
    await terminal.waitFor('reading');
    await visitor.press('Open terminal 2');
    const second = new SiteTerminal(page, 1);
    await second.enter(`kafka-console-consumer ${server} --topic busy --from-beginning`);
    await terminal.enter('hello');
    await second.waitForText(/^hello/m);
    await page.locator('.broker[data-broker="1"] .opener').first().click();
    await visitor.press('broker 1 kill');
    await expect
      .poll(() => page.evaluate(() => kafkaLabEngine().run({ name: 'kafka-lab', argv: ['assert', 'broker 1 killed'] })))
      .toMatchObject({ exitCode: 0 });
    await terminal.waitFor('reading');
  });

  test("the README's story works if its blocks are pasted", async () => {
    const { terminal } = await open();
    const readme = readFileSync(join(import.meta.dirname, '../../README.md'), 'utf8');
    const story = readme.slice(readme.indexOf('```console')).split(/^## /m)[0]!;
    const blocks = Array.from(story.matchAll(/```console\n(.*?)```/gs), ([, block]) => block!);
    expect(blocks.length).toBeGreaterThan(3);
    const words = (text: string) => text.replace(/\s+/g, ' ');
    for (const block of blocks) {
      const earlier = (await terminal.text()).split('\n').length;
      await terminal.run(block);
      const printed = words((await terminal.text()).split('\n').slice(earlier).join('\n'));
      for (const line of block.split('\n').filter((each) => /^(?:Created|Completed|Successfully|\tTopic)/.test(each)))
        expect(printed).toContain(words(line));
    }
  });
});
