import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from './scenario';

const diskBytes = 32 * 2 ** 20;

/**
 * Mounts a small file system on each directory that the scenario fills. This needs a mount namespace, so
 * record such a scenario under `unshare -rm`. Returns a function that unmounts the file systems.
 * @param folder the real folder that /var/kafka stands for in the scenario
 */
export function mountSmallDisks({ steps }: Scenario, folder: string): () => void {
  // The words of the step `fill-disk` are a broker's id and a directory.
  const filled = steps.flatMap((step) => (step.kind === 'fault' && step.verb === 'fill-disk' ? [step.words[1]!] : []));
  const paths = [...new Set(filled)].map((dir) => dir.replace('/var/kafka', folder));
  for (const path of paths) {
    mkdirSync(path);
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${diskBytes}`, 'tmpfs', path]);
  }
  return () => {
    for (const path of paths) execFileSync('umount', ['--lazy', path]);
  };
}

/** Writes a file that takes all free space. */
export function fillDisk(path: string): void {
  try {
    writeFileSync(join(path, 'filler'), Buffer.alloc(diskBytes));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
  }
}

export function freeDisk(path: string): void {
  rmSync(join(path, 'filler'));
}
