import { describe, expect, test } from 'vitest';
import { browserPath, openTab, SiteBrowser } from '../browser';
import { delayFrames } from './measure';
import { laptop, Viewer } from './viewer';

describe.skipIf(!browserPath)('on a laptop, the picture is true in each frame', () => {
  const browser = new SiteBrowser();

  test('of the story and its accident', async () => (await Viewer.open(browser, laptop)).viewStory());

  test('and does not go back from a result if its frames are late', async () => {
    const context = await browser.newContext({ ...laptop, reducedMotion: 'no-preference' });
    await context.addInitScript(delayFrames, 800);
    const page = await openTab(context);
    await page.locator('.caption', { hasText: 'acknowledgement' }).waitFor();
    await page.evaluate(() => {
      const layout = document.querySelector('.layout')!;
      const states: boolean[] = [];
      Object.assign(globalThis, { states });
      new MutationObserver(() => {
        const isReplay = layout.matches('.replay');
        if (layout.querySelector('.record[data-offset="2"]') && states.at(-1) !== isReplay) states.push(isReplay);
      }).observe(layout, { subtree: true, childList: true, attributes: true });
    });
    await page.locator('.site-story-button').click();
    await page.getByRole('heading', { name: 'Acknowledged, but on one broker' }).waitFor();
    expect((await page.evaluate<boolean[]>('states')).join()).toMatch(/^(?:true,)?false$/);
  });

  // The story has the usual frames. Lab 8 adds an empty fetch, and lab 30 two leaders.
  test.each([8, 30])('of lab %i', async (number) => (await Viewer.open(browser, laptop)).viewLab(number));
});
