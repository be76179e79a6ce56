import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';
import { browserPath, SiteBrowser } from '../../../site/browser';
import { expectWithinTimeLimit } from '../../../soon';
import { pictureFlaws } from './pictureFlaws';
import { startWeb } from './startWeb';

describe.skipIf(!browserPath)('the page in a browser', () => {
  const browser = new SiteBrowser();
  let sandbox: Sandbox;
  let page: Page;

  beforeEach(async ({ onTestFinished }) => {
    sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    sandbox.run('kafka-lab init --seed 7');
    sandbox.run(
      'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1',
    );
    sandbox.run('kafka-lab produce orders tea milk');
    const server = await startWeb(sandbox);
    onTestFinished(server.stop);
    // With motion, a playback would show each result later.
    const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });
    page = await context.newPage();
    // A violation of the page's content security policy is logged as an error too.
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(String(error)));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    onTestFinished(() => expect(errors).toEqual([]));
    await page.goto(server.address.href);
    await page.locator('.events li').first().waitFor({ state: 'attached' });
    await leader('orders-0').waitFor();
  });

  const leader = (partition: string) => page.locator(`[data-replica^="${partition}@"][data-role="leader"]`);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const open = (name: string) => page.locator('.partition-name', { hasText: name }).click();
  const broker = (id: number, status: string) =>
    page.locator(`.brokers [data-broker="${id}"][data-status="${status}"]`);

  test('shows brokers, leaders and records, and describes the element under the pointer', async () => {
    expect(await leader('orders-0').getAttribute('data-replica')).toBe('orders-0@1');
    expect(await page.locator('[data-broker]').count()).toBe(3);
    await open('orders-0');
    expect(await page.locator('[data-replica="orders-0@3"] .record').allTextContents()).toEqual(['tea', 'milk']);
    const lefts = await page
      .locator('.lane .record[data-offset="1"]')
      .evaluateAll((records) => records.map((each) => each.getBoundingClientRect().left));
    expect(lefts).toEqual([lefts[0], lefts[0], lefts[0]]);

    await page.locator('[data-replica="orders-0@1"]').focus();
    const description = page.locator('output');
    await description.filter({ hasText: 'Broker 1 leads orders-0' }).waitFor();
    await page.locator('[data-replica="orders-0@1"] .record').first().hover();
    await description.filter({ hasText: 'Record 0 "tea", acknowledged: It is committed' }).waitFor();
    await press('Details');
    await page.locator('.voter.active').hover();
    await description.filter({ hasText: 'Last: is the active controller (epoch 1)' }).waitFor();
  });

  test('plays the steps of a new command, which the user can pause and repeat', async () => {
    const caption = page.locator('.caption');
    // Only a command that follows the whole past is played, and the last command's caption needs that past.
    await caption.filter({ hasText: /acknowledg/i }).waitFor();
    await open('orders-1');
    const copies = () => page.locator('[data-replica^="orders-1@"] .record').count();
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    // The page itself clicks, because on a busy machine the playback could end before the test's click arrives.
    await page.evaluate(() => {
      new MutationObserver((_, observer) => {
        if (!document.querySelector('.caption')?.textContent.includes('writes "rice"')) return;
        observer.disconnect();
        document.querySelector<HTMLElement>('[aria-label="Pause"]')!.click();
      }).observe(document.body, { subtree: true, childList: true, characterData: true });
    });
    sandbox.run('kafka-lab produce orders rice --partition 1 --acks all');
    await caption.filter({ hasText: 'writes "rice"' }).waitFor();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    expect(await caption.textContent()).toContain('orders-1: The leader, broker 2, writes "rice"');
    expect(await page.locator('.bar').textContent()).toMatch(/^↺ Replay\d/);
    await press('back to live');
    expect(await caption.textContent()).toContain('orders-1: The producer gets its acknowledgement');
    for (const expected of [3, 3, 2, 1]) {
      await press('One step back');
      await expect.poll(copies).toBe(expected);
    }
    await press('One step forward');
    await caption.filter({ hasText: 'orders-1: The follower on broker' }).waitFor();
  });

  test('shows a failover without a reload, and can be dragged back to the time before it', async () => {
    sandbox.run('kafka-lab broker kill 1');
    sandbox.run('kafka-lab clock advance 20s');
    const movedMs = performance.now();
    await page.locator('[data-replica="orders-0@2"][data-role="leader"]').waitFor();
    await page.locator('[data-replica="orders-0@1"]:not([data-role="in-sync"]):not([data-role="leader"])').waitFor();
    expectWithinTimeLimit(performance.now() - movedMs, /* limit, ms */ 1000, /* label */ undefined, 'wall');

    await page.getByRole('button', { name: '● live' }).waitFor();
    const line = page.getByRole('slider', { name: 'Moment' });
    const box = (await line.boundingBox())!;
    await page.mouse.move(box.x + box.width - 4, box.y + box.height / 2);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 3, box.y + box.height / 2, { steps: 5 });
    await page.mouse.up();
    expect(await leader('orders-0').getAttribute('data-replica')).toBe('orders-0@1');
    await page.getByRole('button', { name: 'back to live' }).click();
    expect(await leader('orders-0').getAttribute('data-replica')).toBe('orders-0@2');
  });

  test('has a button that starts a broker, and shows its command until the next command', async () => {
    sandbox.run('kafka-lab broker stop 1');
    await broker(1, 'stopped').locator('.opener').click();
    await press('broker 1 start');
    await broker(1, 'alive').waitFor();
    await page.locator('[data-replica="orders-0@1"][data-role="in-sync"]').waitFor();
    expect(sandbox.run('kafka-lab events').stdout).toContain('$ kafka-lab broker start 1\n  broker 1: process started');

    expect(await page.locator('.answer code').textContent()).toBe('$ kafka-lab broker start 1');

    const places = () =>
      Promise.all(['More', 'Details'].map((name) => page.getByRole('button', { name }).boundingBox()));
    const before = await places();
    sandbox.run('kafka-lab fault slow-follower 3');
    await page.locator('.answer code').waitFor({ state: 'detached' });
    await page.locator('.chip', { hasText: 'acks=all waits' }).waitFor();
    expect(await places()).toEqual(before);
  });

  test('keeps the drawer and its metadata log closed until the user opens them', async () => {
    const record = page.locator('.records div').first();
    expect(await page.locator('.drawer').isVisible()).toBe(false);
    await press('Details');
    expect(await record.isVisible()).toBe(false);
    await page.getByText('Metadata log', { exact: true }).click();
    expect(await record.isVisible()).toBe(true);
  });

  test('works with the keyboard alone', async () => {
    for (const verb of ['stop', 'start']) sandbox.run(`kafka-lab broker ${verb} 1`);
    await page.reload();
    await page.locator('.events li').first().waitFor({ state: 'attached' });
    const focused = () => page.locator(':focus');
    const type = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const describes = (hasText: string) => page.locator('output', { hasText }).waitFor();
    while (!(await page.evaluate("document.activeElement.matches('.stage')"))) await type('Tab');
    await type('ArrowDown', 'Enter');
    await page.locator('.lane').first().waitFor();
    await type('ArrowDown', 'ArrowDown');
    await describes('Broker 2 leads orders-0');
    await type('Tab', 'Enter', 'Tab', 'Tab');
    expect(await focused().getAttribute('aria-label')).toBe('broker 2 kill');
    await type('Enter');
    await page.locator('.announcer', { hasText: /broker 2: process killed\..* broker 2 unavailable/ }).waitFor();
    await type('ArrowDown', 'Enter');
    await describes('Record 0 "tea"');
    await page.getByRole('slider').focus();
    await type('ArrowLeft');
    await broker(2, 'alive').waitFor();
    await type('End');
    await broker(2, 'killed').getByText('killed, noticed in').waitFor();
  });

  test('gives a screen reader each partition with its replicas and records', async () => {
    const partition = page.locator('.partition').first();
    const text = async () => (await partition.ariaSnapshot()).replaceAll(/\s+/g, ' ');
    expect(await text()).toMatch(/orders-0 ISR: 1,2,3.*broker 1, leader.*broker 3, follower.*tea: committed, 3 copies/);
    await open('orders-0');
    expect(await text()).toMatch(/broker 3.*follower log end offset 2, high watermark 2.*milk: committed, 3 copies/);
  });

  test('cuts nothing off at 360 and 640 pixels, and passes axe', async () => {
    sandbox.run('kafka-lab broker kill 2');
    await broker(2, 'killed').waitFor();
    await open('orders-1');
    await press('Details');
    await page.getByText('Metadata log', { exact: true }).click();
    for (const [width, colorScheme] of [
      [360, 'dark'],
      [640, 'light'],
    ] as const) {
      await page.setViewportSize({ width, height: 640 });
      await page.emulateMedia({ colorScheme });
      expect(await pictureFlaws(page), `${width} pixels`).toEqual([]);
    }
  });

  test('moves nothing if the user prefers reduced motion', async () => {
    const movingCount = () =>
      page.evaluate(
        () =>
          [...document.querySelectorAll('*')].filter((each) => getComputedStyle(each).transitionDuration !== '0s')
            .length,
      );
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    expect(await movingCount()).toBeGreaterThan(0);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    expect(await movingCount()).toBe(0);
  });

  test('continues with a new cluster that replaces this one, and says when there is none', async () => {
    sandbox.run('kafka-lab reset --yes');
    await page.locator('[data-replica]').first().waitFor({ state: 'detached' });
    await page.locator('[data-broker]').first().waitFor();

    sandbox.run('kafka-lab destroy --yes');
    await page.locator('p.no-cluster', { hasText: 'There is no cluster here' }).waitFor();
  });
});
