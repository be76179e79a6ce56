import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { spawnSync } from '../../childProcess.mjs';

/** Files that read the history and must handle every record type. */
const readers = [
  'src/sim/cluster/invariants.ts',
  'src/sim/cluster/kraft/metadataFields.ts',
  'src/sim/cluster/zookeeper/znodeWriteConverter.ts',
  'src/sim/timers/settle.ts',
  'src/sim/nodeLogs/readers.ts',
  'src/storage/store/beforeImages.ts',
  'src/storage/store/replay.ts',
  'src/sim/story/controlRequests.ts',
  'src/sim/story/eventBuilders.ts',
  'src/sim/story/trackedFacts.ts',
];

let project: string;

beforeAll(() => {
  project = mkdtempSync(join(tmpdir(), 'kafka-lab-readers-'));
  cpSync('src', join(project, 'src'), { recursive: true });
  cpSync('package.json', join(project, 'package.json'));
  symlinkSync(resolve('node_modules'), join(project, 'node_modules'));
  const { compilerOptions } = JSON.parse(readFileSync('tsconfig.json', 'utf8')) as { compilerOptions: object };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: readers }));
});

afterAll(() => rmSync(project, { recursive: true, force: true }));

it('a new record type without a reader does not compile', () => {
  const records = join(project, 'src/sim/model/records.ts');
  const text = readFileSync(records, 'utf8');
  const withDummyRecord = text.replace('export type ClusterRecord =\n', "$&  | { readonly type: 'DummyRecord' }\n");
  expect(withDummyRecord).not.toBe(text);
  writeFileSync(records, withDummyRecord);
  const { stdout } = spawnSync(resolve('node_modules/.bin/tsc'), ['--noEmit', '--pretty', 'false'], {
    cwd: project,
    encoding: 'utf8',
  });
  const missing = stdout.split('\n').filter((line) => line.includes("'DummyRecord'"));
  const files = new Set(missing.map((line) => line.slice(0, line.indexOf('('))));
  expect([...files].filter((file) => !file.startsWith('src/sim/model/')).sort()).toEqual(readers.toSorted());
});
