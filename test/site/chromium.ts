import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The first one has no windows of its own, so a page opens in about half the time. */
export const chromiumNames = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

/** Undefined if Chromium is not installed. Then skip the test: `describe.skipIf(!browserPath)`. */
export const browserPath = chromiumNames
  .flatMap((name) => (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name)))
  .find((path) => existsSync(path));

/** Without a graphics card, Chromium would emulate one, which slows the tests down. */
export const launchOptions = { executablePath: browserPath!, args: ['--no-sandbox', '--disable-gpu'] };
