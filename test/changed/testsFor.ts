// Most tests reach the code through a command line, so imports alone do not tell which tests cover a file.
import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathsBelow } from '../projectFiles';

export const projectFolder = resolve(import.meta.dirname, '../..');

/** Tests that cover a part of the project from another folder. Both sides are beginnings of paths. */
export const distantTests: Readonly<Record<string, readonly string[]>> = {
  'src/base/': ['test/conformance/', 'test/released/'],
  'src/sim/': ['test/sim/', 'test/conformance/'],
  'src/storage/': ['test/storage/', 'test/sim/scenarios', 'test/released/'],
  'src/kafka/': ['test/kafka/', 'test/conformance/'],
  'src/features/': ['test/released/'],
  'src/cli/': ['test/docs/commandsPage', 'test/released/'],
  'fixtures/practice/': ['test/features/course/practice/'],
  'fixtures/drills/': ['test/features/course/drills/'],
  'fixtures/exams/': ['test/features/course/exams/'],
  'fixtures/explain/': ['test/features/advice/explain/'],
  'fixtures/labs/': ['test/features/course/labs/', 'test/features/course/labs/labs.full.test.ts', 'test/process/tour'],
  'fixtures/logs/': ['test/sim/nodeLogs/'],
  'fixtures/transcripts/': [
    'test/conformance/',
    'test/oracle/',
    'test/kafka/parsing/',
    'test/sim/cluster/configs/',
    'test/features/otherClusters/copies/',
    'test/features/advice/explain/logLines/realLines',
  ],
  'docs/': ['test/docs/'],
  'docs/guide/': ['test/docs/examples.full.test.ts'],
  README: ['test/docs/'],
  CHANGELOG: ['test/docs/'],
};

/** The nearest tests of the sources that have no folder in `test`. Both sides are beginnings of paths. */
export const testsWithoutFolder: Readonly<Record<string, readonly string[]>> = {
  'src/features/common/activity/': ['test/features/course/learn/', 'test/features/waysIn/shell/'],
  'src/features/common/findings/': ['test/features/views/', 'test/features/advice/explain/scenarios'],
  'src/features/common/obstacles/': [
    'test/features/common/checks/',
    'test/features/advice/explain/scenarios',
    'test/features/advice/rehearse/',
  ],
  'src/features/common/harm/': [
    'test/features/common/harm',
    'test/features/course/labs/harm',
    'test/features/common/checks/interruptions',
  ],
  'src/features/course/drillLinks': ['test/features/course/share/', 'test/features/course/share/open'],
  'src/features/course/tour/': ['test/process/tour', 'test/docs/readme'],
  'src/features/operations/faults/': ['test/sim/scenarios', 'test/sim/cluster/', 'test/features/operations/'],
  'src/features/operations/migration': ['test/process/migration', 'test/sim/cluster/zookeeper/'],
  'src/features/operations/produce': ['test/sim/scenarios', 'test/cli/messages'],
  'src/features/operations/snapshots/': ['test/process/keptClusters', 'test/features/waysIn/api/api'],
  'src/features/operations/undo': ['test/property/undo', 'test/cli/messages'],
  'src/features/views/description/': ['test/features/views/', 'test/features/advice/explain/scenarios'],
  'src/features/views/events': ['test/features/views/events', 'test/cli/messages'],
  'src/features/views/logs': ['test/sim/nodeLogs/'],
  'src/features/views/metadata': ['test/process/metadataLog', 'test/sim/cluster/kraft/'],
  'src/features/views/replication': ['test/features/views/changes', 'test/features/views/screens'],
  'src/features/operations/replication': ['test/kafka/clients/stepwiseFailover', 'test/features/views/picture/steps'],
  'src/features/views/verify': ['test/process/corrupt', 'test/cli/messages'],
  'src/features/waysIn/serve/': [
    'test/features/common/wire/',
    'test/features/views/metrics/serveMetrics',
    'test/features/waysIn/api/',
  ],
  'src/host/loader/': ['test/scripts/moduleTable', 'test/scripts/start', 'test/process/launcher'],
  'src/entry/cliContext': ['test/cli/', 'test/released/'],
  'src/entry/runBeforeInit': ['test/features/advice/explain/hints/hints'],
  'src/entry/runCli': ['test/cli/', 'test/released/'],
  'src/entry/runOnCopy': ['test/features/advice/slips/'],
  'src/entry/runTool.ts': ['test/kafka/', 'test/conformance/', 'test/released/'],
  'src/entry/runToolInTest': ['test/features/waysIn/scripts/'],
  'src/entry/inTest': ['test/features/waysIn/scripts/'],
  'src/entry/runToolWithHint': [
    'test/features/advice/explain/hints/',
    'test/features/advice/explain/terminal',
    'test/features/advice/slips/',
  ],
};

const testCode = pathsBelow(join(projectFolder, 'test'))
  .filter((path) => path.endsWith('.ts'))
  .map((path) => `test/${path}`);
const allTests = testCode.filter((path) => /(?<!\.long)\.test\.ts$/.test(path));
const importsByFile = new Map(testCode.map((path) => [path, importsOf(path)]));

function importsOf(path: string): readonly string[] {
  const imports = readFileSync(join(projectFolder, path), 'utf8').matchAll(/from '(\.[^']*)'/g);
  return [...imports].map(([, name]) => join(dirname(path), `${name}.ts`));
}

/** The file itself if it is a test, and the tests that import it, also through other files in `test`. */
function testsImporting(path: string): string[] {
  const files = new Set([path]);
  for (const file of files) {
    for (const [importer, imports] of importsByFile) if (imports.includes(file)) files.add(importer);
  }
  return allTests.filter((test) => files.has(test));
}

const testsBeginningWith = (start: string): string[] => allTests.filter((test) => test.startsWith(start));

/** The tests of the nearest folder that has some. The tests of one feature say nothing about another. */
function testsBeside(path: string): string[] {
  const folder = dirname(path.replace(/^src\//, 'test/'));
  // The parts of a feature are also tested through the feature's commands.
  if (/^test\/features\/\w+\/\w+\//.test(folder)) return testsBeside(folder);
  if (!folder.startsWith('test/') || /^test\/features(?:\/\w+)?$/.test(folder)) return [];
  const tests = testsBeginningWith(`${folder}/`);
  return tests.length > 0 ? tests : testsBeside(folder);
}

/**
 * The test files for a path from the project's folder. A file without tests of its own gets all tests.
 * @param withFull whether to include the files of `test:full` even if faster ones exist
 */
export function testsFor(path: string, withFull: boolean): string[] {
  if (allTests.includes(path)) return [path];
  const preferFast = (tests: string[]) => {
    const fast = tests.filter((test) => !test.endsWith('.full.test.ts'));
    return withFull || fast.length === 0 ? tests : fast;
  };
  const beside = testsBeside(path);
  const testsIn = (table: typeof distantTests) =>
    Object.entries(table)
      .filter(([start]) => path.startsWith(start))
      .flatMap(([, starts]) => starts.flatMap((start) => preferFast(testsBeginningWith(start))));
  const listed = testsIn(testsWithoutFolder);
  const distant = testsIn(distantTests);
  const isSource = path.startsWith('src/');
  if (beside.length + listed.length === 0 && (isSource || distant.length === 0)) return preferFast(allTests);
  const near = preferFast([...beside, ...testsImporting(path)]);
  return [...new Set([...near, ...listed, ...distant, ...(isSource ? ['test/tidy.test.ts'] : [])])];
}
