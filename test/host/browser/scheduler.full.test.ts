import { beforeEach, describe, expect, test, vi } from 'vitest';
import { giveWay, ProcessInterrupted, runProcess } from '../../../src/host/browser/scheduler';
import { currentHost } from '../../../src/host/host';
import { currentCommand, runWithInvocation } from '../../../src/host/process/commandState';
import { run, StartedCommand, useBrowserHost } from './hostInNode';

beforeEach(useBrowserHost);

const at = (folder: string, signal?: AbortSignal) => ({ folder, environment: {}, ...(signal && { signal }) });
const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 120_000 });

test('code outside a process gets no host, also while a process waits', async () => {
  expect(currentHost).toThrow('must run inside runProcess');
  let wake = (): void => undefined;
  const waiting = runProcess(at('/'), () => giveWay(new Promise<void>((resolve) => (wake = resolve))));
  expect(await runProcess(at('/'), () => currentHost().isInstalled)).toBe(false);
  expect(currentHost).toThrow('must run inside runProcess');
  wake();
  await waiting;
});

describe('a process', () => {
  test('runs alone until it gives way, and then gets its state back', async () => {
    const seen: string[] = [];
    const note = () => void seen.push(currentCommand().folder);
    let continueFirst = (): void => undefined;
    const first = runProcess(at('/first'), async () => {
      await new Promise((resolve) => setTimeout(resolve, 5));
      await runWithInvocation({ ...currentCommand(), folder: '/inner' }, async () => {
        note();
        await giveWay(new Promise<void>((resolve) => (continueFirst = resolve)));
        note();
      });
      note();
    });
    await runProcess(at('/second'), note);
    continueFirst();
    await first;
    expect(seen).toEqual(['/inner', '/second', '/inner', '/first']);
  });

  test('that fails lets the next one run', async () => {
    const failing = runProcess(at('/'), () => giveWay(Promise.reject(new Error('broken'))));
    await expect(failing).rejects.toThrow('broken');
    expect(await runProcess(at('/next'), () => currentCommand().folder)).toBe('/next');
  });

  test('counts as running until Ctrl-C ends its sleep', async () => {
    const ctrlC = new AbortController();
    let identity = '';
    const sleeper = runProcess(at('/', ctrlC.signal), () => {
      identity = currentCommand().identity;
      return currentCommand().sleep(3_600_000);
    });
    const isRunning = () => runProcess(at('/'), () => currentHost().processes.isRunning(identity));
    expect(await isRunning()).toBe(true);
    ctrlC.abort();
    expect(await sleeper).toBe(130);
    expect(await isRunning()).toBe(false);
  });

  test('that works in a loop lets others run, and cleans up when Ctrl-C kills it', async () => {
    const ctrlC = new AbortController();
    const cleanUp = vi.fn();
    const loop = runProcess(at('/', ctrlC.signal), async () => {
      currentHost().processes.beforeSignalEnd(cleanUp);
      for (;;) await currentHost().processes.handleSignals();
    });
    await runProcess(at('/'), () => ctrlC.abort());
    await expect(loop).rejects.toBeInstanceOf(ProcessInterrupted);
    expect(cleanUp).toHaveBeenCalledOnce();
  });
});

