import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { spawn } from '../childProcess.mjs';

// Playwright needs its own build of WebKit, so this file speaks WebDriver to Debian's webkit2gtk-driver.

const isInstalled = (name: string) =>
  (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, name)));

/** Without the driver and a virtual screen, skip the test: `describe.skipIf(!hasWebKit)`. */
export const hasWebKit = ['WebKitWebDriver', 'xvfb-run'].every(isInstalled);

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Opens a page in WebKit, Safari's engine, until the test ends. `inPage` runs code in the page. */
export async function openInWebKit(address: string) {
  const port = await freePort();
  const driver = spawn('xvfb-run', ['-a', '-s', '-screen 0 1400x900x24', 'WebKitWebDriver', `--port=${port}`], {
    detached: true,
    stdio: 'ignore',
  });
  onTestFinished(() => void process.kill(-driver.pid!));
  const send = async (path: string, body?: object) => {
    const request = body && { method: 'POST', body: JSON.stringify(body) };
    const { value } = await (await fetch(`http://127.0.0.1:${port}${path}`, request)).json();
    if (value?.error) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await expect.poll(() => send('/status'), { timeout: 60_000 }).toBeDefined();
  const { sessionId } = await send('/session', { capabilities: { alwaysMatch: { timeouts: { script: 120_000 } } } });
  await send(`/session/${sessionId}/url`, { url: address });
  const inPage = <Args extends unknown[], Result>(
    code: (...args: Args) => Result,
    ...args: Args
  ): Promise<Awaited<Result>> =>
    send(`/session/${sessionId}/execute/sync`, { script: `return (${code})(...arguments)`, args });
  return { inPage, reload: () => send(`/session/${sessionId}/refresh`, {}) };
}
