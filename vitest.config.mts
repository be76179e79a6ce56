import { defineConfig, type ViteUserConfig } from 'vitest/config';
import { compiledSources } from './test/compiledSources.mts';
import { requestedLongTests } from './test/requestedLongTests.mts';
import { SlowestFirst } from './test/slowestFirst.mts';
import { sqlitePackage } from './test/sqlitePackage.mjs';

// It would report success without running a test.
if (process.argv[2] === 'related') throw new Error('vitest related sees no import of src. Use npm run test:changed.');

// No test needs further certificates, and Node 20 would read them at each of the thousands of starts.
delete process.env.NODE_EXTRA_CA_CERTS;

/** `npm run test:full` runs these files, and `npm test` does not. They are slower, or need more than Node and bash. */
const fullTests = ['test/**/*.full.test.ts'];

/** These files take up to hours, so they run only on request. */
const longTests = ['test/**/*.long.test.ts'];

/** These files of `test:full` replace a module or measure the peak memory, so they share no process with others. */
export const isolatedTests = ['test/storage/sessions/runaway.full.test.ts', 'test/property/oddArguments.full.test.ts'];

const isLong = process.env.KAFKA_LAB_LONG === '1';
const requestedLong = isLong ? longTests : requestedLongTests(process.argv.slice(2));

export function project(name: string, { exclude = [], ...settings }: NonNullable<ViteUserConfig['test']>) {
  return {
    // Only Vitest's own loader can replace a module.
    plugins: name === 'isolated' ? [] : [compiledSources],
    resolve: { alias: { 'better-sqlite3': sqlitePackage } },
    test: {
      name,
      // macOS writes ._NAME beside NAME in archives and on shared disks.
      exclude: ['**/._*', ...exclude],
      setupFiles: [
        ...(name === 'program' ? [] : ['test/useBuild.ts']),
        'test/measureFile.ts',
        'test/useNodeHost.ts',
        'test/seed.ts',
        'test/reportFailures.ts',
      ],
      // Test files share a process, because loading the sources takes longer than most files' tests.
      isolate: false,
      // kafkajs sets a negative timeout, and a test provokes our own warning.
      execArgv: ['--disable-warning=TimeoutNegativeWarning', '--disable-warning=KafkaLabWarning'],
      // These timeouts are long, so that they stop only tests that hang, and not tests on a slow machine.
      testTimeout: 180_000,
      hookTimeout: 180_000,
      expect: { poll: { timeout: 120_000 } },
      // Keeps compiled files on disk: a second run of one test file starts in a fraction of the time.
      experimental: { fsModuleCache: true },
      ...settings,
    },
  };
}

export default defineConfig({
  test: {
    globalSetup: ['test/tempFolder.ts', isLong ? 'test/buildFirst.ts' : 'test/build.ts'],
    reporters: ['./test/quietReporter.ts'],
    // The stress tests print their figures also when they pass.
    silent: isLong ? false : 'passed-only',
    // By default, Vitest leaves one core unused. On a machine with two cores, that is half of them.
    maxWorkers: '100%',
    sequence: { sequencer: SlowestFirst },
    projects: [
      project('program', { include: ['test/**/*.test.ts'], exclude: [...fullTests, ...longTests] }),
      project('isolated', { include: isolatedTests, isolate: true }),
      project('full', { include: fullTests, exclude: isolatedTests }),
      ...(requestedLong.length > 0 ? [project('long', { include: requestedLong, isolate: true })] : []),
    ],
  },
});
