import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { browserPath, openTab, runInEngine, SiteBrowser, siteAddress, siteFolder } from './browser';
import { serveFolder, withoutAdvanceLoading } from './staticServer';

async function startServer() {
  const server = await serveFolder(siteFolder());
  onTestFinished(server.close);
  return server;
}

/** Tries each way to reach an address from the page and from its worker. Returns when all of them have ended. */
async function tryToReach(page: Page, address: string): Promise<void> {
  await runInEngine(page, 'kafka-lab --version');
  const connect = async ([base, from]: string[]) => {
    await fetch(`${base}${from}-fetch`, { mode: 'no-cors' }).catch(() => undefined);
    await new Promise((resolve) => {
      new WebSocket(`${base!.replace('http', 'ws')}${from}-socket`).onerror = resolve;
    }).catch(() => undefined);
  };
  await page.evaluate(connect, [address, 'page']);
  await page.workers()[0]!.evaluate(connect, [address, 'worker']);
  await page.evaluate(
    (base) => new Promise((resolve) => Object.assign(new Image(), { onerror: resolve, src: `${base}page-image` })),
    address,
  );
}

async function expectLicenses(page: Page, linkName: string): Promise<void> {
  await page.locator('.site-menu-button').click();
  const link = page.getByRole('link', { name: linkName });
  const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await tab.waitForLoadState();
  expect(await tab.textContent('pre')).toBe(readFileSync(join(siteFolder(), 'LICENSES.txt'), 'utf8'));
}

const attempts = ({ requests }: { requests: readonly { path: string }[] }) =>
  requests.flatMap(({ path }) => /\/((?:page|worker)-[a-z]+)$/.exec(path)?.slice(1) ?? []);

test('both forms of the site have the licences of their libraries', () => {
  for (const name of ['LICENSES.txt', 'kafka-lab.html']) {
    const text = readFileSync(join(siteFolder(), name), 'utf8');
    const libraries = Array.from(text.matchAll(/^===== (\S+)/gm), ([, library]) => library);
    expect(libraries).toEqual(
      expect.arrayContaining(['@sqlite.org/sqlite-wasm', '@bokuweb/zstd-wasm', 'just-bash', 'pako', 'preact']),
    );
    expect(libraries).toEqual(expect.arrayContaining(['file-type', 'ieee754', 'Zstandard', 'zlib', 'SQLite', 'musl']));
    expect(libraries).toEqual(expect.arrayContaining(['jq-wasm', 'jq', 'Oniguruma', 'decNumber']));
  }
});

test('the files that come before the first command have at most 1.5 MB with gzip', () => {
  const read = (name: string) => readFileSync(join(siteFolder(), name));
  const scripts = Array.from(String(read('index.html')).matchAll(/(?:href|src)="(parts[^"]+)"/g), ([, name]) => name!);
  expect(scripts.join()).toMatch(/worker.*sqlite.*page/);
  // The first picture needs the texts of the log lines.
  const logTexts = readdirSync(join(siteFolder(), 'parts')).find((name) => name.startsWith('fixtures-logs'));
  const sizes = ['index.html', ...scripts, `parts/${logTexts}`].map((name) => gzipSync(read(name)).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(1_500_000);
});

describe.skipIf(!browserPath)('the built site', () => {
  const browser = new SiteBrowser();

  test('works below any path, loads a rare part when a command needs it, and connects to nothing', async () => {
    const server = await startServer();
    const context = await browser.newContext();
    await context.addInitScript(withoutAdvanceLoading);
    await context.route(/fixtures-explain/, (route) => route.abort(), { times: 1 });
    const page = await openTab(context, server.address);
    expect(await runInEngine(page, 'kafka-lab explain isr')).toEqual({
      output: expect.stringMatching(/^.*\(fixtures-explain\) cannot be loaded. Check the network.*\n$/),
      exitCode: 1,
    });
    expect(await runInEngine(page, 'kafka-lab explain isr')).toMatchObject({
      output: expect.stringContaining('In-sync replicas'),
    });
    await tryToReach(page, server.address);
    expect(attempts(server)).toEqual([]);
    expect(server.requests.filter(({ bytes }) => bytes === 0)).toEqual([]);
    await expectLicenses(page, 'Licences');
  });

  test('shows the first page and runs everyday commands without its rare code', async () => {
    const server = await startServer();
    const context = await browser.newContext();
    await context.addInitScript(withoutAdvanceLoading);
    const page = await openTab(context, server.address);
    const hasRareCode = () => server.requests.some(({ path }) => path.includes('/rare-'));
    const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic extra --replica-assignment 2';
    for (const line of ['kafka-lab init --force', create, 'kafka-lab broker stop 1', 'kafka-lab status']) {
      expect(await runInEngine(page, line)).toMatchObject({ exitCode: 0 });
      expect(hasRareCode(), line).toBe(false);
    }
    expect((await runInEngine(page, 'kafka-log-dirs --bootstrap-server localhost:9093 --describe')).output).toContain(
      'extra-0',
    );
    expect(hasRareCode()).toBe(true);
  });

  test('the single file has its licences and connects to nothing, and only its policy prevents that', async () => {
    const server = await startServer();
    const page = await browser.open({ locale: 'ko-KR' });
    await tryToReach(page, server.address);
    expect(server.requests).toEqual([]);
    await expectLicenses(page, '라이선스');

    const withoutPolicy = readFileSync(new URL(siteAddress()), 'utf8').replace(/<meta http-equiv.*/, '');
    const path = join(siteFolder(), 'without-policy.html');
    writeFileSync(path, withoutPolicy);
    await tryToReach(await openTab(await browser.newContext(), pathToFileURL(path).href), server.address);
    expect(attempts(server)).toEqual(['page-fetch', 'page-socket', 'worker-fetch', 'worker-socket', 'page-image']);
  });

  test('the site on disk links to its licences', async () => {
    const address = pathToFileURL(join(siteFolder(), 'index.html')).href;
    await expectLicenses(await openTab(await browser.newContext(), address), 'Licences');
  });

  test.each(['Array.prototype.toSorted', 'Intl.Segmenter'])(
    'says that a browser without %s is too old',
    async (name) => {
      const context = await browser.newContext();
      await context.addInitScript(`delete ${name}`);
      const page = await context.newPage();
      await page.goto(siteAddress());
      expect(await page.getByRole('alert').textContent()).toMatch(/This browser is too old.*\n브라우저가 너무 오래/);
      expect(await page.isVisible('#page')).toBe(false);
    },
  );

  test('says why it cannot start', async () => {
    const server = await startServer();
    const context = await browser.newContext();
    await context.route(/parts\/sqlite/, (route) => route.abort());
    const page = await openTab(context, server.address);
    expect(await page.getByText('kafka-lab could not start').textContent()).toMatch(/sqlite-\w+\.js cannot be loaded/);
  });
});
