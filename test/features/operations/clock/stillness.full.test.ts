import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { processTree, waitChannelOf } from '../../../../src/host/node/processList';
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
