import { describe, test } from 'vitest';
import { browserPath, SiteBrowser } from '../browser';
import { laptop, mainLabs, Viewer } from './viewer';

describe.skipIf(!browserPath)('on a laptop, the picture is true in each frame', () => {
  const browser = new SiteBrowser();

  test('of the story', async () => (await Viewer.open(browser, laptop)).viewStory());

  test.each(mainLabs)('of lab %i', async (number) => (await Viewer.open(browser, laptop)).viewLab(number));
});
