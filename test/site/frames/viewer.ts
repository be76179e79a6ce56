import { join } from 'node:path';
import type { BrowserContextOptions } from 'playwright-core';
import { expect } from 'vitest';
import type { PictureUpdate } from '../../../src/features/views/picture/feed';
import { recordText } from '../../../src/features/views/picture/page/captions';
import {
  endOfFrame,
  neighbourOf,
  type Position,
  shownAt,
  shownPresent,
} from '../../../src/features/views/picture/page/position';
import { nothingReceived, type Shown, withUpdate } from '../../../src/features/views/picture/page/story';
import { logOf, nameOf } from '../../../src/features/views/picture/step';
import { type LabLesson, lacksAnswer } from '../../../src/site/lesson/lesson';
import { storySteps } from '../../../src/site/lesson/story';
import { openTab, runInEngine, type SiteBrowser } from '../browser';
import { Visitor } from '../visitor';
import {
  type ExpectedPartition,
  falseClaims,
  finishMovements,
  keepPictureUpdates,
  misplacedThings,
  unreadableLabels,
} from './measure';

export const laptop = { viewport: { width: 1366, height: 768 } };
export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

function expectedIn({ partitions, scene }: Shown): readonly ExpectedPartition[] {
  return partitions.map((partition) => {
    const { leader, isr, records } = partition;
    const name = nameOf(partition);
    const replicas = partition.replicas.map((broker) => {
      const stillLeads = scene.staleLeaders?.some((each) => nameOf(each) === name && each.broker === broker);
      const ownLeader = stillLeads ? broker : leader;
      const leaderLog = ownLeader === null ? undefined : logOf(partition, ownLeader);
      const held = records.filter(({ heldBy }) => heldBy.includes(broker));
      return {
        broker,
        records: held.map((record) => ({ offset: record.offset, text: recordText(record) })),
        watermark: leaderLog?.endOffset ? leaderLog.highWatermark : undefined,
      };
    });
    return { name, leader, isr, replicas };
  });
}

/** A visitor who steps through each frame with motion, and measures it. SCREENSHOTS=<folder> also saves the frames. */
export class Viewer extends Visitor {
  private received = nothingReceived;
  private seen = { generation: -1, frames: 0 };
  private measuredCount = 0;

  static async open(browser: SiteBrowser, options: BrowserContextOptions): Promise<Viewer> {
    const context = await browser.newContext({ ...options, reducedMotion: 'no-preference' });
    await context.addInitScript(keepPictureUpdates);
    const viewer = new Viewer(await openTab(context));
    await viewer.terminal.waitFor('prompt');
    return viewer;
  }

  async viewStory(): Promise<void> {
    await this.viewNewFrames('story');
    for (const index of storySteps.keys()) {
      await this.guide.locator('.site-story-button[aria-disabled="false"]').click();
      await expect.poll(() => this.lesson()).toMatchObject({ story: { step: index + 1 } });
      await this.viewNewFrames('story');
      await this.guide.locator('.site-steps [data-done="true"]').nth(index).waitFor();
    }
    await this.viewAccident();
  }

  /** Steps through the shortest accident of the story's partition. Its last frame must show the lost record. */
  private async viewAccident(): Promise<void> {
    const { page } = this;
    await page.locator('.tolerance .opener').click();
    await page.locator('.tolerance .menu button').nth(1).click();
    await page.locator('.site-accident .caption').waitFor();
    const lines = await page.locator('.site-accident-story li').allTextContents();
    await this.pressInTimeline(['now', ...lines.map(() => 'back')]);
    for (const line of lines) {
      await expect.poll(() => page.locator('.caption').textContent()).toContain(line);
      await this.check('accident', `(${unreadableLabels})()`, line);
      await this.pressInTimeline(['forward']);
    }
    await page.locator('.lane .tile[data-fate="lost"]').waitFor();
  }

