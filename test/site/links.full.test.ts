import { randomBytes } from 'node:crypto';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { server, User } from '../features/course/share/user';
import { accessibilityProblems } from './accessibility';
import { browserPath, runInEngine, SiteBrowser } from './browser';
import { SiteTerminal } from './terminal';
import { Visitor } from './visitor';

const listTopics = `kafka-topics ${server} --list`;
const markup = '<img/src=x/onerror=document.title=1>';
const readRecords = (topic: string) =>
  `kafka-console-consumer ${server} --topic ${topic} --from-beginning --max-messages 1 --property print.timestamp=true`;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const choose = (page: Page, name: string) => new Visitor(page).choose(name);
const outputIn = async (page: Page, line: string) => (await runInEngine(page, line)).output;

/** Compares what the page and the command line print about the clusters that they use. */
async function expectSameBytes(page: Page, user: User, topic: string): Promise<void> {
  for (const line of ['kafka-lab events --format json', `kafka-topics ${server} --describe`]) {
    expect(await outputIn(page, line)).toBe(await user.ok(line));
  }
  const record = /^CreateTime.*/m.exec(await user.ok(readRecords(topic)))![0];
  expect(await outputIn(page, readRecords(topic))).toContain(record);
}

describe.skipIf(!browserPath)('links in the page', () => {
  const browser = new SiteBrowser();

  test("open a link of the command line after consent, and keep it apart from the user's work", async () => {
    const sender = new User();
    await sender.ok(
      'kafka-lab init --seed 3 --clock script',
      `kafka-topics ${server} --create --topic theirs --replication-factor 3`,
    );
    await sender.ok(`kafka-lab produce theirs '${markup}\u202e'`, 'kafka-lab broker stop 3');
    const fragment = `#${(await sender.link()).split('#')[1]}`;
    const page = await browser.open({ fragment: fragment.slice(0, -5) });
    expect(await page.getByRole('alert').textContent()).toContain('The link is cut off or was changed');
    await page.keyboard.press('Escape');

    const producer = new SiteTerminal(page);
    await producer.enter(`kafka-console-producer ${server} --topic orders`);
    await producer.waitFor('reading');
    await page.evaluate(`location.hash = '${fragment}'`);
    await page.getByText('This ends the commands that run in the terminals').waitFor();
    expect(await page.locator('.site-link-commands').textContent()).toContain(`produce theirs '${markup}\\u202e'`);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await outputIn(page, listTopics)).toBe('orders\n');
    await press(page, 'Open the link');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.getByText('This cluster came with a link').waitFor();
    await producer.waitFor('prompt');
    await expectSameBytes(page, sender, 'theirs');

    await runInEngine(page, `kafka-topics ${server} --create --topic added`);
    await page.reload();
    await page.getByText('You are in an opened link').waitFor();
    expect(await page.getByRole('dialog').count()).toBe(0);
    expect(await outputIn(page, listTopics)).toContain('added');
    await press(page, 'Back to my own work');
    await page.getByText('You are in an opened link').waitFor({ state: 'detached' });
    expect(await outputIn(page, listTopics)).toBe('orders\n');
  });

  test('make a link for the command line, open a pasted one, and offer an export', async () => {
    const page = await browser.open();
    const terminal = new SiteTerminal(page);
    await terminal.enter(`kafka-console-producer ${server} --topic typed`);
    await terminal.waitForText('>');
    await terminal.enter('주문');
    await terminal.press('Control+D');
    await terminal.waitFor('prompt');
    await terminal.run(`for i in $(seq 300); do echo m$i; done | kafka-console-producer ${server} --topic typed`);
    await choose(page, 'Share');
    const link = await page.getByRole('textbox', { name: 'The link' }).inputValue();
    expect(link).toMatch(/^kafka-lab\.html#kl1x/);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    expect(await terminal.run('kafka-lab share')).toContain(link);
    await terminal.type('kafka-lab open --yes ');
    await terminal.paste(link);
    await terminal.press('Enter');
    await page.getByText('You are in an opened link').waitFor();
    const receiver = new User();
    expect(await receiver.run(`kafka-lab open --yes '${link}'`)).toMatchObject({ stderr: '', exitCode: 0 });
    await expectSameBytes(page, receiver, 'typed');

    const input = randomBytes(30_000).toString('hex');
    await runInEngine(page, `kafka-console-producer ${server} --topic typed`, { input });
    await choose(page, 'Share');
    const download = page.waitForEvent('download');
    await press(page, 'Download the export');
    expect((await download).suggestedFilename()).toBe('cluster.klab');
    await page.keyboard.press('Escape');

    await choose(page, 'Open a link');
    await page.getByRole('textbox', { name: 'The link' }).fill(await receiver.link('--lab 1'));
    await press(page, 'Show its commands');
    await press(page, 'Open the link');
    await page.getByText('The link is open.').waitFor();
    expect((await runInEngine(page, 'kafka-lab lab --format json')).output).toContain('"step"');
  });
});
