import { describe, expect, test } from 'vitest';
import { eveningLabs, homeworkWithSlips, linesOfSteps } from '../features/course/learn/trainersClass';
import { createPay, Project } from '../features/waysIn/scripts/project';
import { isLong } from '../long';
import { browserPath, SiteBrowser } from './browser';
import { Visitor } from './visitor';

const oneLine = (text: string) => text.replace(/\s+/g, ' ');

/** Presses Hand in below the step, and then Download. */
async function handIn(visitor: Visitor): Promise<Buffer> {
  const { guide } = visitor;
  const fold = guide.locator('details', { hasText: 'Go back, skip or hand in' });
  const begin = guide.getByRole('button', { name: 'Begin the lab' });
  await fold.or(begin).first().waitFor();
  if (await begin.isVisible()) await begin.click();
  if ((await fold.getAttribute('open')) === null) await fold.locator('summary').click();
  await fold.getByLabel('Your name').fill('Kim');
  await visitor.press('Hand in', fold);
  const { name, buffer } = await visitor.download('Download');
  expect(name).toBe('Kim-all.json');
  return buffer;
}

async function reload({ page, terminal }: Visitor): Promise<void> {
  await terminal.waitFor('prompt');
  await page.reload();
  await terminal.waitFor('prompt');
}

describe.skipIf(!browserPath)("the trainers' class in the page", () => {
  const browser = new SiteBrowser();

  // learn/trainersClass takes the whole class at the same prompt. A short run here has what the page adds to it.
  const finishedLabs = isLong ? eveningLabs : eveningLabs.slice(0, 1);
  const homework = homeworkWithSlips().slice(0, isLong ? undefined : 1);

  test('an evening, the homework, the hand-ins and the report', { timeout: 900_000 }, async () => {
    const kim = new Visitor(await browser.open({ viewport: { width: 1366, height: 768 } }));
    const { terminal, page } = kim;
    for (const number of finishedLabs) {
      await terminal.run(`kafka-lab lab start ${number}`);
      for (const lines of linesOfSteps(number))
        for (const line of [...lines, 'kafka-lab lab next']) await terminal.run(line);
    }
    await terminal.run('kafka-lab lab hand-in --all --name Kim');
    const ofEvening = (await kim.download('Download')).buffer;

    await terminal.run('kafka-lab lab start 45');
    expect(String(await handIn(kim))).toContain('rolling-restart');
    expect(await page.locator('.xterm-rows > div').count()).toBeGreaterThan(24);
    await reload(kim);
    for (const [line, printed = ''] of homework) expect(oneLine(await terminal.run(line)), line).toContain(printed);
    await reload(kim);
    await terminal.run('kafka-lab lab hand-in --all --name Kim');
    const ofHomework = (await kim.download('Download')).buffer;
    await terminal.run('kafka-lab lab quit');
    expect(await terminal.run('pwd')).not.toContain('.kafka-lab');

    const trainer = new Visitor(await browser.open());
    await trainer.terminal.waitFor('prompt');
    await trainer.drop('evening.json', ofEvening);
    await trainer.drop('homework.json', ofHomework);
    await trainer.page.keyboard.press('Escape');
    const csv = await trainer.terminal.run('kafka-lab lab report homework.json --format csv');
    expect(csv.match(/^Kim,[\w-]+,\d+,yes,/gm)).toHaveLength(finishedLabs.length + (isLong ? 1 : 0));
    const report = oneLine(await trainer.terminal.run('kafka-lab lab report . --out class.html'));
    expect(report).not.toContain('two people');
    expect(String((await trainer.download('Download')).buffer)).toContain('1 of 1 missed lab 45');
  });

  test('the guide takes a recorded lab, and leads back to it after Leave the lab', async () => {
    const trainer = new Project();
    const input = `${createPay}\n# The leader stops.\nkafka-lab broker stop 1\n`;
    expect(await trainer.run('kafka-lab lab new demo --record', { input })).toMatchObject({ exitCode: 0 });
    const visitor = new Visitor(await browser.open());
    const { terminal, guide } = visitor;
    await terminal.waitFor('prompt');
    await visitor.drop('demo.md', trainer.read('demo.md'));
    await visitor.press('Start the lab: demo.md');
    await visitor.waitForText(guide, 'The cluster runs Kafka');
    for (const line of [createPay, 'kafka-lab lab next']) await terminal.run(line);
    await visitor.press('broker 3', guide);
    await terminal.run('kafka-lab broker stop 1 && kafka-lab lab quit');
    await visitor.press('Continue lab demo: Demo', guide);
    await visitor.waitForText(guide, 'The leader stops');
    await terminal.run('kafka-lab lab check');
    await visitor.waitForText(guide, /The right answer is "broker 2".*first of the replicas 1,2,3/s);
  });

  test('the guide stays at a start that has failed', async () => {
    const visitor = new Visitor(await browser.open());
    const { terminal, guide } = visitor;
    await terminal.run('kafka-lab lab start 45 && kafka-lab lab goto 4');
    for (const line of ['kafka-server-start -daemon broker1.properties', 'sleep 15']) await terminal.run(line);
    // The hint shows that the guide has followed the commands before it.
    await terminal.run('kafka-lab lab hint');
    await visitor.waitForText(guide, 'waiting will not help');
    await visitor.waitForText(guide.locator('[data-state="next"]'), 'kafka-server-start');
    await terminal.run('kafka-server-start -daemon broker-1.properties');
    await visitor.waitForText(guide.locator('[data-state="next"]'), 'sleep 15');
  });

  test('a phone gets the download in lab 45, also after a reload and from another folder', async () => {
    const phone = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
    const visitor = new Visitor(await browser.open(phone));
    await visitor.terminal.run('kafka-lab lab start 45');
    await reload(visitor);
    expect(String(await handIn(visitor))).toContain('rolling-restart');
    await visitor.terminal.run('cd /tmp');
    await visitor.terminal.run('KAFKA_LAB_HOME=~/.kafka-lab kafka-lab lab hand-in --name Kim');
    expect((await visitor.download('Download')).name).toBe('Kim-rolling-restart.json');
  });
});
