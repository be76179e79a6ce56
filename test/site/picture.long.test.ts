import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch, type Page } from 'puppeteer-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { eventfulCommands, pictureFlaws } from '../features/views/picture/pictureFlaws';
import { startWeb } from '../features/views/picture/startWeb';
import { Sandbox } from '../process/sandbox';
import { browserPath, siteAddress } from './browser';
import { firefoxPath, launchFirefox } from './firefox';

// The picture in its three uses, at several sizes, in both themes. SCREENSHOTS=<folder> also saves what was checked.

const browsers = [
  { name: 'Chromium', isInstalled: browserPath !== undefined, start: launchChromium },
  { name: 'Firefox', isInstalled: firefoxPath !== undefined, start: (language: string) => launchFirefox({ language }) },
];

const clusters = [
  { brokers: 3, profile: '3.9-zk', language: 'en' },
  { brokers: 9, profile: '4.3-kraft', language: 'ko' },
];

const windows = [
  { width: 360, height: 740, theme: 'light' },
  { width: 640, height: 740, theme: 'dark' },
  { width: 1366, height: 768, theme: 'light' },
];

function launchChromium(language: string) {
  return launch({
    executablePath: browserPath!,
    args: ['--no-sandbox', `--accept-lang=${language}`],
    timeout: 120_000,
  });
}

async function expectNoFlaws(page: Page, name: string, axeScope?: string): Promise<void> {
  await page.waitForFunction("document.querySelector('.cluster-picture .events')?.textContent.includes('pause 3')");
  for (const { width, height, theme } of windows) {
    await page.setViewport({ width, height });
    await page.evaluate(`document.documentElement.dataset.theme = '${theme}'`);
    expect.soft(await pictureFlaws(page, axeScope), `${name} at ${width} pixels`).toEqual([]);
    const folder = process.env.SCREENSHOTS;
    if (folder === undefined) continue;
    mkdirSync(folder, { recursive: true });
    await page.screenshot({ path: `${join(folder, name)}-${width}.png` });
  }
}

for (const { name, isInstalled, start } of browsers)
  describe.skipIf(!isInstalled)(`the picture in ${name}`, () => {
    test.each(clusters)(
      'has no flaws with $brokers brokers in $language',
      async ({ brokers, profile, language }) => {
        const commands = [
          `kafka-lab init --force --seed 7 --clock script --profile ${profile} --brokers ${brokers}`,
          ...eventfulCommands,
        ];
        const sandbox = new Sandbox();
        onTestFinished(() => sandbox.remove());
        for (const command of commands) expect(sandbox.run(command), command).toMatchObject({ exitCode: 0 });
        const browser = await start(language);
        onTestFinished(() => browser.close());
        const page = await browser.newPage();
        page.setDefaultTimeout(120_000);
        await page.setViewport({ width: 1366, height: 768 });
        const locale = { LC_ALL: `${language}_XX.UTF-8` };

        const server = await startWeb(sandbox, 'kafka-lab web', locale);
        onTestFinished(server.stop);
        await page.goto(server.address.href);
        await expectNoFlaws(page, `${name}-${brokers}-web`);

        sandbox.shell('kafka-lab timeline --html film.html', locale);
        await page.goto(pathToFileURL(join(sandbox.folder, 'film.html')).href);
        await expectNoFlaws(page, `${name}-${brokers}-film`);

        await page.goto(siteAddress());
        await page.waitForSelector('[data-replica]');
        for (const [tool, ...argv] of commands.map((command) => command.split(' ')))
          await page.evaluate((call) => kafkaLabEngine().run(call), { name: tool!, argv });
        // A narrow window shows the picture only on request.
        await page.evaluate("document.querySelectorAll('.site-views button')[1].click()");
        await expectNoFlaws(page, `${name}-${brokers}-site`, '.cluster-picture');
      },
      600_000,
    );
  });
