import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Undefined if Chromium is not installed. Then skip the test: `describe.skipIf(!browserPath)`. */
export const browserPath = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap((folder) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(folder, name)))
  .find((path) => existsSync(path));

/** Without a graphics card, Chromium would emulate one, which slows the tests down. */
export const launchOptions = { executablePath: browserPath!, args: ['--no-sandbox', '--disable-gpu'] };
