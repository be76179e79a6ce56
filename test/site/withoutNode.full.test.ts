import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundle, isSocketFile, projectFolder } from '../../scripts/site/bundles.mjs';

test('the commands need nothing of Node, and use socket files only after requireInstalledTool', async () => {
  // This fails if our code imports one of Node's modules.
  const { inputs } = (await bundle({ entryPoints: ['src/entry/commands.ts'], minify: false })).metafile;
  expect(Object.keys(inputs)).toContain('src/kafka/tools/topics/run.ts');
  // In the site, a socket file exports nothing. test/host/browser/scheduler.full.test.ts runs the refusals.
  const importers = Object.keys(inputs).filter((file) =>
    inputs[file]!.imports.some(({ path }) => isSocketFile(join(projectFolder, path))),
  );
  expect(importers.sort()).toEqual([
    'src/entry/commands.ts',
    'src/features/course/labs/real/brokerRequests.ts',
    'src/features/otherClusters/copies/original.ts',
    'src/features/views/picture/serve.ts',
    'src/features/waysIn/scripts/inBuiltInShell.ts',
    'src/features/waysIn/scripts/recording/lessonCommands.ts',
    'src/features/waysIn/serve/serve.ts',
    'src/features/waysIn/serve/wireServer.ts',
  ]);
});
