import { request } from 'node:http';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Sandbox } from '../../process/sandbox';
import { browserPath, launchOptions } from '../../site/chromium';
import { expectWithinTimeLimit } from '../../soon';
import { pictureFlaws } from './pictureFlaws';
import { startWeb } from './startWeb';

if (!browserPath) console.warn('No chromium on the PATH: the page is not tested in a browser.');

const sandbox = new Sandbox();
/** The processes to stop after the tests. */
const servers: { stop(): void }[] = [];
let address: URL;

async function startServer(command: string): Promise<URL> {
  const server = await startWeb(sandbox, command);
  servers.push(server);
  return server.address;
}

/** Sends a GET request, or a POST request if there is a body. Returns the HTTP status. */
function status(url: URL, headers: Readonly<Record<string, string>> = {}, body?: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { method: body === undefined ? 'GET' : 'POST', headers }, (response) => {
      response.resume();
      response.destroy();
      resolve(response.statusCode!);
    });
    asked.on('error', reject);
    asked.end(body);
  });
}

beforeAll(async () => {
  sandbox.run('kafka-lab init --seed 7');
  sandbox.run(
    'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1',
  );
  sandbox.run('kafka-lab produce orders tea milk');
  address = await startServer('kafka-lab web');
});

afterAll(() => {
  for (const server of servers) server.stop();
  sandbox.remove();
});

describe('the web server of the page', () => {
  /** The page's address with another path. It keeps the token. */
  const at = (path: string) => Object.assign(new URL(address), { pathname: path });

  test('answers requests at its address with the token, and refuses others', async () => {
    expect(await status(address)).toBe(200);
    expect(await status(new URL('/', address))).toBe(403);
    expect(await status(new URL('/events?token=wrong', address))).toBe(403);
    expect(await status(new URL('/act', address), {}, '{"name":"kill","id":2}')).toBe(403);
  });

  test('refuses a foreign Host or Origin, also with the token', async () => {
    expect(await status(address, { Host: `evil.example:${address.port}` })).toBe(403);
    expect(await status(at('/events'), { Origin: 'http://evil.example' })).toBe(403);
    expect(await status(at('/act'), { Origin: 'null' }, '{"name":"kill","id":2}')).toBe(403);
    expect(await status(address, { Host: `localhost:${address.port}` })).toBe(200);
  });

  test('runs only the commands of its buttons, and none if it is read-only', async () => {
    const answers = async (body: string) => (await fetch(at('/act'), { method: 'POST', body })).text();
    // The server answers null if the body is not the action of a button.
    for (const body of ['{"name":"destroy"}', '{"name":"kill","id":"1 2"}', '{"name":"toString"}', '[]', '"kill"'])
      expect(await answers(body)).toBe('null');
    const readOnly = await startServer('kafka-lab web --read-only');
    expect(await status(Object.assign(readOnly, { pathname: '/act' }), {}, '{"name":"kill","id":2}')).toBe(403);
    expect(sandbox.run('kafka-lab status').stdout).not.toContain('killed');
  });
});

