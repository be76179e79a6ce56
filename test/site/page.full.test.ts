import { describe, expect, test } from 'vitest';
import { courseLabs } from '../../src/features/course/labs/catalog/course';
import { projectFolder } from '../process/sandbox';
import { accessibilityProblems } from './accessibility';
import { browserPath, openTab, runInEngine, SiteBrowser } from './browser';
import { Visitor } from './visitor';

const describeOutput = [
  'Topic: stock\tPartitionCount: 2\tReplicationFactor: 2\tConfigs:',
  '\tTopic: stock\tPartition: 0\tLeader: 4\tReplicas: 4,5\tIsr: 4,5',
  '\tTopic: stock\tPartition: 1\tLeader: 5\tReplicas: 5,4\tIsr: 5,4',
];

const strangersLab = `---
id: stranger
title: <b>A stranger's lab</b>
minutes: 1
profiles: [4.3-kraft]
---

## 1. Read

Look <img src="x" onerror="document.title = 'changed'"> [here](javascript:void(0)).
`;

describe.skipIf(!browserPath)('the page', () => {
  const browser = new SiteBrowser();

  test('leads a first visitor through the story into a lab, and shows nothing too early', async () => {
    const visitor = new Visitor(await browser.open());
    const { guide, terminal, page } = visitor;
    await visitor.playStory();
    expect(await terminal.text()).not.toMatch(/Let that time pass|Take it back/);
    await visitor.runCommand(guide.locator('.site-command:visible'));
    await terminal.waitForText(/ paid .* gone$[\s\S]* paid .* committed$/m);
    await visitor.waitForText(page.locator('.cluster-picture'), 'all is well');
    await visitor.press('Start lab 1');
    await visitor.press('Begin the lab');
    await visitor.waitForText(guide, '1. Create a topic');
    expect(await guide.textContent()).not.toContain('One command creates the topic');
    await visitor.waitForText(page.locator('.cluster-picture'), /No topics yet\.(?!.*--create)/);
    await visitor.press('Hint');
    await visitor.waitForText(guide, 'One command creates the topic');
    await visitor.runCommand(guide.locator('.site-command').first());
    await visitor.waitForText(guide, 'What this step showed');
    expect(`${await guide.textContent()} ${await terminal.text()}`.match(/Step 1 is done/g)).toHaveLength(1);
    await visitor.press('Next step');
    expect(await terminal.text()).not.toContain('✓');
    await visitor.waitForText(guide, 'A question follows.');
    expect(await guide.textContent()).not.toContain('These fields matter now');
    await visitor.runNext();
    await guide.getByLabel('Your answer').fill('2');
    expect(await guide.textContent()).not.toContain('In a new topic, the first replica leads');
    await page.keyboard.press('Enter');
    await visitor.waitForText(guide, 'In a new topic, the first replica leads');

    await terminal.run('kafka-lab lab next');
    await visitor.waitForText(guide, 'What happens to partition 1?');
    const sent = await page.evaluate(async () => JSON.stringify(await kafkaLabEngine().lessons.current(undefined)));
    expect(sent).not.toMatch(/broker stop 2|isRight|Leader: 3/);
    await visitor.press(/^It has no leader/);
    await visitor.waitForText(guide, /Your answer[\s\S]*broker\s+stop\s+2/);
    expect(await guide.textContent()).not.toContain('That is not right');
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await terminal.text()).not.toMatch(
      /bootstrap server|One command creates|These fields|What happens|broker stop 2/,
    );
    expect(await terminal.run('kafka-lab lab status | cat')).toContain('Broker 2 leads partition 1.');

    await terminal.run('kafka-lab lab review');
    await visitor.waitForText(guide, /Review the missed questions[\s\S]*What happens to partition 1/);
    expect(await guide.textContent()).not.toContain('The right answer');
    await visitor.press(/^It has no leader/);
    await visitor.waitForText(guide, /The right answer is[\s\S]*No question is due now/);
    await visitor.press('Close', guide);

    await visitor.choose('Share');
    await visitor.waitForText(visitor.dialog, 'The link starts the lab a-topic from its beginning.');
    await page.keyboard.press('Escape');

    await visitor.press('한국어');
    await visitor.waitForText(guide, /3\. 브로커/);
    expect(await terminal.run('kafka-lab lab check')).toContain('아직 맞지 않는 조건이 있습니다');
    await visitor.runNext('실행');
    await page.reload();
    await visitor.waitForText(guide, /3\. 브로커/);
    expect(await page.getAttribute('html', 'lang')).toBe('ko');
    expect(await guide.locator('[data-state="finished"] summary').textContent()).toContain('broker stop 2');
  });

  test('shows the end of the core path, and the guide for real clusters', async () => {
    const visitor = new Visitor(await browser.open());
    const { guide, terminal, page } = visitor;
    const ids = courseLabs(projectFolder, 'en').flatMap(({ isCore, front }) => (isCore ? [front.id] : []));
    const head = { version: 1, id: '%s', title: '', profile: '4.3-kraft', variant: 0, language: 'en', maxPoints: 1 };
    const skipped = JSON.stringify({ ...head, startedMs: 1, finishedMs: 1, step: 1, steps: {} });
    const store = `mkdir -p .kafka-lab/labs/$id; printf '${skipped}' $id > .kafka-lab/labs/$id/progress.json`;
    expect(await terminal.run(`for id in ${ids.join(' ')}; do ${store}; done; ls .kafka-lab/labs`)).toContain(ids[0]);
    await visitor.press('Labs');
    await visitor.waitForText(guide, /the end of the core path[\s\S]*A real cluster has no kafka-lab/);
    await guide.locator('summary', { hasText: 'Read the guide for real clusters' }).click();
    await visitor.waitForText(guide, '--under-min-isr-partitions');
    expect(await accessibilityProblems(page)).toEqual([]);
    await visitor.press('한국어');
    await visitor.waitForText(guide, /핵심 과정이 끝났지만[\s\S]*실제 클러스터 작업 안내 읽기[^a-z]*[가-힣]/);
  });

  test("gives lab 45 the brokers' files, their logs and sleep, and no picture", async () => {
    const visitor = new Visitor(await browser.open());
    const { terminal, page } = visitor;
    await terminal.run('kafka-lab lab start 45 && kafka-lab lab goto 5');
    await page.locator('.site-picture-pane').waitFor({ state: 'hidden' });
    await terminal.run('kafka-server-stop --node-id=2; kafka-server-start -daemon broker-2.properties; sleep 60');
    expect(await terminal.run('tail -n 1 logs/broker-2/server.log')).toContain('Invalid value 7d');
    expect(await terminal.run('kafka-server-stop --node-id=3')).toContain('came too early');
    // A hidden picture reads nothing, and only a narrow window can show it in this lab.
    await page.setViewportSize({ width: 600, height: 768 });
    await visitor.press('Picture');
    await page.locator('.no-cluster', { hasText: 'a real cluster has none' }).waitFor();
  });

  test("shows a drill's debriefing and its incident, and lets the user resize the guide", async () => {
    const visitor = new Visitor(await browser.open({ viewport: { width: 1000, height: 768 } }));
    const { guide, terminal, page } = visitor;
    // Before this incident, broker 3 crashes and recovers.
    await terminal.run('kafka-lab drill start 1 --seed 4 --level 2');
    await visitor.waitForText(guide, 'Your diagnosis');
    expect(await guide.textContent()).not.toContain('The shortest safe repair');
    await terminal.run("kafka-lab drill diagnose 'slow-follower:2'");
    await visitor.press('Hint', guide);
    await visitor.waitForText(guide, 'Hint 1 of 3: where to look');
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await terminal.run('kafka-lab drill finish')).toContain('The incident is not over');
    await terminal.run('y');
    await visitor.waitForText(guide, 'The shortest safe repair');
    expect(await terminal.text()).not.toMatch(/The shortest safe repair|--bootstrap-server/);
    await visitor.waitForText(page.locator('.cluster-picture .layout.replay .caption'), 'broker 2: stops fetching');
    expect(await guide.locator('tr').nth(1).textContent()).toMatch(/^Diagnosis(\d+)\/\1slow-follower:2$/);
    expect(await guide.getByRole('button', { name: 'kafka-lab drill repair disk 2' }).count()).toBe(1);
    expect(await accessibilityProblems(page)).toEqual([]);

    const width = async () => Math.round((await guide.boundingBox())!.width / 10) * 10;
    const divider = page.getByRole('separator', { name: 'Width of the guide' });
    await divider.hover();
    await page.mouse.down();
    await page.mouse.move(508, 300);
    await page.mouse.up();
    await expect.poll(width).toBe(500);
    await divider.press('ArrowLeft');
    await expect.poll(width).toBe(450);
  });

  test('waits for the picture, leaves the story if the user changes the cluster, and keeps that cluster', async () => {
    const visitor = new Visitor(await browser.open({ reducedMotion: 'no-preference' }));
    const { page, guide, terminal } = visitor;
    const replay = page.locator('.cluster-picture .layout.replay');
    await guide.locator('.site-story-button').click();
    await replay.waitFor();
    await guide.getByRole('heading', { name: 'Acknowledged, but on one broker' }).waitFor();
    expect(await replay.count()).toBe(0);

    const suggestion = guide.locator('.site-command:visible');
    await terminal.run('kafka-lab broker stop 1');
    await visitor.waitForText(suggestion, 'kafka-lab status');
    await visitor.press('Lose a record in one minute');
    await visitor.waitForText(visitor.dialog, 'snapshot restore before-1');
    await visitor.press('Begin the story');
    await visitor.playStory();
    await terminal.run('kafka-lab snapshot restore before-1');
    await visitor.waitForText(suggestion, 'kafka-lab status');
  });

  test('folds a conclusion until its commands have run, and shows one that was passed over', async () => {
    const visitor = new Visitor(await browser.open());
    const { page, guide, terminal } = visitor;
    await terminal.run('kafka-lab lab start 1');
    await visitor.press('Begin the lab');
    await guide.getByText('Go back, skip or hand in').click();
    await visitor.press('Read the introduction');
    await visitor.press('Back to the lab');
    const create = '--create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2';
    await terminal.run(`kafka-topics --bootstrap-server localhost:9092 ${create} && kafka-lab lab next`);
    await guide.getByText('What the previous step showed').waitFor();
    await guide.getByText('Instead of').waitFor();

    await terminal.run('kafka-lab lab start 9');
    await visitor.press('Begin the lab');
    await guide.locator('.site-lab').waitFor();
    const conclusion = guide.getByText('because by default one copy is enough');
    expect([await conclusion.count(), await conclusion.isVisible()]).toEqual([1, false]);
    expect(await accessibilityProblems(page)).toEqual([]);
    for (const line of ['produce payments one', 'broker stop 3', 'produce payments two three'])
      await terminal.run(`kafka-lab ${line}`);
    await terminal.run('kafka-topics --bootstrap-server localhost:9092 --describe --topic payments');
    await conclusion.waitFor();
    expect(await guide.locator('details .site-prose').count()).toBe(0);
  });

  test('has its rare entries in a menu that works with the keyboard', async () => {
    const { page, dialog, terminal } = new Visitor(await browser.open());
    const menu = page.getByRole('button', { name: 'Menu', exact: true });
    const keys = async (...names: readonly string[]) => {
      for (const name of names) await page.keyboard.press(name);
      return [await page.evaluate(() => document.activeElement!.textContent), await menu.getAttribute('aria-expanded')];
    };
    await terminal.waitFor('prompt');
    expect(await page.locator('.site-header :is(a, button):visible').allTextContents()).toEqual([
      'Menu',
      'Files',
      '한국어',
    ]);
    await menu.focus();
    expect(await keys('Enter', 'Tab')).toEqual(['Share', 'true']);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await keys('Escape')).toEqual(['Menu', 'false']);
    await keys('Enter', 'Tab', 'Tab', 'Enter');
    await dialog.getByRole('heading', { name: 'Open a link' }).waitFor();
    expect(await keys('Escape')).toEqual(['Menu', 'false']);
    expect(await keys('Enter', 'Tab', 'Tab', 'Tab', 'Tab', 'Enter')).toEqual(['Colours: light', 'true']);
    expect(await keys('Tab', 'Tab')).toEqual(['Files', 'false']);
  });

  test('holds a question back for its commands, notices a failed command, and hands in all labs', async () => {
    const visitor = new Visitor(await browser.open());
    const { guide, terminal } = visitor;
    await terminal.run('kafka-lab lab start 1; kafka-lab lab start 2; kafka-lab lab skip');
    await visitor.waitForText(guide, 'A question follows.');
    const question = 'How many of them did the tool ask?';
    expect(await terminal.run('kafka-lab lab answer')).toContain(question);
    await terminal.press('Enter');
    await terminal.waitForText('The question stays open.');
    for (const _command of ['stop', 'printf', 'list']) {
      expect(await guide.textContent()).not.toContain(question);
      await visitor.runNext();
    }
    await visitor.waitForText(guide, question);

    await terminal.run('rm fast.conf; kafka-lab lab skip');
    await visitor.waitForText(guide, '3. Two addresses');
    await visitor.runNext();
    await guide.locator('[data-state="failed"]').waitFor();
    await visitor.press('Check');
    await visitor.waitForText(guide, 'The last check failed.');

    await guide.getByText('Go back, skip or hand in').click();
    await guide.getByLabel('Your name').fill('김하나');
    await visitor.press('Hand in');
    await terminal.waitForText('Unfinished labs in the file: 1, 2');
    const { handIns } = JSON.parse(String((await visitor.download('Download')).buffer)).data;
    expect(handIns.map(({ data }) => data.progress.id).sort()).toEqual(['a-topic', 'finding-the-cluster']);
  });

  test('shows a phone the lanes beside the story and a lab, with whole samples and large buttons', async () => {
    const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
    const visitor = new Visitor(await browser.open(phone));
    const { page, guide, terminal } = visitor;
    await page.locator('.site-story-button').waitFor();
    await page.locator('[data-replica="orders-0@1"]').waitFor();
    const buttonHeights = await page
      .locator('.cluster-picture button:visible')
      .evaluateAll((buttons) => buttons.map((each) => each.offsetHeight));
    expect(Math.min(...buttonHeights)).toBe(44);
    await terminal.run('kafka-lab lab start 9');
    await visitor.press('Begin the lab');
    await guide.locator('.site-command').first().tap();
    await visitor.press('Enter');
    await guide.locator('[data-state="finished"]').waitFor();
    await visitor.runNext();
    await visitor.runNext();
    await guide.getByText('Sample output', { exact: true }).click();
    const paneBox = (await page.locator('.site-picture-pane').boundingBox())!;
    const laneBox = (await page.locator('[data-replica="payments-0@3"]').boundingBox())!;
    expect(laneBox.y + laneBox.height).toBeLessThan(paneBox.y + paneBox.height);

    const flaws = await page.evaluate(() => {
      const shown = (selector: string) =>
        [...document.querySelectorAll<HTMLElement>(selector)].filter((each) => each.checkVisibility());
      return [
        ...shown('.site-sample').filter((each) => each.scrollWidth > each.clientWidth),
        ...shown(':is(button, summary):not(.cluster-picture *)').filter((each) => each.offsetHeight < 44),
      ].map((each) => each.textContent);
    });
    expect(flaws).toEqual([]);
    expect(await guide.locator('.site-sample').textContent()).toContain('Isr: 2');

    const heightOf = async (pane: string) => (await page.locator(`.site-${pane}-pane`).boundingBox())!.height;
    expect(await heightOf('guide')).toBeGreaterThan(400);
    await visitor.runNext();
    await expect.poll(() => heightOf('terminal')).toBeGreaterThan(250);
    await page.locator('.site-picture-pane .ruler').tap();
    await expect.poll(() => heightOf('picture')).toBeGreaterThan(300);
    await terminal.enter('kafka-console-consumer --bootstrap-server localhost:9092 --topic payments');
    await expect.poll(() => heightOf('terminal')).toBeGreaterThan(250);
  });

  test('copies a pasted cluster and imports an export, and keeps the previous cluster each time', async () => {
    const visitor = new Visitor(await browser.open());
    const { dialog, terminal, page } = visitor;
    const topics = async () =>
      (await runInEngine(page, 'kafka-topics --bootstrap-server localhost:9092 --list')).output;
    await terminal.run('kafka-lab export mine.klab');
    const exported = await visitor.download('Download');
    expect(exported.name).toBe('mine.klab');

    await terminal.paste(describeOutput.slice(0, 2).join('\n'));
    await visitor.press('Import the cluster');
    await visitor.waitForText(dialog, 'pasted.txt, line 1: topic stock has 2 partitions');
    expect(await topics()).toBe('orders\n');
    await dialog.getByRole('textbox').fill(describeOutput.join('\n'));
    await visitor.press('Import the cluster');
    await visitor.press('Replace my cluster');
    await visitor.waitForText(dialog, /What the imported cluster does not know[\s\S]*min\.insync\.replicas/);
    await visitor.press('Look at the imported cluster');
    await terminal.waitForText('Imported: 1 topic');

    await visitor.drop('theirs.klab', exported.buffer);
    await visitor.press('Load the cluster: theirs.klab');
    await visitor.waitForText(dialog, 'snapshot restore before-2');
    expect(await topics()).toBe('stock\n');
    await visitor.press('Load the cluster', dialog);
    await terminal.waitForText('Loaded the cluster');
    expect(await topics()).toBe('orders\n');
    await terminal.run('kafka-lab snapshot restore before-2');
    expect(await topics()).toBe('stock\n');
  });

  test('on a phone, asks before a solution, and plays a round without the picture across a reload', async () => {
    const visitor = new Visitor(await browser.open({ viewport: { width: 390, height: 780 }, hasTouch: true }));
    const { guide, terminal, page } = visitor;
    const picture = page.locator('.site-picture-pane');
    await terminal.run('kafka-lab lab start 1');
    await visitor.press('Begin the lab');
    await visitor.press('Solution');
    await visitor.press('Cancel');
    expect(await visitor.lesson()).toMatchObject({ step: { solution: [] } });
    await visitor.press('Solution');
    await visitor.press('Open the solution');
    await guide.getByRole('heading', { name: 'Solution', exact: true }).waitFor();
    // The keyboard opens and closes.
    await terminal.press();
    await page.setViewportSize({ width: 390, height: 420 });
    await picture.waitFor({ state: 'hidden' });
    await page.setViewportSize({ width: 390, height: 780 });
    await picture.waitFor();

    await visitor.choose('Practice');
    await visitor.press('Start a round');
    await visitor.waitForText(guide, 'Exercise 1 of 10');
    await terminal.run('kafka-lab practice find-stopped-brokers start-the-missing --seed 1');
    await visitor.waitForText(guide, 'Exercise 1 of 2');
    await guide.getByLabel('Your answer').fill('99');
    await visitor.press('Answer');
    await terminal.waitForText('The answer is not 99');
    expect(await accessibilityProblems(page)).toEqual([]);
    await terminal.run('skip');
    await terminal.waitForText('Enter goes on');
    await page.reload();
    await visitor.press('Next exercise');
    await visitor.waitForText(guide, 'Exercise 2 of 2');
    await visitor.press('Picture');
    await visitor.waitForText(picture, 'closed during practice');
    const { output } = await runInEngine(page, 'kafka-lab practice solution --format json');
    await terminal.run(JSON.parse(output).data.exercise.solution.join('; '));
    await terminal.waitForText('✓ Done with the solution');
    await visitor.waitForText(guide, 'Finish the round');
    await terminal.run('');
    await visitor.waitForText(guide, 'You knew 0 of 2');
    await visitor.press('Close the result');
    await visitor.waitForText(guide, '1. Create a topic');
    await terminal.run('kafka-lab practice --seed 1');
    await visitor.waitForText(guide, 'Exercise 1 of');
    await terminal.run('kafka-lab lab start 2');
    await guide.getByRole('button', { name: 'Begin the lab' }).waitFor({ state: 'visible' });
  });

  test("edits files, and shows a stranger's lab as text, also if localStorage is blocked", async () => {
    const context = await browser.newContext({ viewport: { width: 360, height: 740 }, colorScheme: 'dark' });
    await context.addInitScript(() =>
      Object.defineProperty(window, 'localStorage', {
        get: () => {
          throw new DOMException('blocked', 'SecurityError');
        },
      }),
    );
    const visitor = new Visitor(await openTab(context));
    const { dialog, guide, terminal, page } = visitor;
    await visitor.drop('notes.txt', 'first');
    await visitor.drop('notes.txt', 'second');
    await visitor.press('Edit: notes-2.txt');
    await page.getByLabel('Text of the file').fill('third');
    await page.keyboard.press('Escape');
    await visitor.waitForText(dialog, 'The text has changed');
    await visitor.press('Save');
    await visitor.drop('stranger.md', strangersLab);
    expect(await accessibilityProblems(page)).toEqual([]);

    await visitor.press('Start the lab: stranger.md');
    await visitor.waitForText(guide, /<b>A stranger's lab<\/b>[\s\S]*here \(javascript:void\(0\)\)/);
    expect(await guide.locator('img, a, b').count()).toBe(0);
    expect(await terminal.run('cat notes.txt notes-2.txt')).toContain('firstthird');
  });
});
