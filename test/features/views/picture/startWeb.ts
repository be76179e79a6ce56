import { once } from 'node:events';
import type { Sandbox } from '../../../process/sandbox';

/** Starts `kafka-lab web`, and waits until it has printed the page's address. */
export async function startWeb(
  sandbox: Sandbox,
  command = 'kafka-lab web',
  environment: Readonly<Record<string, string>> = {},
): Promise<{ address: URL; stop(): void }> {
  const { child } = sandbox.start(command, /* input: stays open */ null, environment);
  let text = '';
  while (!/http:\S+/.test(text)) text += String((await once(child.stdout!, 'data'))[0]);
  return { address: new URL(/http:\S+/.exec(text)![0]), stop: () => void child.kill('SIGINT') };
}
