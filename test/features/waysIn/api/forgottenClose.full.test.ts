import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { execFileSync } from '../../../childProcess.mjs';
import { projectFolder } from '../../../process/sandbox';

const program = `
const { createCluster } = require('kafka-lab');
const fs = require('node:fs');
const isCluster = (fd) => {
  try { return fs.readlinkSync('/proc/self/fd/' + fd).endsWith('cluster.db'); } catch { return false; }
};
const openClusters = () => fs.readdirSync('/proc/self/fd').filter(isCluster).length;
(async () => {
  const clusters = [];
  while (clusters.length < 12) clusters.push(await createCluster({ seed: 7 }));
  await clusters[0].run('kafka-topics --bootstrap-server localhost:9092 --create --topic a');
  console.log(openClusters());
  while (openClusters() > 0) await new Promise((resolve) => setTimeout(resolve, 100));
  console.log((await clusters[0].run('kafka-topics --bootstrap-server localhost:9092 --list')).stdout.trim());
})();`;

test.skipIf(!existsSync('/proc/self/fd'))(
  'clusters without close give up their files, and the exit removes them',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'forgotten-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const options = { cwd: projectFolder, env: { ...process.env, TMPDIR: folder } };
    const [openCount, topics] = String(execFileSync(process.execPath, ['-e', program], options)).split('\n');
    expect(Number(openCount)).toBeLessThanOrEqual(8);
    expect(topics).toBe('a');
    expect(readdirSync(folder).filter((name) => name.startsWith('kafka-lab-test'))).toEqual([]);
  },
);