describe.each([
  ['2.8-zk', '--consumer-property', ''],
  ['4.3-kraft', '--command-property', ' --command-property group.protocol=consumer'],
])('a consumer in a second terminal of %s', (profile, propertyOption, options) => {
  const consumer = `kafka-console-consumer SERVER,localhost:9093 --topic a --group g --from-beginning${options}`;
  const produce = (input: string) => run('kafka-console-producer SERVER,localhost:9093 --topic a', { input });
  const describeGroup = async (more = '') =>
    (await run(`kafka-consumer-groups SERVER,localhost:9093 --describe --group g${more}`)).output;
  /** The last column of each member's row. */
  const partitionCounts = async () =>
    Array.from((await describeGroup(' --members')).matchAll(/^g .* (\d+) *$/gm), ([, count]) => count);

  async function startConsumer(more = ''): Promise<StartedCommand> {
    await run(`kafka-lab init --profile ${profile} --seed 1`);
    await run('kafka-lab clock manual');
    await run('kafka-topics SERVER --create --topic a --partitions 2 --replication-factor 3');
    await produce('one\n');
    const started = new StartedCommand(consumer + more);
    await run('kafka-lab clock advance 10s');
    await eventually(() => expect(started.output).toContain('one\n'));
    return started;
  }

  test('commits while the clock moves, and keeps its session', async () => {
    await startConsumer();
    const [, , group] = await Promise.all([produce('two\n'), run('kafka-lab clock advance 10m'), describeGroup()]);
    const lags = Array.from(group.matchAll(/^g +a +\d+ +\d+ +\d+ +(\d+) +\S{10}/gm), ([, lag]) => lag);
    expect(lags, group).toEqual(['0', '0']);
  });

  test('reads on after its broker has stopped', async () => {
    const first = await startConsumer();
    await run('kafka-lab broker kill 1');
    await run('kafka-lab settle');
    await produce('two\n');
    await eventually(() => expect(first.output).toContain('two\n'));
    expect(await first.interrupt()).toBe(130);
    expect(first.output).toContain('Processed a total of 2 messages');
  });

  test('shares the partitions with a second consumer, and gets them back', async () => {
    await startConsumer();
    const second = new StartedCommand(consumer);
    await run('kafka-lab clock advance 20s');
    expect(await partitionCounts()).toEqual(['1', '1']);
    await second.interrupt();
    await run('kafka-lab clock advance 20s');
    expect(await partitionCounts()).toEqual(['2']);
  });

  test('rejoins at once for a consumer that waits for it', async () => {
    await startConsumer(` ${propertyOption} enable.auto.commit=false`);
    for (const partition of [0, 1]) await run(`kafka-lab produce a two --partition ${partition}`);
    const clock = async () => Date.parse(/\d{4}-\d\d-\d\d.[\d:]+/.exec((await run('kafka-lab clock show')).output)![0]);
    const before = await clock();
    expect((await run(`${consumer} --timeout-ms 600000 --max-messages 1`)).output).toContain('total of 1 messages');
    // Without the first consumer, the rebalance would have to wait for its time limit of five minutes.
    expect((await clock()) - before).toBeLessThan(20_000);
  });
});

test.each([
  ['consumer', 'consumer'],
  ['consumer', 'classic'],
  ['classic', 'consumer'],
])('a running %s member releases a partition before a new %s member times out', async (first, second) => {
  const consumer = (protocol: string) =>
    'kafka-console-consumer SERVER --topic a --group g --from-beginning ' +
    `--command-property enable.auto.commit=false --command-property group.protocol=${protocol}`;
  await run('kafka-lab init --profile 4.3-kraft --seed 1');
  await run('kafka-topics SERVER --create --topic a --partitions 2 --replication-factor 3');
  for (const partition of [0, 1]) await run(`kafka-lab produce a one --partition ${partition}`);
  const running = new StartedCommand(consumer(first));
  await run('kafka-lab clock advance 10s');
  await eventually(() => expect(running.output).toContain('one\none\n'));
  expect((await run(`${consumer(second)} --timeout-ms 20000`)).output).toContain('total of 1 messages');
});

test.each([
  'serve',
  'web',
  'env',
  'completion bash',
  'init --like localhost:9092',
  'lab run 1 --real localhost:9092 --kafka-home kafka',
])('kafka-lab %s says in one line that it needs the installed tool', async (words) => {
  const english = await run(`kafka-lab ${words}`);
  expect(english).toEqual({ output: expect.stringMatching(/^.* needs the installed kafka-lab.*\n$/), exitCode: 1 });
  expect((await run(`kafka-lab ${words}`, { language: 'ko' })).output).toMatch(/^.*설치.*\n$/);
});
