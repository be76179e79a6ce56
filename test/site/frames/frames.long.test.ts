import { describe, test } from 'vitest';
import { browserPath, SiteBrowser } from '../browser';
import { laptop, phone, Viewer, viewedLabs } from './viewer';

describe.skipIf(!browserPath).each([
  ['a phone', phone],
  ['a Korean phone', { ...phone, locale: 'ko-KR' }],
  ['a Korean laptop', { ...laptop, locale: 'ko-KR' }],
])('on %s, the picture is true in each frame', (_, screen) => {
  const browser = new SiteBrowser();

  test('of the story', async () => (await Viewer.open(browser, screen)).viewStory());

  test.each(viewedLabs)('of lab %i', async (number) => (await Viewer.open(browser, screen)).viewLab(number));
});
