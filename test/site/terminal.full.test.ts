import type { Page } from 'playwright-core';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { browserPath, SiteBrowser } from './browser';
import { SiteTerminal } from './terminal';
import { Visitor } from './visitor';

const server = '--bootstrap-server localhost:9092';

describe.skipIf(!browserPath)('the terminal in Chromium', () => {
  const browser = new SiteBrowser({ keepsPages: true });
  let page: Page;
  let terminal: SiteTerminal;
  const lastLine = () => expect.poll(() => terminal.lastLine());
  const records = (topic: string) =>
    terminal.run(`kafka-console-consumer ${server} --topic ${topic} --from-beginning --timeout-ms 1000`);

  beforeAll(async () => {
    page = await browser.open({ permissions: ['clipboard-read', 'clipboard-write'] });
    terminal = new SiteTerminal(page);
  });

  beforeEach(async () => {
    await terminal.run('kafka-lab init --seed 7 --clock script --force; clear');
  });

  test('status fits the rows of the terminal, and keeps the brokers', async () => {
    await terminal.run(`kafka-topics ${server} --create --topic many --partitions 60`);
    const text = await terminal.run('kafka-lab status');
    expect(text).toMatch(/^All 60 partitions are healthy\.$/m);
    expect(text).toMatch(/^1, 2, 3 +running +20 of 20 +20 +20 /m);
    expect(text.split('\n').length).toBeLessThan(await terminal.screen.locator('.xterm-rows > *').count());
  });

  test('on a laptop, the answer of explain and its reason stay in view', async () => {
    const size = page.viewportSize()!;
    await page.setViewportSize({ width: 1366, height: 657 });
    await terminal.run(`kafka-topics ${server} --create --topic t --replica-assignment 1:2`);
    await terminal.run('kafka-lab broker stop 2; kafka-lab produce t a b; kafka-lab broker stop 1');
    await terminal.run('kafka-lab broker start 2; clear');
    await terminal.run('kafka-lab explain');
    const visible = async () => (await terminal.screen.locator('.xterm-rows > div').allTextContents()).join('\n');
    await expect.poll(visible).toMatch(/t-0\shas\sno\sleader.*Broker\s1.*kafka-lab\sbroker\sstart\s1/s);
    await page.setViewportSize(size);
  });

  test('in a lab, status keeps what the guide may ask about', async () => {
    await terminal.run('kafka-lab lab start 2');
    expect(await terminal.run('kafka-lab status')).toMatch(/^Broker +Address.*^Kafka .*controller \d/ms);
    await terminal.run('kafka-lab lab quit');
  });

  test("timeout counts the cluster's time", async () => {
    const timed = (command: string) => terminal.run(`timeout ${command}; echo "code $? at $(date +%T)"`);
    await terminal.run(`kafka-topics ${server} --create --topic t`);
    expect(await timed(`5 kafka-console-consumer ${server} --topic t`)).toContain('code 124 at 00:00:05');
    expect(await timed("1h bash -c 'while :; do sleep 40m; done'")).toContain('code 124 at 01:00:05');
    await terminal.run('kafka-lab fault pause 1; kafka-lab fault resume 1 --after 20s');
    expect(await timed(`5 kafka-topics ${server} --list`)).toContain('code 124 at 01:00:10');
  });

  test('a tool that waits lets a job work', async () => {
    await terminal.run(`kafka-topics ${server} --create --topic t; kafka-lab fault pause 1`);
    const job = '(sleep 5; kafka-lab fault resume 1) &';
    const output = await terminal.run(`${job} kafka-topics ${server} --list; echo "code $? at $(date +%T)"; wait`);
    expect(output).toContain('code 0 at 00:00:05');
  });

  test('has completion, a history and the clipboard, and the keyboard can leave it', async () => {
    await terminal.type('kafka-topi\t--bootstrap-s\tlocalhost:9092 --cre\t--topic payments --replication-f\t3\n');
    await terminal.waitForText(`$ kafka-topics ${server} --create --topic payments --replication-factor 3\nCreated`);
    await terminal.type(`kafka-topics ${server} --topic pay\t`);
    await lastLine().toMatch(/--topic payments$/);
    await terminal.press('Control+c', 'ArrowUp');
    await lastLine().toMatch(/--replication-factor 3$/);
    await terminal.press('Control+u');
    await terminal.type('kafka-lab broker st\t');
    await terminal.waitForText(/start +stop\n.* \$ kafka-lab broker st$/);
    await terminal.press('Control+u');

    await terminal.run('clear');
    const box = (await terminal.screen.boundingBox())!;
    await page.mouse.dblclick(box.x + 30, box.y + 8);
    await terminal.press('Control+c', 'Control+v');
    await expect.poll(() => terminal.text()).toMatch(/^(\d\d:\d\d:\d\d) [^\n]* \$ \1$/);

    const hasFocus = () => terminal.screen.evaluate((screen) => screen.matches(':focus-within'));
    await terminal.press('Shift+Tab');
    expect(await hasFocus()).toBe(false);
    await terminal.press('Escape', 'Tab');
    expect(await hasFocus()).toBe(false);
  });

  test('help, man and history answer, and a command that the page lacks gets advice', async () => {
    expect(await terminal.run('help')).toMatch(/kafka-lab status +show the state of the cluster/);
    expect(await terminal.run('hint')).toContain('does not apply here');
    expect(await terminal.run('man kafka-topics 2>&1 | grep -c -e "^--replica-assignment"')).toBe('1');
    expect(await terminal.run('man kafka-server-stop')).toContain('man: There is no such manual');
    expect(await terminal.run('history 2')).toMatch(/^ +\d+ {2}man kafka-server-stop\n +\d+ {2}history 2$/);

    expect(await terminal.run('kafka-topic --list')).toBe(
      'bash: kafka-topic: command not found\nDid you mean kafka-topics?',
    );
    expect(await terminal.run('docker ps')).toMatch(/not found\n.*type: help$/);
    expect(await terminal.run('echo a | docker')).toBe('bash: docker: command not found');

    expect(await terminal.run('kafka-lab init --like localhost:9092')).toContain('needs the installed kafka-lab');
  });

  test('vi opens the editor, and clear and watch clear the screen, but printed text cannot', async () => {
    const visitor = new Visitor(page);
    const { dialog } = visitor;
    await terminal.enter('vi plan.json && rev plan.json');
    await dialog.getByRole('textbox').fill('abc\n');
    await visitor.press('Save');
    await terminal.waitForText(/\ncba\n.*\$$/);
    // The user types on without a click.
    await page.keyboard.type('nano plan.json\n');
    expect(await dialog.getByRole('textbox').inputValue()).toBe('abc\n');
    await visitor.press('Cancel');
    expect(await terminal.run('vi .kafka-lab/cluster.db')).toContain('is not a text file');
    expect(await terminal.run('vi missing/plan.json')).toBe('vi: missing/plan.json: No such file or directory');

    await terminal.enter('echo before; clear; printf "\\033[H\\033[2J\\n"');
    await terminal.waitForText(/^\\x1b\[H\\x1b\[2J\n.*\$$/);
    await terminal.enter('watch echo again');
    await terminal.waitForText(/\nEvery 2.0s: echo again\n\nagain/);
    await terminal.press('Control+c');
    await terminal.waitFor('prompt');
  });

  test('Hangul fills its two cells, and stays in line with Latin letters', async ({ skip }) => {
    await terminal.run("clear; printf '가나다라|\\nabcdefgh|\\n'");
    const rows = terminal.screen.locator('.xterm-rows > div');
    await rows.getByText('abcdefgh|', { exact: true }).waitFor();
    const [hangul, latin] = await rows.evaluateAll((all) =>
      all.slice(0, 2).map((row) => {
        const { fontFamily, letterSpacing } = getComputedStyle(row.firstElementChild!);
        return {
          fontFamily,
          gap: parseFloat(letterSpacing) || 0,
          end: row.lastElementChild!.getBoundingClientRect().right,
        };
      }),
    );
    expect(hangul.fontFamily).toMatch(/Hangul on macOS.*Hangul on Windows.*Hangul on Linux/);
    expect(Math.abs(hangul.end - latin.end)).toBeLessThan(1);
    const hasFont = await page.evaluate(() =>
      new FontFace('probe', 'local("Noto Sans CJK KR")').load().then(Boolean, () => false),
    );
    skip(!hasFont, 'the gap is measured only with the font Noto Sans CJK KR');
    // Without the scaling, it is more than 3 pixels.
    expect(Math.abs(hangul.gap)).toBeLessThan(2);
  });

  test('a producer gets typed lines, Korean from an input method, and Ctrl-D', async () => {
    await terminal.run(`kafka-console-producer ${server} --topic typed`);
    await terminal.type('one\n');
    const session = await page.context().newCDPSession(page);
    for (const steps of [
      ['ㅎ', '하', '한'],
      ['ㄱ', '그', '글'],
    ]) {
      for (const text of steps)
        await session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
      await session.send('Input.insertText', { text: steps.at(-1)! });
    }
    await lastLine().toBe('>한글');
    await terminal.press('ArrowLeft', '-', 'Enter');
    await terminal.paste('three\nfour\n');
    await terminal.press('Control+d');
    await terminal.waitFor('prompt');
    expect(await terminal.text()).toMatch(/>한-글\n(?:.*WARN.*\n)*>?three\n/);
    expect(await records('typed')).toMatch(/^one\n한-글\nthree\nfour\n/m);
  });

  test('a consumer in the second terminal goes on while a broker stops, until Ctrl-C', async () => {
    await terminal.run(`kafka-topics ${server} --create --topic live --replica-assignment 1:2:3`);
    await page.getByRole('button', { name: 'Open terminal 2' }).click();
    const second = new SiteTerminal(page, 1);
    await second.enter('kafka-console-consumer --bootstrap-server localhost:9093 --topic live --from-beginning');
    const produce = async (value: string) => {
      await terminal.run('kafka-console-producer --bootstrap-server localhost:9093 --topic live');
      await terminal.run(value);
      await terminal.press('Control+d');
      await terminal.waitFor('prompt');
      await second.waitForText(new RegExp(`^${value}$`, 'm'));
    };
    await produce('before');
    await terminal.run('kafka-lab broker stop 1');
    await produce('after');
    await second.press('Control+c');
    await second.waitForText(/\^C\nProcessed a total of 2 messages\n.* 2\/3 brokers \$$/);
    await second.press('Control+d');
    await page.getByRole('button', { name: 'Open terminal 2' }).waitFor();
  });

  test('kafka-acls and init ask their questions, and watch takes the screen and gives it back', async () => {
    expect(await terminal.run(`kafka-acls ${server} --remove --topic a`)).toMatch(/\(y\/n\)$/);
    await terminal.run('n');
    await terminal.waitFor('prompt');
    expect(await terminal.run('kafka-lab destroy')).toMatch(/\(y\/N\)$/);
    await terminal.run('y');
    expect(await terminal.run('kafka-lab init')).toContain('Which Kafka?');
    await terminal.type('1\nmany\n2\n');
    await terminal.waitForText(/Write a whole number[\s\S]* 2\/2 brokers \$$/);

    await terminal.enter('kafka-lab watch');
    await terminal.waitForText('q quit');
    await terminal.press('q');
    await terminal.waitForText(/\$ kafka-lab watch\n.* \$$/);
  });

  test('Ctrl-C kills a command that does not react, and both terminals keep their text', async () => {
    await terminal.run(`kafka-topics ${server} --create --topic kept --partitions 1 --replication-factor 1`);
    await page.getByRole('button', { name: 'Open terminal 2' }).click();
    const second = new SiteTerminal(page, 1);
    await second.run('echo earlier');
    await second.type('half typed');
    // With this throughput each record is a request of its own, so the command works for many minutes.
    await terminal.enter(`kafka-verifiable-producer ${server} --topic kept --max-messages 1000000 --throughput 1`);
    await terminal.waitForText(/producer_send_success|Working/);
    await terminal.press('Control+c');
    // On a fast computer, the output until the kill pushes the ^C out of the scrollback.
    await terminal.waitForText(/Ctrl-C had no effect.*\n.* \$$/);
    await second.waitForText(/\nearlier\n.* \$ half typed$/);
    expect(await terminal.run(`kafka-topics ${server} --list`)).toBe('kept');
  });

  // This test comes last, because the shell keeps the simulated docker.
  test('a container has its own files, and its clients end with it', async () => {
    const tool = (name: string) => `/opt/kafka/bin/kafka-${name}.sh ${server}`;
    await terminal.run(`echo 'services: {k: {image: apache/kafka, container_name: k}}' > c.yml; echo mine > /tmp/f`);
    await terminal.run('kafka-lab init --compose c.yml --force --quiet');
    await terminal.run(`docker exec k sh -c '${tool('topics')} --create --topic pay > /tmp/f'`);
    expect(await terminal.run('docker exec k cat /tmp/f >> /tmp/f; cat /tmp/f')).toBe('mine\nCreated topic pay.');
    await terminal.run(`docker exec k sh -c 'touch /tmp/on; ${tool('console-consumer')} --topic pay' 2> /dev/null &`);
    await terminal.run('until docker exec k test -f /tmp/on; do true; done');
    expect(await terminal.run('docker kill k; wait $!; echo code $?')).toContain('code 137');
  });
});
