import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, test } from 'vitest';
import { pictureFlaws } from '../features/views/picture/pictureFlaws';
import { browserPath, openTab, runInEngine, SiteBrowser } from './browser';
import { SiteTerminal } from './terminal';

describe.skipIf(!browserPath)('the picture in the site', () => {
  const browser = new SiteBrowser();
  let page: Page;
  const run = async (line: string, tab = page) => expect(await runInEngine(tab, line)).toMatchObject({ exitCode: 0 });
  const broker = (id: number, status: string) => page.locator(`[data-broker="${id}"][data-status="${status}"]`);
  const choose = async (id: number, action: string) => {
    await page.locator(`[data-broker="${id}"] .opener`).click();
    await page.getByRole('button', { name: `broker ${id} ${action}` }).click();
  };

  beforeEach(async () => {
    page = await browser.open({ viewport: { width: 1366, height: 768 } });
    await page.locator('[data-replica="orders-0@1"]').waitFor();
  });

  test('shows records as text, follows its buttons and another tab, and changes its language', async () => {
    await run('kafka-topics --bootstrap-server localhost:9092 --alter --topic orders --partitions 3');
    await run('kafka-lab produce orders <b>tea</b> --partition 1');
    await page.locator('.record', { hasText: '<b>tea</b>' }).waitFor();
    expect(await page.locator('.record b').count()).toBe(0);

    await choose(2, 'stop');
    await broker(2, 'stopped').waitFor();
    await new SiteTerminal(page).waitForText('$ kafka-lab broker stop 2');
    expect(await pictureFlaws(page, '.cluster-picture')).toEqual([]);

    const other = await openTab(page.context());
    await run('kafka-lab broker start 2', other);
    await page.bringToFront();
    await broker(2, 'alive').waitFor();

    await page.getByRole('button', { name: 'Details' }).click();
    await page.getByRole('button', { name: '한국어' }).click();
    await page.locator('.cluster-picture .drawer', { hasText: '명령: kafka-lab broker start 2' }).waitFor();
    await page.getByRole('button', { name: 'English' }).click();
    await page.locator('.cluster-picture .drawer', { hasText: 'by kafka-lab broker start 2' }).waitFor();
  });

  test('lets the mouse alone lose a record, and leads back to the story', async () => {
    const terminal = new SiteTerminal(page);
    await choose(2, 'slow');
    await page.locator('.producer .opener').click();
    await page.getByRole('button', { name: /^acks=1/ }).click();
    await choose(1, 'kill');
    await page.locator('.advance').click();
    await page.locator('.remark', { hasText: '1 record lost m3' }).waitFor();
    // The dead leader still has its copy.
    const copy = page.locator('[data-replica="orders-0@1"] .tile[data-fate="lost"] > span');
    expect(await copy.evaluate((each) => getComputedStyle(each).textDecorationLine)).toBe('none');
    await terminal.waitForText(/slow-follower 2\n.*produce orders m3 --acks 1\n.*kill 1\n.*advance 10s/s);
    await page.getByTitle('kafka-lab undo 4').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo, and go back to the story' }).click();
    await page.locator('.site-story-button', { hasText: 'orders paid' }).waitFor();
  });

  const pick = async (label: string) => {
    await page.locator('.tolerance .opener').click();
    await page.getByRole('button', { name: `orders-0 ${label}` }).click();
  };

  test("shows a partition's numbers in the guide, and plays an accident until the learner goes back", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await pick('count the failures');
    await page.getByRole('button', { name: /^Lose a record, Power failures: 3/ }).click();
    const caption = page.locator('.site-accident .caption');
    await caption.getByText('A record is acknowledged.').waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    expect(await page.locator('.site-failures').evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    await page.getByRole('button', { name: 'to the end' }).click();
    await page.locator('.remark', { hasText: '1 record lost' }).waitFor();
    await page.locator('.site-accident-story [aria-current]', { hasText: 'Failures 1 to 3 of 3' }).waitFor();
    expect(await pictureFlaws(page, '.cluster-picture')).toEqual([]);
    await page.getByRole('button', { name: 'Back to my cluster' }).click();
    await page.locator('.record', { hasText: 'milk' }).first().waitFor();
    await page.locator('.site-story-button', { hasText: 'orders paid' }).waitFor();
  });

  test('keeps a lab that begins during an accident, and warns of a place that is not saved', async () => {
    await pick('play the accident');
    await page.locator('.site-accident .caption').waitFor();
    await page.getByRole('button', { name: /lab 1/ }).click();
    await page.getByRole('button', { name: 'Begin the lab' }).waitFor();
    expect(await page.locator('.site-accident').count()).toBe(0);
    await page.reload();
    await page.getByRole('button', { name: 'Begin the lab' }).waitFor();

    const terminal = new SiteTerminal(page);
    for (const line of ['cd /tmp', 'export KAFKA_LAB_HOME=/tmp/other', 'ln -s /tmp out && cd out']) {
      await terminal.enter(line);
      await page.getByText('is not saved').waitFor();
      await page.getByRole('button', { name: 'Back to my own work' }).click();
      await page.getByText('is not saved').waitFor({ state: 'detached' });
      await page.getByRole('button', { name: 'Begin the lab' }).waitFor();
    }
  });

  test('shows no old acknowledgement after a write that reached no leader', async () => {
    const action = page.locator('.cluster-picture .action');
    await action.getByText('✓ acknowledged').waitFor();
    const producer = 'kafka-console-producer --bootstrap-server localhost:9099 --topic orders';
    expect((await runInEngine(page, producer, { input: 'late\n' })).output).toContain('TimeoutException');
    await expect.poll(() => action.textContent()).not.toContain('acknowledge');
  });

  test('shows the second leader only after the question about it', async () => {
    await run('kafka-lab lab start 30');
    await page.getByRole('button', { name: 'Begin the lab' }).click();
    await run('kafka-lab fault cut 1 controllers');
    await run('kafka-lab clock advance 20s');
    await page.locator('[data-replica="orders-0@2"][data-leads="true"]').waitFor();
    const signs = page.locator('[data-replica="orders-0@1"][data-leads="true"], .watermark.apart');
    expect(await signs.count()).toBe(0);
    await run('kafka-lab lab answer 2');
    await expect.poll(() => signs.count()).toBe(2);
  });

  test('gives a consumer without commits a cursor, while it runs and until the next command', async () => {
    const terminal = new SiteTerminal(page);
    const cursor = page.locator('.cursor', { hasText: 'the consumer has read up to here' });
    const place = () => cursor.evaluate(({ style }) => Number.parseFloat(style.getPropertyValue('--at')));
    await terminal.enter('kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --from-beginning');
    const firstPlace = await place();
    await run('kafka-lab produce orders tea');
    await expect.poll(place).toBeGreaterThan(firstPlace);
    await terminal.press('Control+c');
    await terminal.waitFor('prompt');
    await cursor.waitFor();
    await run('kafka-lab produce orders milk');
    await cursor.waitFor({ state: 'detached' });
  });

  test('reads nothing while it is hidden', async () => {
    // A phone shows the picture beside the story. A new cluster ends the story.
    await new SiteTerminal(page).run('kafka-lab init --force');
    await page.setViewportSize({ width: 360, height: 740 });
    await page.locator('.cluster-picture').waitFor({ state: 'hidden' });
    // The page sees its new size in one frame, and stops reading after the next one.
    for (let frame = 0; frame < 3; frame++)
      await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))');
    await run('kafka-lab broker stop 3');
    // Nothing should happen, so there is no condition to wait for.
    await page.waitForTimeout(600);
    expect(await broker(3, 'alive').count()).toBe(1);
    await page.setViewportSize({ width: 1366, height: 768 });
    await broker(3, 'stopped').waitFor();
  });

  test('gives its place to the terminal during a drill, and says why in a narrow window', async () => {
    const terminal = new SiteTerminal(page);
    await terminal.run('kafka-lab drill start 1 --seed 1');
    await page.locator('.site-picture-pane').waitFor({ state: 'hidden' });
    await page.setViewportSize({ width: 600, height: 768 });
    await page.locator('.site-views button').nth(1).click();
    await page.locator('.no-cluster', { hasText: 'A drill is running' }).waitFor();
    expect(await page.locator('.cluster-picture').textContent()).toBe(
      "A drill is running. The picture would show the cause, so it is closed. Find the cause with Kafka's tools.",
    );
    await page.setViewportSize({ width: 1366, height: 768 });
    await terminal.run('kafka-lab drill quit');
    await page.locator('[data-replica="orders-0@1"]').waitFor();
  });

  test('does not say "likewise" of a partition that elects another broker', async () => {
    await run('kafka-lab init --force --seed 7 --clock manual');
    await run('kafka-topics --bootstrap-server localhost:9092 --create --topic pay --replica-assignment 1:2:3,1:3:2');
    await page.locator('[data-replica="pay-1@1"]').waitFor();
    await run('kafka-lab broker stop 1');
    const caption = page.locator('.caption', { hasText: 'Broker 2 is elected' });
    expect(await caption.textContent()).toMatch(/Broker 2 is elected.* One other partition changes too\./);
  });

  test('continues after a restart of the engine, which loses the click on a button', async () => {
    const terminal = new SiteTerminal(page);
    await terminal.waitFor('prompt');
    await page.workers()[0]!.evaluate('void setTimeout(() => { for (;;); })');
    await choose(1, 'kill');
    await terminal.waitFor('running');
    await Promise.all([page.waitForEvent('worker'), terminal.press('Control+c')]);
    await choose(3, 'stop');
    await broker(3, 'stopped').waitFor();
    expect(await broker(1, 'alive').count()).toBe(1);
  });
});
