import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { BrowserContext, Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { projectFolder, Sandbox } from '../process/sandbox';
import { namesIn } from '../projectFiles';
import { browserPath, openTab, runInEngine, SiteBrowser, siteAddress, siteFolder } from './browser';
import { firefoxPath, launchFirefox } from './firefox';
import { addFile, createTopic, readFile, run, server, topicsIn } from './savingSteps';
import { serveFolder } from './staticServer';
import { SiteTerminal } from './terminal';
import { Visitor } from './visitor';

const oldFiles = join(projectFolder, 'test/storage/store/facts');
const oldCluster = (name: string) => gunzipSync(readFileSync(join(oldFiles, name)));
const waitForNotice = (page: Page, text: string) => page.locator('.site-frame > header').getByText(text).waitFor();

function newSandbox(): Sandbox {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return sandbox;
}

async function serveSite(): Promise<string> {
  const { address, close } = await serveFolder(siteFolder());
  onTestFinished(close);
  return address;
}

/** An address without the features of a secure context. The test answers its requests itself. */
async function plainHttpAddress(context: BrowserContext): Promise<string> {
  await context.route('http://class.test/**', (route) => route.fulfill({ path: join(siteFolder(), 'kafka-lab.html') }));
  return 'http://class.test/';
}

/** Starts a command that keeps the worker busy for some seconds. */
async function startLongCommand(page: Page): Promise<void> {
  const line = `kafka-topics ${server} --create --topic big --partitions 10000 --replication-factor 3`;
  await page.evaluate(([name, ...argv]) => void kafkaLabEngine().run({ name: name!, argv }), line.split(' '));
}

describe.skipIf(!browserPath)('saving in Chromium', () => {
  const browser = new SiteBrowser();

  test.each(['a file', 'plain HTTP'])('from %s, a consumer and the picture follow another tab', async (source) => {
    const context = await browser.newContext();
    const address = source === 'a file' ? siteAddress() : await plainHttpAddress(context);
    const [first, second] = [await openTab(context, address), await openTab(context, address)];
    expect(await first.evaluate(() => isSecureContext)).toBe(source === 'a file');
    await createTopic(second, 'news');
    await first.locator('[data-replica^="news-0"]').waitFor({ state: 'attached' });
    const terminal = new SiteTerminal(first);
    await terminal.enter(`kafka-console-consumer ${server} --topic news --group g --from-beginning`);
    for (const value of ['one', 'two', 'three']) {
      await run(second, `kafka-console-producer ${server} --topic news`, `value-${value}\n`);
      await terminal.waitForText(`value-${value}`);
    }
    await run(second, 'kafka-lab clock advance 10m');
    expect(await run(second, `kafka-consumer-groups ${server} --describe --group g --state`)).toContain('Stable');
    await terminal.press('Control+c');
    await terminal.waitForText('Processed a total of 3 messages');
    await terminal.waitFor('prompt');
    expect(await run(second, `kafka-consumer-groups ${server} --describe --group g`)).toMatch(/news +0 +3 +3 +0/);
    await run(second, 'kafka-lab verify');

    await terminal.enter(`kafka-console-consumer ${server} --topic news --from-beginning --property print.offset=true`);
    await terminal.waitForText(/Offset:2/);
    await run(second, 'kafka-lab init --force --seed 2 --clock script');
    await terminal.waitForText('The cluster is gone');
    expect(await topicsIn(first)).toEqual(['']);
    await run(first, 'kafka-lab verify');
  });

  test('a tab that is closed during a command leaves a sound cluster', async () => {
    const context = await browser.newContext();
    const first = await openTab(context);
    await createTopic(first, 'before');
    await startLongCommand(first);
    await first.close();
    const second = await openTab(context);
    expect((await topicsIn(second)).filter((name) => name !== 'big')).toEqual(['before', 'orders']);
    await run(second, 'kafka-lab verify');
  });

  test('a frozen tab loses the lease, and has the latest files when it continues', async () => {
    const context = await browser.newContext();
    const address = await plainHttpAddress(context);
    const frozen = await openTab(context, address);
    const terminal = new SiteTerminal(frozen);
    await terminal.enter(`kafka-console-consumer ${server} --topic orders --from-beginning`);
    await run(frozen, 'kafka-lab produce orders early-value');
    await terminal.waitForText('early-value');
    const devTools = await context.newCDPSession(frozen);
    await devTools.send('Debugger.enable');
    await devTools.send('Runtime.evaluate', { expression: 'setTimeout(() => { debugger; })' });
    const other = await openTab(context, address);
    await waitForNotice(other, 'Another tab is running a command.');
    await run(other, 'kafka-lab produce orders late-value');
    await devTools.send('Debugger.disable');
    await terminal.waitForText('late-value');
    await run(frozen, 'kafka-lab verify');
  });

  test('a full storage loses nothing, keeps the last saved state, and saving resumes', async () => {
    const context = await browser.newContext();
    const address = await serveSite();
    const page = await openTab(context, address);
    const devTools = await context.newCDPSession(page);
    const { origin } = new URL(address);
    await devTools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 2_000_000 });
    await createTopic(page, 'saved');
    const large = randomBytes(3_000_000);
    await addFile(page, 'large.bin', large);
    await waitForNotice(page, "The browser's storage is full");
    await createTopic(page, 'unsaved');
    const isWarning = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
    expect(await isWarning()).toBe(true);

    const other = await openTab(context, address);
    expect(await topicsIn(other)).toEqual(['orders', 'saved']);
    await devTools.send('Storage.overrideQuotaForOrigin', { origin });
    await waitForNotice(page, 'Saving works again.');
    expect(await isWarning()).toBe(false);
    expect(await topicsIn(other)).toEqual(['orders', 'saved', 'unsaved']);
    expect((await readFile(other, 'large.bin')).equals(large)).toBe(true);
  });

  test('unsaved work survives a new engine, and moves into a folder if another tab has changed it too', async () => {
    const context = await browser.newContext();
    const [page, other] = [await openTab(context), await openTab(context)];
    await topicsIn(page);
    await page.evaluate(() => {
      const { put } = IDBObjectStore.prototype;
      Object.assign(globalThis, { repair: () => Object.assign(IDBObjectStore.prototype, { put }) });
      IDBObjectStore.prototype.put = function (...values) {
        if (this.name === 'entries') throw new DOMException('Full', 'QuotaExceededError');
        return put.apply(this, values);
      };
    });
    await createTopic(page, 'ours');
    await waitForNotice(page, "The browser's storage is full");
    const terminal = new SiteTerminal(page);
    await terminal.enter('sleep 1000');
    await terminal.waitFor('running');
    await page.workers()[0]!.evaluate('void setTimeout(() => { for (;;); })');
    await Promise.all([page.waitForEvent('worker'), terminal.press('Control+c')]);
    await terminal.waitFor('prompt');
    expect(await topicsIn(page)).toEqual(['orders', 'ours']);
    await createTopic(other, 'theirs');
    await waitForNotice(page, 'The versions of this tab are in ~/unsaved-1.');
    await page.evaluate('void repair()');
    await waitForNotice(page, 'Saving works again.');
    expect(await topicsIn(page)).toEqual(['orders', 'theirs']);
    const rescued = await runInEngine(other, `kafka-topics ${server} --list`, { folder: '/home/learner/unsaved-1' });
    expect(rescued.output).toBe('orders\nours\n');
  });

  test('the first stored form still opens, and a tab leaves a newer form alone', async () => {
    const context = await browser.newContext();
    const address = await plainHttpAddress(context);
    await context.route(`${address}empty`, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
    const tool = await openTab(context, `${address}empty`);
    // Released pages wrote this form. Never change it here.
    await tool.evaluate(async (base64) => {
      const bytes = Uint8Array.from(atob(base64), (each) => each.charCodeAt(0));
      const request = indexedDB.open('kafka-lab', 1);
      request.onupgradeneeded = () => {
        const db = request.result;
        const [entries, blocks] = [
          db.createObjectStore('entries', { keyPath: 'path' }),
          db.createObjectStore('blocks'),
        ];
        const blockIds = Array.from({ length: Math.ceil(bytes.length / 32_768) }, (_, index) => `b${index}`);
        for (const [index, id] of blockIds.entries()) blocks.put(bytes.slice(index * 32_768, (index + 1) * 32_768), id);
        const facts = (kind: string) => ({ kind, identity: kind, mode: 0o755, mtimeMs: 1 });
        entries.put({ path: '.kafka-lab', version: 'v1', facts: facts('folder'), blockIds: [] });
        entries.put({ path: '.kafka-lab/cluster.db', version: 'v2', facts: facts('file'), blockIds });
        db.createObjectStore('state').put('r1', 'revision');
        db.createObjectStore('queue', { keyPath: 'tab' });
      };
      await new Promise((resolve) => request.addEventListener('success', resolve));
      request.result.close();
    }, oldCluster('version9.kraft.db.gz').toString('base64'));
    const page = await openTab(context, address);
    expect(await run(page, 'kafka-lab ledger orders')).toMatch(/^orders-0,.*\n.*\n +offset 1 +two /m);

    const revisionInNewerForm = () =>
      tool.evaluate(async () => {
        const request = indexedDB.open('kafka-lab', 1000);
        await new Promise((resolve) => request.addEventListener('success', resolve));
        const revision = request.result.transaction('state').objectStore('state').get('revision');
        await new Promise((resolve) => revision.addEventListener('success', resolve));
        return revision.result as string;
      });
    const revision = await revisionInNewerForm();
    await run(page, 'kafka-lab init --force');
    await waitForNotice(page, 'A newer version of this page uses the storage');
    expect(await revisionInNewerForm()).toBe(revision);
  });

  test('an open tab saves its files again after the browser has cleared the storage', async () => {
    const context = await browser.newContext();
    const address = await serveSite();
    const page = await openTab(context, address);
    await createTopic(page, 'a');
    const devTools = await context.newCDPSession(page);
    await devTools.send('Storage.clearDataForOrigin', { origin: new URL(address).origin, storageTypes: 'indexeddb' });
    await createTopic(page, 'b');
    const isSaved = () => page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
    await expect.poll(isSaved).toBe(true);
    await page.close();
    expect(await topicsIn(await openTab(context, address))).toEqual(['a', 'b', 'orders']);
  });

  test('erasing needs a confirmation, and applies to all tabs', async () => {
    const context = await browser.newContext();
    const visitor = new Visitor(await openTab(context));
    const other = await openTab(context);
    await createTopic(visitor.page, 'mine');
    await visitor.press('Files');
    await visitor.press('Erase everything…');
    await visitor.press('Cancel');
    expect(await topicsIn(other)).toEqual(['mine', 'orders']);
    await visitor.press('Erase everything…');
    await Promise.all([visitor.page.waitForEvent('load'), visitor.press('Erase everything')]);
    expect([await topicsIn(visitor.page), await topicsIn(other)]).toEqual([['orders'], ['orders']]);
  });

  test('a cluster of each layout moves to the page and back', async () => {
    const [page, sandbox] = [await browser.open(), newSandbox()];
    const names = namesIn(oldFiles).filter((name) => name.endsWith('.db.gz'));
    expect(names.length).toBeGreaterThan(10);
    for (const name of names) {
      writeFileSync(join(sandbox.folder, 'old.db'), oldCluster(name));
      expect(sandbox.run('kafka-lab import old.db --force'), name).toMatchObject({ exitCode: 0 });
      const shown = ['kafka-lab ledger orders', `kafka-topics ${server},localhost:9093,localhost:9094 --describe`];
      const onCommandLine = () => shown.map((line) => sandbox.run(line)).map(({ stderr, stdout }) => stderr + stdout);
      const expected = onCommandLine();
      await addFile(page, `${name}.db`, oldCluster(name));
      await run(page, `kafka-lab import ${name}.db --force`);
      expect([await run(page, shown[0]!), await run(page, shown[1]!)], name).toEqual(expected);
      await run(page, `kafka-lab export ${name}.klab`);
      writeFileSync(join(sandbox.folder, 'back.klab'), await readFile(page, `${name}.klab`));
      expect(sandbox.run('kafka-lab import back.klab --force'), name).toMatchObject({ exitCode: 0 });
      expect(onCommandLine(), name).toEqual(expected);
      expect(sandbox.run('kafka-lab verify'), name).toMatchObject({ exitCode: 0 });
    }
  });

  test('an unfinished lab and its hand-in move in both directions', async () => {
    const [page, sandbox] = [await browser.open(), newSandbox()];
    const type = (line: string) => {
      const { stdout, stderr, exitCode } = sandbox.run(line);
      expect(exitCode, stdout + stderr).toBe(0);
      return stdout;
    };
    type('kafka-lab lab start 1');
    type('kafka-lab lab hand-in --name kim --out kim.json');
    type('kafka-lab export there.klab');
    for (const name of ['kim.json', 'there.klab']) await addFile(page, name, readFileSync(join(sandbox.folder, name)));
    await run(page, 'kafka-lab import there.klab');
    await run(page, `kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2`);
    await run(page, 'kafka-lab lab check');
    await run(page, 'kafka-lab lab hand-in --name lee --out lee.json');
    await run(page, 'kafka-lab export back.klab');
    for (const name of ['lee.json', 'back.klab']) writeFileSync(join(sandbox.folder, name), await readFile(page, name));
    const report = 'kafka-lab lab report kim.json lee.json';
    expect(type(report)).toMatch(/kim[\s\S]*lee/);
    expect(await run(page, report)).toBe(type(report));
    type('kafka-lab import back.klab --force');
    expect(type(`kafka-topics ${server} --describe`)).toBe(await run(page, `kafka-topics ${server} --describe`));
    type('kafka-lab lab check');
  });
});

describe.skipIf(!firefoxPath)('saving in Firefox', () => {
  test.each(['a file', 'a server'])('from %s, two tabs lose no update, and a new tab has it all', async (source) => {
    const address = source === 'a file' ? siteAddress() : await serveSite();
    const firefox = await launchFirefox();
    onTestFinished(() => firefox.close());
    const open = async () => {
      const tab = await firefox.newPage();
      await tab.goto(address, { timeout: 120_000 });
      const topics = (options: string) =>
        tab.evaluate(
          async (argv) => (await kafkaLabEngine().run({ name: 'kafka-topics', argv })).texts[0]?.text,
          `${server} ${options}`.split(' '),
        );
      return { tab, topics };
    };
    const tabs = [await open(), await open()];
    const names = ['a', 'b', 'c', 'd', 'e', 'f'];
    await Promise.all(names.map((name, index) => tabs[index % 2]!.topics(`--create --topic ${name}`)));
    for (const { tab } of tabs) {
      expect(await tab.$$('.site-notice')).toHaveLength(0);
      await tab.close();
    }
    expect(await (await open()).topics('--list')).toBe(`${names.join('\n')}\norders\n`);
  });
});
