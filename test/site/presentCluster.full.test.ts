import { describe, expect, test } from 'vitest';
import { browserPath, openTab, SiteBrowser } from './browser';
import { createTopic, run, server } from './savingSteps';
import { SiteTerminal } from './terminal';

describe.skipIf(!browserPath)('a command in the web app sees the present cluster', () => {
  const browser = new SiteBrowser();

  test('a waiting producer notices dead brokers, also after another window has merged the journal', async () => {
    const context = await browser.newContext();
    const [first, second] = [await openTab(context), await openTab(context)];
    await run(first, 'kafka-lab init --force --seed 1');
    await createTopic(first, 'pay');
    // The last command that closes the file merges the journal, and the second window has a file of its own.
    const mergeJournal = async () => {
      await run(second, 'kafka-lab status');
      await run(first, 'kafka-lab status');
    };
    const terminal = new SiteTerminal(first);
    await terminal.enter(`kafka-console-producer ${server} --topic pay`);
    await terminal.waitFor('reading');
    await terminal.enter('alive');
    await expect.poll(() => run(second, `kafka-get-offsets ${server} --topic pay`)).toContain('pay:0:1');
    await mergeJournal();
    // A producer that has waited for a while reads the cluster, and shows nothing of that.
    await first.waitForTimeout(2500);
    await run(first, 'kafka-lab broker kill 1 2 3');
    await mergeJournal();
    await terminal.enter('dead');
    await terminal.press('Control+d');
    await terminal.waitFor('prompt');
    expect(await terminal.text()).toContain('TimeoutException');
    expect(await run(first, 'kafka-lab ledger')).toContain('1 record written');
    await run(first, 'kafka-lab verify');
  });

  test('a producer ends with one line after its folder was deleted', async () => {
    const page = await openTab(await browser.newContext());
    const terminal = new SiteTerminal(page);
    await terminal.enter(`kafka-console-producer ${server} --topic orders`);
    await terminal.waitFor('reading');
    await page.getByRole('button', { name: 'Open terminal 2' }).click();
    await new SiteTerminal(page, 1).run('rm -rf .kafka-lab; kafka-lab init --quiet');
    await terminal.enter('late');
    await terminal.waitForText('The cluster is gone');
    await terminal.waitFor('prompt');
  });

  test('random numbers begin again with each new cluster', async () => {
    const terminal = new SiteTerminal(await openTab(await browser.newContext()));
    const draw = 'echo $RANDOM; shuf -i 1-1000 -n 3; mktemp -u';
    const script = `kafka-lab init --force --quiet --seed 3 2> /dev/null; ${draw}`;
    const numbers = await terminal.run(script);
    expect(numbers).toMatch(/^\d+\n\d+\n/);
    expect(await terminal.run(draw)).not.toBe(numbers);
    expect(await terminal.run(script)).toBe(numbers);
  });
});
