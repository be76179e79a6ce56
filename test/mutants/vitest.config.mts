import { resolve } from 'node:path';
import { defineConfig } from 'vitest/config';
import { project } from '../../vitest.config.mts';

export default defineConfig({
  root: resolve(import.meta.dirname, '../..'),
  ...project('mutants', {
    include: ['test/mutants/worker.ts'],
    globalSetup: ['test/tempFolder.ts', 'test/buildFirst.ts'],
  }),
});
