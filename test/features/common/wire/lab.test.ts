import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { killNode } from '../../../../src/sim/cluster/nodes';
import { spawn } from '../../../childProcess.mjs';
import { projectFolder } from '../../../process/sandbox';
import { Served } from './served';

/** The program that learners write in the lab "Your program meets a failover". */
function programOfLab(): string {
  const lab = readFileSync(join(projectFolder, 'fixtures', 'labs', '18-your-program.md'), 'utf8');
  const document = /<<'EOF'\n([\s\S]*?)\n> EOF/.exec(lab)![1]!;
  return document.replaceAll(/^> ?/gm, '');
}

test("the lab's program continues after its leader dies, and each order exists once", async () => {
  const served = new Served('4.3-kraft');
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-shop-'));
  symlinkSync(join(projectFolder, 'node_modules'), join(folder, 'node_modules'));
  const ports = served.bootstrap.map((address) => `'${address}'`).join();
  // Use the test's ports, and send an order every 20 ms instead of every second.
  const text = programOfLab()
    .replace(/brokers = \[.*\]/, `brokers = [${ports}]`)
    .replace('1000', '20');
  writeFileSync(join(folder, 'shop.mjs'), text);
  /**
   * Runs the program until `pattern` has matched its output `count` times. Then calls `act`, waits for three more
   * matches, and stops the program. Returns the order numbers of all matches.
   */
  const run = async (mode: string, pattern: RegExp, count: number, act: () => void = () => undefined) => {
    const child = spawn(process.execPath, ['shop.mjs', mode], { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
    let out = '';
    child.stdout.on('data', (chunk) => (out += String(chunk)));
    const found = () => [...out.matchAll(pattern)].map(([, number]) => Number(number));
    const reach = async (wanted: number) => {
      while (found().length < wanted && child.exitCode === null) await sleep(20);
    };
    await reach(count);
    act();
    await reach(count + 3);
    child.kill();
    return found();
  };
  try {
    const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
    const topic = { name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
    await (await served.client(2)).ask('CreateTopics', 5, { topics: [topic], timeoutMs: 10_000 });
    const written = await run('write', /order (\d+) is written/g, 5, () => {
      served.otherSession.change({ kind: 'command', words: ['test'] }, (turn) => killNode(turn, turn.node(1)!));
      served.otherSession.advance(20_000);
    });
    expect(written.length).toBeGreaterThanOrEqual(8);
    // Subtract the three additional matches that `run` waits for.
    const read = await run('read', /read: order (\d+)/g, written.length - 3);
    expect(read.slice(0, written.length)).toEqual(written);
  } finally {
    await served.close();
    rmSync(folder, { recursive: true });
  }
});