  async viewLab(number: number): Promise<void> {
    const { guide, page, terminal } = this;
    const name = `lab${number}`;
    const lab = async () => (await this.lesson()) as LabLesson;
    await this.beginLab(number);
    for (const step of (await lab()).steps) {
      if (step.number > 1) await terminal.run('kafka-lab lab next');
      await guide.locator('h3', { hasText: new RegExp(`^${step.number}\\. `) }).waitFor();
      await this.viewNewFrames(name);
      while (lacksAnswer((await lab()).step)) await runInEngine(page, 'kafka-lab lab answer 1');
      await runInEngine(page, 'kafka-lab lab solution');
      for (const part of (await lab()).step.solution)
        if (part.kind === 'console') for (const { command } of part.entries) await terminal.run(command);
      await this.viewNewFrames(name);
    }
  }

  private async beginLab(number: number): Promise<void> {
    const { guide, terminal } = this;
    await terminal.run(`kafka-lab lab start ${number}`);
    try {
      await guide.locator('.site-guide-text:not(.site-lab) + .site-guide-foot .site-primary').click();
    } catch (cause) {
      const screen = `Terminal: ${await terminal.text()}\nGuide: ${await guide.textContent()}`;
      throw new Error(`The guide does not offer to begin lab ${number}.\n${screen}`, { cause });
    }
  }

  /** Waits until the picture has the frames of the last command, and returns its present. */
  private async receive(): Promise<Shown> {
    const commandSeenMs = await this.page.evaluate(() => kafkaLabEngine().picture.commandSeenMs());
    for (;;) {
      const updates = await this.page.evaluate<string>('JSON.stringify(pictureUpdates.splice(0))');
      this.received = (JSON.parse(updates) as PictureUpdate[]).reduce(withUpdate, this.received);
      const { present, story, awaitsFrames } = this.received;
      if (present?.kind === 'cluster' && !awaitsFrames && present.scene.commandSeenMs! >= commandSeenMs)
        return shownPresent(story, present.scene);
      await this.page.waitForFunction(() => Reflect.get(globalThis, 'pictureUpdates').length > 0);
    }
  }

  private async viewNewFrames(name: string): Promise<void> {
    const present = await this.receive();
    const { story } = present;
    const firstFrame = story.generation === this.seen.generation ? this.seen.frames : 0;
    this.seen = { generation: story.generation, frames: story.frames.length };
    const positions: Position[] = [];
    let earlier = neighbourOf(story, endOfFrame(story, present.frameIndex)!, -1);
    for (; earlier && earlier.frame >= firstFrame; earlier = neighbourOf(story, earlier, -1)) positions.push(earlier);
    await this.pressInTimeline(['now', ...positions.map(() => 'back')]);
    for (let position = positions.at(-1); position; position = neighbourOf(story, position, 1)) {
      // On a phone, this enlarges the picture.
      await this.page.evaluate("document.querySelector('.stage').click()");
      await this.measure(name, shownAt(story, position));
      await this.pressInTimeline(['forward']);
    }
    await this.measure(name, present);
  }

  /** A phone hides these buttons, so the page clicks them. It also puts the phone's keyboard away. */
  private pressInTimeline(buttons: readonly string[]): Promise<void> {
    return this.page.evaluate(async (names) => {
      (document.activeElement as HTMLElement).blur();
      for (const name of names) {
        document.querySelector<HTMLElement>(`.timeline .${name}`)!.click();
        await new Promise((resolve) => setTimeout(resolve));
      }
    }, buttons);
  }

  private measure(name: string, shown: Shown): Promise<void> {
    const misplaced = `(${misplacedThings})(${JSON.stringify(expectedIn(shown))})`;
    const findFlaws = `[...${misplaced}, ...(${unreadableLabels})(), ...(${falseClaims})()]`;
    return this.check(name, findFlaws, shown.beat[0]?.kind ?? 'at rest');
  }

  /** @param findFlaws an expression that the page evaluates to a list */
  private async check(name: string, findFlaws: string, moment: string): Promise<void> {
    const flaws = await this.page.evaluate(`(${finishMovements})().then(() => ${findFlaws})`);
    const title = `${name}-${String(++this.measuredCount).padStart(3, '0')}`;
    expect.soft(flaws, `${title}, ${moment}`).toEqual([]);
    const folder = process.env.SCREENSHOTS;
    if (folder === undefined) return;
    const screen = await this.page.evaluate(() => `${innerWidth}-${document.documentElement.lang}`);
    await this.page.screenshot({ path: join(folder, `${screen}-${title}.png`) });
  }
}
