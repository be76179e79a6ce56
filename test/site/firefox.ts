import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, launch } from 'puppeteer-core';

// Playwright needs its own build of Firefox, so Puppeteer drives the installed one.

/** Undefined if Firefox is not installed. Then skip the test: `describe.skipIf(!firefoxPath)`. */
export const firefoxPath = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap((folder) => ['firefox-esr', 'firefox'].map((name) => join(folder, name)))
  .find((path) => existsSync(path));

/** Starts headless Firefox for a user with empty storage. The caller must close it. */
export function launchFirefox({ language = 'en-US', isDark = false } = {}): Promise<Browser> {
  return launch({
    browser: 'firefox',
    executablePath: firefoxPath!,
    timeout: 120_000,
    extraPrefsFirefox: {
      'intl.accept_languages': language,
      'layout.css.prefers-color-scheme.content-override': isDark ? 0 : 1,
    },
  });
}
