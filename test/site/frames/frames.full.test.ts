import { describe, test } from 'vitest';
import { browserPath, SiteBrowser } from '../browser';
import { laptop, Viewer, viewedLabs } from './viewer';

describe.skipIf(!browserPath)('on a laptop, the picture is true in each frame', () => {
  const browser = new SiteBrowser();

  test('of the story', async () => (await Viewer.open(browser, laptop)).viewStory());

  test.each(viewedLabs)('of lab %i', async (number) => (await Viewer.open(browser, laptop)).viewLab(number));
});
