import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { siteFolder } from './browser';
import { serveFolder } from './staticServer';
import { hasWebKit, openInWebKit } from './webKit';

const patient = { timeout: 30_000 };

/** Pastes a line into the terminal, and presses Enter. Returns false while the terminal is not at its prompt. */
function enter(line: string): boolean {
  const field = document.querySelector('.site-terminal-screen[data-state="prompt"] textarea');
  const event = new Event('paste', { bubbles: true, cancelable: true });
  field?.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => line } }));
  field?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 13, bubbles: true }));
  return field !== null;
}

const fileAddress = (name: string) => pathToFileURL(join(siteFolder(), name)).href;

async function serverAddress(): Promise<string> {
  const server = await serveFolder(siteFolder());
  onTestFinished(server.close);
  return server.address;
}

async function openTerminal(address: string) {
  const { inPage, reload } = await openInWebKit(address);
  const run = async (line: string, expected: RegExp) => {
    await expect.poll(() => inPage(enter, line), patient).toBe(true);
    await expect.poll(() => inPage(() => kafkaLabTerminalText(0)), patient).toMatch(expected);
  };
  return { inPage, reload, run };
}

describe.skipIf(!hasWebKit)('WebKit', () => {
  test.each([
    ['a server', serverAddress],
    ['the file', () => fileAddress('kafka-lab.html')],
  ])('keeps a failover after a reload, from %s', async (_, address) => {
    const { reload, run } = await openTerminal(await address());
    const describeTopic = 'kafka-topics --bootstrap-server localhost:9093 --describe --topic orders';
    await run(describeTopic, /Leader: 1\s+Replicas: 1,2,3/);
    await run('kafka-lab broker kill 1; kafka-lab clock advance 10s; echo "killed: $?"', /^killed: 0$/m);
    await run(describeTopic, /Leader: 2\s+Replicas: 1,2,3/);
    await reload();
    await run(`${describeTopic} | grep -o 'Leader: .' | sed 's/^/reloaded /'`, /^reloaded Leader: 2$/m);
  });

  test.each(['kafka-lab.html', 'index.html'])('has labs, drills, jq and Korean in %s on disk', async (name) => {
    const { inPage, run } = await openTerminal(fileAddress(name));
    const guideText = () => inPage(() => document.querySelector('.site-guide')!.textContent);
    await run(`echo '[3,1,3]' | jq -c unique | sed 's/,/+/'`, /^\[1\+3\]$/m);
    await run(`sleep 90m; date -d '1 hour ago' '+at %T'`, /^at 00:30:00$/m);
    await run('for i in 1; do ls -d / | nl -w1; done', /^1\s+\/$/m);
    await run('kafka-lab drill list | grep -c .', /^\d\d?$/m);
    await run('kafka-lab lab start 1 > /dev/null; echo "lab: $?"', /^lab: 0$/m);
    await expect.poll(guideText, patient).toContain('Begin the lab');

    await inPage(() => document.querySelector<HTMLElement>('button[lang="ko"]')!.click());
    await expect.poll(guideText, patient).toContain('토픽');
    expect(await inPage(() => document.getElementById('page')!.textContent.includes('라이선스'))).toBe(true);
    await run('help', /이 터미널/);
    await run('kafka-lab explain isr | cat', /레플리카/);
    expect(await inPage(() => kafkaLabTerminalText(0))).not.toMatch(/Load failed|cannot be loaded/);
  });
});
