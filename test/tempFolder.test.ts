import { mkdirSync, mkdtempSync, readdirSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { removeStaleFolders } from './tempFolder';

test('the folder of a run stays while its time is renewed, also if its process cannot be seen', () => {
  const disk = mkdtempSync(join(tmpdir(), 'disk-'));
  const ageInMinutes = { 'kafka-lab-tests-4194000': 2, 'kafka-lab-tests-killed': 61, other: 61 };
  for (const [name, minutes] of Object.entries(ageInMinutes)) {
    mkdirSync(join(disk, name));
    const time = new Date(Date.now() - minutes * 60_000);
    utimesSync(join(disk, name), time, time);
  }
  removeStaleFolders(disk);
  expect(readdirSync(disk).sort()).toEqual(['kafka-lab-tests-4194000', 'other']);
});
