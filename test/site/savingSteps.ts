import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { runInEngine } from './browser';

export const server = '--bootstrap-server localhost:9092';

/** Runs a command that must succeed, and returns its output. */
export async function run(page: Page, line: string, input = ''): Promise<string> {
  const { output, exitCode } = await runInEngine(page, line, { input });
  expect(exitCode, output).toBe(0);
  return output;
}

export function createTopic(page: Page, name: string): Promise<string> {
  return run(page, `kafka-topics ${server} --create --topic ${name}`);
}

export async function topicsIn(page: Page): Promise<string[]> {
  return (await run(page, `kafka-topics ${server} --list --exclude-internal`)).trim().split('\n');
}

const place = { folder: '/home/learner', environment: {} };

/** Adds a file to the user's folder. */
export async function addFile(page: Page, name: string, content: Buffer): Promise<void> {
  const added = await page.evaluate(
    ({ place, name, base64 }) =>
      kafkaLabEngine().files.add(
        place,
        name,
        Uint8Array.from(atob(base64), (each) => each.charCodeAt(0)),
      ),
    { place, name, base64: content.toString('base64') },
  );
  expect(added).toMatchObject({ ok: true, value: { name } });
}

/** A file of the user's folder. */
export async function readFile(page: Page, name: string): Promise<Buffer> {
  const base64 = await page.evaluate(
    async ({ place, path }) => {
      const content = await kafkaLabEngine().files.read(place, path);
      if (!content.ok) throw new Error(`${path} cannot be read`);
      return btoa(Array.from(content.value, (byte) => String.fromCharCode(byte)).join(''));
    },
    { place, path: `${place.folder}/${name}` },
  );
  return Buffer.from(base64, 'base64');
}
