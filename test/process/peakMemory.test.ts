import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test.runIf(process.platform === 'linux')(
  'the peak memory of a program has its own memory, not that of its parent',
  () => {
    const ballast = Buffer.alloc(300 * 2 ** 20, 1);
    const script = "Buffer.alloc(100 * 2 ** 20, 1); require('./peakMemory.cjs').peakMegabytes()";
    const megabytes = Number(execFileSync(process.execPath, ['-p', script], { cwd: import.meta.dirname, env: {} }));
    expect(megabytes).toBeGreaterThan(100);
    expect(megabytes).toBeLessThan(ballast.length / 2 ** 20);
  },
);