describe.skipIf(!browserPath)('the page in a browser', () => {
  let browser: Browser;
  let page: Page;
  const pageErrors: string[] = [];

  beforeAll(async () => {
    browser = await chromium.launch(launchOptions);
    page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    page.on('pageerror', (error) => pageErrors.push(String(error)));
    page.on('console', (message) => message.type() === 'error' && pageErrors.push(message.text()));
    await page.goto(address.href);
  });
  afterAll(() => browser?.close());

  const leader = (partition: string) => page.locator(`[data-replica^="${partition}@"].leader`);

  test('shows brokers, leaders and records', async () => {
    await leader('orders-0').waitFor();
    expect(await leader('orders-0').getAttribute('data-replica')).toBe('orders-0@1');
    // A `.roof` is the header of a broker's column.
    expect(await page.locator('.roof').count()).toBe(3);
    expect(await page.locator('[data-replica="orders-0@3"] .record .value').allTextContents()).toEqual(['tea', 'milk']);
  });

  test('describes the element under the pointer, with the reason for its state', async () => {
    await page.locator('[data-replica="orders-0@1"] .role').hover();
    const description = page.locator('output');
    await description.filter({ hasText: 'Broker 1 leads orders-0' }).waitFor();
    await page.locator('[data-replica="orders-0@1"] .record').first().hover();
    await description.filter({ hasText: 'Record 0 "tea", acknowledged: It is committed' }).waitFor();
    await page.locator('.voter.active').hover();
    await description.filter({ hasText: 'Last: is the active controller (epoch 1)' }).waitFor();
  });

  test('plays the steps of a new command, which the user can pause and repeat', async () => {
    const caption = page.locator('.caption');
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const copies = () => page.locator('[data-replica^="orders-1@"] .record').count();
    await page.mouse.move(0, 0);
    sandbox.run('kafka-lab produce orders rice --partition 1 --acks all');
    // The page itself clicks, because on a busy machine the playback could end before the test's click arrives.
    await page.waitForFunction(() => {
      if (!document.querySelector('.caption')?.textContent.startsWith('1/5')) return false;
      document.querySelector<HTMLElement>('[aria-label="Pause"]')!.click();
      return true;
    });
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    expect(await caption.textContent()).toContain('1/5 orders-1: The leader, broker 2, writes "rice"');
    await press('back to live');
    expect(await caption.textContent()).toContain('5/5 orders-1: The producer gets its acknowledgement');
    for (const expected of [3, 3, 2, 1]) {
      await press('One step back');
      await expect.poll(copies).toBe(expected);
    }
    await press('One step forward');
    await caption.filter({ hasText: '2/5 orders-1: The follower on broker' }).waitFor();
  });

  test('shows changes of another process within a second: a new leader and a smaller ISR', async () => {
    // A playback would show the result later.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.getByRole('button', { name: 'back to live' }).click();
    sandbox.run('kafka-lab broker kill 1');
    sandbox.run('kafka-lab clock advance 20s');
    const movedMs = performance.now();
    await page.locator('[data-replica="orders-0@2"].leader').waitFor();
    await page.locator('[data-replica="orders-0@1"]:not(.in-sync):not(.leader)').waitFor();
    expectWithinTimeLimit(performance.now() - movedMs, /* limit, ms */ 1000, /* label */ undefined, 'wall');
  });

  test('can be dragged back to any moment, and returns to the present', async () => {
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

  test('has a button that starts a broker with the same command that a user could type', async () => {
    await page.getByRole('button', { name: 'broker 1 start' }).click();
    await page.locator('[data-replica="orders-0@1"].in-sync').waitFor();
    expect(sandbox.run('kafka-lab events').stdout).toContain('by kafka-lab broker start 1');
  });

  test('shows the command of a button while the pointer is still on the broker', async () => {
    expect(await page.locator('.answer code').textContent()).toBe('$ kafka-lab broker start 1');
  });

  test('removes the command of a button after the next command, and keeps the buttons in place', async () => {
    const places = () =>
      Promise.all(['Undo', 'broker 3 kill'].map((name) => page.getByRole('button', { name }).boundingBox()));
    const before = await places();
    sandbox.run('kafka-lab fault slow-follower 3');
    await page.locator('.answer code').waitFor({ state: 'detached' });
    await page.locator('.chip', { hasText: 'a fault is active' }).waitFor();
    expect(await places()).toEqual(before);
    sandbox.run('kafka-lab fault clear');
  });

  test('keeps the metadata log closed until the user opens it', async () => {
    const record = page.locator('.records div').first();
    expect(await record.isVisible()).toBe(false);
    await page.getByText('Metadata log', { exact: true }).click();
    expect(await record.isVisible()).toBe(true);
  });

  test('works with the keyboard alone', async () => {
    await page.reload();
    await page.locator('.events li').first().waitFor();
    const focused = () => page.locator(':focus');
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const describes = (hasText: string) => page.locator('output', { hasText }).waitFor();
    while (!(await page.evaluate("document.activeElement.matches('.brokers')"))) await press('Tab');
    await press('ArrowDown', 'ArrowRight', 'ArrowDown');
    await describes('Broker 2 leads orders-0');
    await press('Enter');
    await describes('Record 0 "tea"');
    await press('ArrowUp', 'Tab', 'Tab');
    expect(await focused().getAttribute('aria-label')).toBe('broker 2 kill');
    await press('Enter');
    await page.locator('[aria-label="broker 2 start"]:focus').waitFor();
    await page.locator('.announcer', { hasText: 'broker 2: process killed. broker 2 unavailable' }).waitFor();
    await page.getByRole('slider').focus();
    await press('ArrowLeft');
    await page.getByRole('columnheader', { name: 'broker 2, alive' }).waitFor();
    await press('End');
    await page.getByRole('columnheader', { name: 'broker 2, killed, not noticed for' }).waitFor();
  });

  test('gives a screen reader the partitions as a table', async () => {
    const row = page.getByRole('row', { name: /^orders-0 ISR: \d,\d,\d min.insync.replicas=1/ });
    expect(await row.getByRole('cell').nth(1).ariaSnapshot()).toContain(
      '★ leader log end offset 2, high watermark 2 tea: committed, 3 copies milk: committed, 3 copies',
    );
  });

  test('cuts nothing off at 360 and 640 pixels, and passes axe', async () => {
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

  test('continues with a new cluster that replaces this one', async () => {
    sandbox.run('kafka-lab reset --yes');
    await page.locator('[data-replica]').first().waitFor({ state: 'detached' });
    await page.locator('.roof').first().waitFor();
  });

  test('says that there is no cluster after it was destroyed', async () => {
    sandbox.run('kafka-lab destroy --yes');
    expect(await page.locator('p.no-cluster').textContent()).toContain('There is no cluster here');
  });

  test('follows its own content security policy and logs no error', () => expect(pageErrors).toEqual([]));
});
