import { expect, test } from 'vitest';
import { execFileSync } from '../childProcess.mjs';

test.runIf(process.platform === 'linux')(
  'peakMegabytes counts the memory of the process itself, but not the memory of its parent',
  () => {
    const parentMemory = Buffer.alloc(300 * 2 ** 20, 1);
    const script = "Buffer.alloc(100 * 2 ** 20, 1); require('./peakMemory.cjs').peakMegabytes()";
    const megabytes = Number(execFileSync(process.execPath, ['-p', script], { cwd: import.meta.dirname, env: {} }));
    expect(megabytes).toBeGreaterThan(100);
    expect(megabytes).toBeLessThan(parentMemory.length / 2 ** 20);
  },
);
