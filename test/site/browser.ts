import { existsSync, mkdtempSync, renameSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { afterAll, afterEach } from 'vitest';
import type { RemoteEngine } from '../../src/site/page/engineClient';
import type { EngineCall } from '../../src/site/worker/engine';
import { execFileSync } from '../childProcess.mjs';
import { mustBeChecked } from '../uncheckedFailures';
import { browserPath, launchOptions } from './chromium';

declare global {
  /** The page offers its engine to tests and to the browser's console. */
  function kafkaLabEngine(): RemoteEngine;
}

export { browserPath };

/** The folder of the site. The first call in a test run builds it: all workers have the run's temporary folder. */
export function siteFolder(): string {
  const folder = join(tmpdir(), 'site');
  if (existsSync(folder)) return folder;
  const built = mkdtempSync(`${folder}-`);
  execFileSync(process.execPath, [resolve(import.meta.dirname, '../../scripts/site.mjs'), built]);
  try {
    renameSync(built, folder);
  } catch (error) {
    // Another worker may have built it at the same time.
    if (!existsSync(folder)) throw error;
  }
  return folder;
}

/** The address of the single file on disk. */
export function siteAddress(): string {
  return pathToFileURL(join(siteFolder(), 'kafka-lab.html')).href;
}

/**
 * Headless Chromium for one test file. Create it at the top of the file, or in a `describe`. Opening the site costs
 * more than most checks, so a test may check several things on its page.
 */
export class SiteBrowser {
  private browser: Promise<Browser> | undefined;
  private readonly contexts: BrowserContext[] = [];

  /** With `keepsPages`, the pages stay open until the last test has ended. */
  constructor({ keepsPages = false } = {}) {
    afterEach(async () => {
      if (!keepsPages) await Promise.all(this.contexts.splice(0).map((context) => context.close()));
    });
    afterAll(async () => (await this.browser)?.close());
  }

  /** A user with empty storage. The pages of one context are tabs. By default, the picture plays no replays. */
  async newContext(options: BrowserContextOptions = {}): Promise<BrowserContext> {
    this.browser ??= chromium.launch(launchOptions);
    const context = await (await this.browser).newContext({ locale: 'en-US', reducedMotion: 'reduce', ...options });
    context.setDefaultTimeout(120_000);
    this.contexts.push(context);
    return context;
  }

  /** Opens the single file as a new user. `fragment` begins with #. */
  async open({ fragment = '', ...options }: BrowserContextOptions & { fragment?: string } = {}): Promise<Page> {
    return openTab(await this.newContext(options), siteAddress() + fragment);
  }
}

/** Opens the site in a new tab. */
export async function openTab(context: BrowserContext, address = siteAddress()): Promise<Page> {
  const page = await context.newPage();
  page.on('pageerror', (error) => console.error('Error in the page:', error));
  await page.goto(address);
  return page;
}

/** Runs a command in the page's engine, without a terminal. The words of the line contain no spaces. */
export async function runInEngine(
  page: Page,
  line: string,
  { input = '', ...place }: Pick<EngineCall, 'folder' | 'environment' | 'language'> & { input?: string } = {},
): Promise<{ output: string; exitCode: number }> {
  const [name, ...argv] = line.split(' ');
  // The page unpacks its script after it has loaded.
  await page.waitForFunction(() => 'kafkaLabEngine' in globalThis);
  const { texts, exitCode } = await page.evaluate(
    (call) => kafkaLabEngine().run({ ...call, input: new TextEncoder().encode(call.input) }),
    { name: name!, argv, input, ...place },
  );
  return mustBeChecked(line, { output: texts.map(({ text }) => text).join(''), exitCode });
}
