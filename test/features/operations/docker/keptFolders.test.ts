import { expect, test } from 'vitest';
import { foldersWithData } from '../../../../src/sim/cluster/containers/volumes';
import type { Container } from '../../../../src/sim/model/containers';

const mounting = (source: string, usedDirs = ['/data']) =>
  ({
    program: { kind: 'zookeeper', dataDir: '/data' },
    mounts: [{ path: '/data', source }],
    usedDirs,
  }) as unknown as Container;

test.each([
  ['the same folder', mounting('./store'), mounting('./store'), ['./store']],
  ['another folder', mounting('./store'), mounting('./new'), []],
  ['an unused folder', mounting('./store', []), mounting('./store'), []],
  ['a volume', mounting('store'), mounting('store'), []],
])('the folders with data if the next container mounts %s', (_, old, next, folders) => {
  expect(foldersWithData(old, next)).toEqual(folders);
});
