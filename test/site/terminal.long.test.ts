import { describe, expect, test } from 'vitest';
import { accessibilityProblems } from './accessibility';
import { browserPath, SiteBrowser, siteAddress } from './browser';
import { firefoxPath, launchFirefox } from './firefox';
import { SiteTerminal } from './terminal';

const server = '--bootstrap-server localhost:9092';

describe.skipIf(!browserPath)('the terminal in Chromium', () => {
  const browser = new SiteBrowser();
  const openSecond = async ({ page }: SiteTerminal) => {
    await page.getByRole('button', { name: 'Open terminal 2' }).click();
    return new SiteTerminal(page, 1);
  };

  test('a phone has the keys that its keyboard lacks, and scrolls with a finger', async () => {
    const page = await browser.open({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });
    const terminal = new SiteTerminal(page);
    const tap = (name: string) => page.getByRole('button', { name, exact: true }).tap();
    await terminal.waitFor('prompt');
    // The finger needs rows above the screen.
    await terminal.run('seq 60');
    await terminal.screen.tap();
    await page.keyboard.insertText('kafka-lab stat');
    await tap('Tab');
    await terminal.waitForText(/\$ kafka-lab status$/);
    await page.keyboard.press('Enter');
    await terminal.waitForText(/orders[\s\S]* \$$/);
    await tap('Up arrow');
    await tap('Ctrl-C');
    await terminal.waitForText(/\$ kafka-lab status\^C\n.* \$$/);

    const rows = terminal.screen.locator('.xterm-rows');
    await expect.poll(() => rows.textContent()).toContain('^C');
    const { x, y } = (await terminal.screen.boundingBox())!;
    const session = await page.context().newCDPSession(page);
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 50, y: y + 10 }] });
    for (const distance of [40, 80, 120])
      await session.send('Input.dispatchTouchEvent', {
        type: 'touchMove',
        touchPoints: [{ x: x + 50, y: y + distance }],
      });
    await expect.poll(() => rows.textContent()).not.toContain('^C');
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  test('the screen reader mode announces output, and typing still works', async () => {
    const terminal = new SiteTerminal(await browser.open({ colorScheme: 'dark' }));
    await terminal.waitFor('prompt');
    await terminal.press('Shift+Tab');
    await terminal.page.getByRole('button', { name: 'Screen reader mode' }).press('Enter');
    await terminal.type('kafka-lab --versioN');
    await terminal.press('Backspace', 'n', 'Enter');
    await terminal.screen.locator('[aria-live]', { hasText: 'which simulates Kafka' }).waitFor({ state: 'attached' });
    await terminal.screen
      .getByRole('listitem')
      .filter({ hasText: 'which simulates Kafka' })
      .waitFor({ state: 'attached' });
    await (await openSecond(terminal)).run('kafka-lab status');
    expect(await accessibilityProblems(terminal.page)).toEqual([]);
  });

  test('the history and the folder survive a reload, and commands follow the language', async () => {
    const terminal = new SiteTerminal(await browser.open());
    await terminal.run('mkdir plans && echo x > plans/move.json && cd plans');
    await terminal.run('kafka-lab \\');
    await terminal.run('--version');
    await terminal.page.reload();
    await terminal.waitFor('prompt');
    await terminal.press('ArrowUp');
    await terminal.waitForText(/\$ kafka-lab \\\n--version$/);
    await terminal.press('Control+u');
    await terminal.type('cat mo\t');
    await terminal.page.getByRole('button', { name: '한국어' }).click();
    await terminal.waitForText(/^.*브로커.* \$ cat move\.json$/);
  });

  test('a pasted step of a lab runs, and the lab checks it', async () => {
    const terminal = new SiteTerminal(await browser.open());
    await terminal.run('kafka-lab lab start 1');
    await terminal.paste(
      `$ kafka-topics ${server} --create \\\n` +
        '  --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2\nCreated topic orders.\n',
    );
    await terminal.waitForText(/lab 1\.1 \$ kafka-topics .*\n.*3:1:2$/);
    await terminal.press('Enter');
    await terminal.waitForText('Step 1 is done.');
  });

  test('a drill and init --like collect typed lines until Ctrl-D, and Ctrl-C ends that', async () => {
    const terminal = new SiteTerminal(await browser.open());
    await terminal.run('kafka-lab init --force --like -');
    await terminal.press('Control+c');
    await terminal.waitFor('prompt');
    expect(await terminal.run('echo $?')).toBe('130');
    await terminal.run('kafka-lab init --force --like -');
    await terminal.run('Topic: typed\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:');
    await terminal.run('\tTopic: typed\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1');
    await terminal.press('Control+d');
    await terminal.waitFor('prompt');
    expect(await terminal.run(`kafka-topics ${server} --list`)).toBe('typed');

    await terminal.run('kafka-lab drill start --seed 1');
    const brokers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
    expect(await terminal.run(`kafka-console-producer ${brokers} --topic mine`)).toContain('then press Ctrl-D');
    await terminal.run('in a drill');
    await terminal.press('Control+d');
    await terminal.waitFor('prompt');
    const read = `kafka-console-consumer ${brokers} --topic mine --partition 0 --offset 0 --max-messages 1`;
    expect(await terminal.run(read)).toMatch(/^in a drill$/m);
  });

  test('zookeeper-shell reports a change from the other terminal while the user types', async () => {
    const terminal = new SiteTerminal(await browser.open());
    await terminal.run('kafka-lab init --force --seed 7 --clock script --profile 2.8-zk');
    await terminal.run('zookeeper-shell localhost:2181');
    expect(await terminal.run('ls -w /brokers/ids')).toContain('[1, 2, 3]');
    await terminal.type('ls /bro');
    await (await openSecond(terminal)).run('kafka-lab broker stop 3');
    await terminal.waitForText(/NodeChildrenChanged path:\/brokers\/ids\n.*ls \/bro$/);
    expect(await terminal.run('kers/ids')).toContain('[1, 2]');
  });

  test('kafka-metadata-shell reads typed commands', async () => {
    const terminal = new SiteTerminal(await browser.open());
    await terminal.run('kafka-lab broker stop 3');
    await terminal.run(
      'kafka-metadata-shell --snapshot /var/kafka/data-3/__cluster_metadata-0/00000000000000000000.log',
    );
    expect(await terminal.run('ls /image/topics/byName')).toBe('orders\n>>');
    await terminal.press('Control+d');
    await terminal.waitFor('prompt');
  });

  test('10,000 partitions fit into the scrollback', async () => {
    const terminal = new SiteTerminal(await browser.open());
    for (const topic of ['big1', 'big2'])
      await terminal.run(`kafka-topics ${server} --create --topic ${topic} --partitions 5000 --replication-factor 3`);
    const lines = (await terminal.run(`kafka-topics ${server} --describe --topic 'big.'`)).split('\n');
    expect(lines.filter((line) => line.includes('Leader:'))).toHaveLength(10_000);
  });

  test('Ctrl-C ends endless output without a restart', async () => {
    const terminal = new SiteTerminal(await browser.open());
    await terminal.enter('yes endless');
    await terminal.waitForText('endless\nendless\n');
    await terminal.press('Control+c');
    await terminal.waitFor('prompt');
    expect(await terminal.text()).not.toContain('were killed');
  });
});

test.skipIf(!firefoxPath)('the terminal works in Firefox', async () => {
  const browser = await launchFirefox();
  try {
    const page = await browser.newPage();
    const text = () => expect.poll(() => page.evaluate(() => kafkaLabTerminalText(0)));
    await page.setViewport({ width: 640, height: 800 });
    await page.goto(siteAddress());
    await page.waitForSelector('[data-state="prompt"]', { timeout: 120_000 });
    await page.click('.site-terminal-screen');
    await page.keyboard.type(`kafka-console-pro\t${server} --topic ord\t\n`);
    await page.keyboard.type('Order 한글\n');
    await text().toMatch(/--topic orders\n>Order 한글\n>$/);
    await page.keyboard.down('Control');
    await page.keyboard.press('c');
    await page.keyboard.up('Control');
    await text().toMatch(/\n>\^C\n.* \$$/);
  } finally {
    await browser.close();
  }
});
