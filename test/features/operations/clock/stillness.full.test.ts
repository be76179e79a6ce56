import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { processTree, waitChannelOf } from '../../../../src/host/node/processList';
import { sleepSync } from '../../../../src/host/node/runningProcess';
import { Stillness } from '../../../../src/host/node/shell/stillness';
import { spawn } from '../../../childProcess.mjs';
import { newSandbox } from './fourWays';

const showsWaits =
  process.platform === 'linux' && readdirSync('/proc/self/task').some((id) => /futex/.test(waitChannelOf(Number(id))));

// Linux hides the reason of a wait only if other processes compete for the processor.
test.runIf(showsWaits)('a tool that blocks again and again is never still, also on a busy computer', async () => {
  const tool = join(newSandbox().folder, 'kafka-topics.cjs');
  writeFileSync(
    tool,
    `const cell = new Int32Array(new SharedArrayBuffer(4));
    require('node:fs').writeSync(1, 'ready');
    for (;;) {
      for (const endMs = Date.now() + 6; Date.now() < endMs; );
      Atomics.wait(cell, 0, 0, 8);
    }`,
  );
  const children = Array.from({ length: 4 }, () => spawn(process.execPath, [tool]));
  for (const child of children) onTestFinished(() => void child.kill());
  await once(children[0].stdout, 'data');
  const stillness = new Stillness();
  const looks = Array.from({ length: 3000 }, () => stillness.look([processTree().get(children[0].pid)]));
  expect(looks).not.toContain(true);
});

// A child that has listed its files in /proc takes long to collect. Each short sleep of the test interrupts a shell.
test.runIf(showsWaits)('a shell is not still between two commands, also on a busy computer', () => {
  const script = 'while :; do (: /proc/self/* /proc/self/task/*/*); done';
  const shells = Array.from({ length: availableParallelism() + 2 }, () => spawn('bash', ['--norc', '-c', script]));
  for (const shell of shells) onTestFinished(() => void shell.kill());
  const looks = Array.from({ length: 1000 }, (_, index) => {
    const { pid } = shells[index % shells.length];
    const [stillness, tree] = [new Stillness(), processTree()];
    const look = () => stillness.look([tree.get(pid), ...tree.childrenOf(pid)]);
    sleepSync(0.3);
    return look() || look();
  });
  expect(looks).not.toContain(true);
});
