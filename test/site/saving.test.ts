import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { browserPath, openTab, runInEngine, SiteBrowser } from './browser';

const server = '--bootstrap-server localhost:9092';

async function run(page: Page, line: string, input = ''): Promise<string> {
  const { output, exitCode } = await runInEngine(page, line, { input });
  expect(exitCode, output).toBe(0);
  return output;
}

const createTopic = (page: Page, name: string) => run(page, `kafka-topics ${server} --create --topic ${name}`);
const topicsIn = async (page: Page) => (await run(page, `kafka-topics ${server} --list`)).trim().split('\n');

describe.skipIf(!browserPath)('saving in the browser', () => {
  const browser = new SiteBrowser();

  test('two tabs lose no update, and a new tab has the work of both', async () => {
    const context = await browser.newContext();
    const first = await openTab(context);
    await run(first, 'kafka-lab init --force --seed 1');
    const second = await openTab(context);
    const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
    await Promise.all(names.map((name, index) => createTopic(index % 2 ? first : second, name)));
    expect([await topicsIn(first), await topicsIn(second)]).toEqual([names, names]);
    await createTopic(first, 'last');
    await Promise.all([first.close(), second.close()]);
    const third = await openTab(context);
    expect(await topicsIn(third)).toEqual([...names, 'last']);
    await run(third, 'kafka-lab verify');
  });
});
