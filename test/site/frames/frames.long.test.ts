import { describe, test } from 'vitest';
import { browserPath, SiteBrowser } from '../browser';
import { laptop, phone, Viewer } from './viewer';

/** The core path, and the labs with an empty fetch (8) and two leaders (30). */
const labs = [1, 2, 3, 4, 5, 6, 7, 8, 9, 19, 30, 43];

describe.skipIf(!browserPath).each([
  ['a laptop', laptop],
  ['a phone', phone],
  ['a Korean phone', { ...phone, locale: 'ko-KR' }],
  ['a Korean laptop', { ...laptop, locale: 'ko-KR' }],
])('on %s, the picture is true in each frame', (_, screen) => {
  const browser = new SiteBrowser();

  test('of the story and its accident', async () => (await Viewer.open(browser, screen)).viewStory());

  test.each(labs)('of lab %i', async (number) => (await Viewer.open(browser, screen)).viewLab(number));
});
