import { request } from 'node:http';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';
import { startWeb } from './startWeb';

const sandbox = new Sandbox();
/** The processes to stop after the tests. */
const servers: { stop(): void }[] = [];
let address: URL;

async function startServer(command: string): Promise<URL> {
  const server = await startWeb(sandbox, command);
  servers.push(server);
  return server.address;
}

/** Sends a GET request, or a POST request if there is a body. Returns the HTTP status. */
function status(url: URL, headers: Readonly<Record<string, string>> = {}, body?: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { method: body === undefined ? 'GET' : 'POST', headers }, (response) => {
      response.resume();
      response.destroy();
      resolve(response.statusCode!);
    });
    asked.on('error', reject);
    asked.end(body);
  });
}

beforeAll(async () => {
  sandbox.run('kafka-lab init --seed 7');
  address = await startServer('kafka-lab web');
});

afterAll(() => {
  for (const server of servers) server.stop();
  sandbox.remove();
});

describe('the web server of the page', () => {
  /** The page's address with another path. It keeps the token. */
  const at = (path: string) => Object.assign(new URL(address), { pathname: path });

  test('answers requests at its address with the token, and refuses others', async () => {
    expect(await status(address)).toBe(200);
    expect(await status(new URL('/', address))).toBe(403);
    expect(await status(new URL('/events?token=wrong', address))).toBe(403);
    expect(await status(new URL('/act', address), {}, '{"name":"kill","id":2}')).toBe(403);
  });

  test('refuses a foreign Host or Origin, also with the token', async () => {
    expect(await status(address, { Host: `evil.example:${address.port}` })).toBe(403);
    expect(await status(at('/events'), { Origin: 'http://evil.example' })).toBe(403);
    expect(await status(at('/act'), { Origin: 'null' }, '{"name":"kill","id":2}')).toBe(403);
    expect(await status(address, { Host: `localhost:${address.port}` })).toBe(200);
  });

  test('runs only the commands of its buttons, and none if it is read-only', async () => {
    const answers = async (body: string) => (await fetch(at('/act'), { method: 'POST', body })).text();
    // The server answers null if the body is not the action of a button.
    for (const body of ['{"name":"destroy"}', '{"name":"kill","id":"1 2"}', '{"name":"toString"}', '[]', '"kill"'])
      expect(await answers(body)).toBe('null');
    const readOnly = await startServer('kafka-lab web --read-only');
    expect(await status(Object.assign(readOnly, { pathname: '/act' }), {}, '{"name":"kill","id":2}')).toBe(403);
    expect(sandbox.run('kafka-lab status').stdout).not.toContain('killed');
  });
});
