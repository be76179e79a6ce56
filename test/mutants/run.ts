// npm run test:mutants -- [--seed N] [--count N] [--subject NAME]... [--source PATTERN] [--together N] [--fast]
//   [--again FILE] [TEST_PATH...]
// Makes small wrong changes in a copy of src, and lists those that the tests of `.ci/run` do not notice.
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { nearestTests, targets, unrelatedTests } from './config';
import { findCaught } from './findCaught';
import { describeMutant, type Mutant, shuffledMutants, subjectOf, writeMutatedCopy } from './mutatedCopy';
import { TestProcess } from './testProcess';

const { values, positionals: testPaths } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '200' },
    subject: { type: 'string', multiple: true, default: Object.keys(targets) },
    // Only the tests of `npm test`.
    fast: { type: 'boolean', default: false },
    // The saved output of a run on the same code. Only its survivors are tried.
    again: { type: 'string' },
    source: { type: 'string', default: '' },
    // If a sample has many mutants of one file, they hide each other. A small number prevents that.
    together: { type: 'string', default: '1000' },
  },
});

/** A test file that catches this many mutants is worth a second run. */
const caughtByStrongFile = 4;

function positiveNumber(option: 'count' | 'together'): number {
  if (/^[1-9]\d*$/.test(values[option])) return Number(values[option]);
  console.error(`--${option} must be a positive whole number`);
  process.exit(2);
}

interface TestFile {
  readonly file: string;
  readonly projectName: string;
}

/** The files of `npm test`, and then those of `test:full`. The nearest come first. */
function testFilesIn(copy: string): readonly TestFile[] {
  const projects = ['unit', 'program', ...(values.fast ? [] : ['isolated', 'full'])].map((name) => `--project=${name}`);
  const listing = ['list', ...testPaths, ...projects, '--filesOnly', '--json'];
  const files = JSON.parse(execFileSync('node_modules/.bin/vitest', listing, { cwd: copy, encoding: 'utf8' }));
  const beginsWith = (file: string) => (start: string) => relative(copy, file).startsWith(start);
  const rankOf = ({ file }: TestFile) => {
    const rank = [...nearestTests, ''].findIndex(beginsWith(file));
    const isLate = file.endsWith('.full.test.ts') && !nearestTests[rank]?.endsWith('.full');
    return isLate ? nearestTests.length + 1 + rank : rank;
  };
  return files
    .filter(({ file }) => testPaths.length > 0 || !unrelatedTests.some(beginsWith(file)))
    .sort((one, other) => rankOf(one) - rankOf(other) || one.file.localeCompare(other.file));
}

function printSurvivors(survivors: readonly Mutant[]): void {
  const byPlace = new Intl.Collator('en', { numeric: true }).compare;
  console.log(['', 'Survivors:', ...survivors.map(describeMutant).sort(byPlace), ''].join('\n'));
}

function printResult(sample: readonly Mutant[], survivors: readonly Mutant[]): void {
  printSurvivors(survivors);
  for (const subject of Object.keys(targets)) {
    const countIn = (mutants: readonly Mutant[]) =>
      mutants.filter((each) => subjectOf(each.fileName) === subject).length;
    if (countIn(sample) > 0) console.log(`${subject}: ${countIn(sample) - countIn(survivors)} of ${countIn(sample)}`);
  }
  const caught = sample.length - survivors.length;
  const percent = ((100 * caught) / sample.length).toFixed(1);
  console.log(`figure: the tests catch ${caught} of ${sample.length} mutants (${percent} %) with seed ${values.seed}`);
}

const [count, together] = [positiveNumber('count'), positiveNumber('together')];
if (values.subject.some((subject) => !Object.hasOwn(targets, subject))) {
  console.error(`--subject must be one of ${Object.keys(targets).join(', ')}`);
  process.exit(2);
}
const isWanted = (name: string) => values.subject.includes(subjectOf(name)!) && new RegExp(values.source).test(name);
const earlier = values.again && new Set(readFileSync(values.again, 'utf8').split('\n'));
const all = (await shuffledMutants(values.seed, isWanted)).filter(
  (each) => !earlier || earlier.has(describeMutant(each)),
);
if (all.length === 0) {
  console.error('--source and --again match no mutant of the targets in test/mutants/config.ts');
  process.exit(2);
}

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-mutants-')));
// Some tests run commands as another user.
chmodSync(folder, 0o755);
const copy = join(folder, 'project');
const vitest = new TestProcess(folder);
process.on('exit', () => {
  vitest.stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

const sample = await writeMutatedCopy(folder, all.slice(0, count));
console.log(`The sample has ${sample.length} of ${all.length} mutants.`);
let survivors = sample;
process.on('exit', (code) => code !== 0 && printSurvivors(survivors));

/** Removes the mutants that a test file catches from `survivors`. Returns their number. */
async function runFile({ file, projectName }: TestFile, minGroups = 1): Promise<number> {
  const startedMs = performance.now();
  const groups = Math.max(minGroups, Math.ceil(survivors.length / together));
  const caught: Mutant[] = [];
  if (projectName === 'isolated') vitest.stop();
  for (let group = 0; group < groups; group++) {
    // Neighbours in the code get into different groups.
    const mutants = survivors.filter((_, index) => index % groups === group);
    caught.push(...(await findCaught(vitest, file, mutants)));
  }
  if (projectName === 'isolated') vitest.stop();
  survivors = survivors.filter((mutant) => !caught.includes(mutant));
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
  console.log(`${relative(copy, file)}: ${seconds} s, ${caught.length} caught, ${survivors.length} left`);
  return caught.length;
}

const strongFiles: TestFile[] = [];
for (const file of testFilesIn(copy)) if ((await runFile(file)) >= caughtByStrongFile) strongFiles.push(file);
// Mutants of one source file often hide each other, so the survivors get a second run in which they are apart.
const neighbourCounts = survivors.map((one) => survivors.filter(({ fileName }) => fileName === one.fileName).length);
for (const file of strongFiles) await runFile(file, Math.max(0, ...neighbourCounts));
printResult(sample, survivors);
process.exit();
