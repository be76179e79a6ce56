import { describe, test } from 'vitest';
import { browserPath, SiteBrowser } from '../browser';
import { furtherLabs, laptop, mainLabs, phone, Viewer } from './viewer';

describe.skipIf(!browserPath).each([
  ['a laptop', laptop],
  ['a phone', phone],
  ['a Korean phone', { ...phone, locale: 'ko-KR' }],
  ['a Korean laptop', { ...laptop, locale: 'ko-KR' }],
])('on %s, the picture is true in each frame', (_, screen) => {
  const browser = new SiteBrowser();

  test('of the story and its accident', async () => (await Viewer.open(browser, screen)).viewStory());

  test.each([...mainLabs, ...furtherLabs])('of lab %i', async (number) =>
    (await Viewer.open(browser, screen)).viewLab(number),
  );
});
