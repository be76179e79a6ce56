// npm run test:long [-- NAME [ARGUMENT...]]: runs all long suites, or one with further arguments. It ends with one line
// for each suite. After an interruption or a failure, the next run leaves out the suites that have passed on this code.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathsBelow } from './projectFiles.ts';
import { chromiumNames as chromium } from './site/chromium.ts';
import { nodeArgumentsFor, projectFolder } from './toolList.mjs';

const node = (path) => [process.execPath, ...nodeArgumentsFor(path)];
const vitest = (...words) => [process.execPath, join(projectFolder, 'node_modules/vitest/vitest.mjs'), 'run', ...words];
const inOwnNetwork = (argv) => ['unshare', '-rn', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...argv];
const firefox = ['firefox-esr', 'firefox'];

const testsBelow = (folder) =>
  pathsBelow(join(projectFolder, folder))
    .map((name) => `${folder}/${name}`)
    .filter((path) => path.endsWith('.test.ts'));

/** The test files that do more in a long run. `.ci/run` has already done all that the others do. */
function largerTestsBelow(folder) {
  const growsWithSize = (path) => /\/long';|testedProfiles/.test(readFileSync(join(projectFolder, path), 'utf8'));
  return testsBelow(folder).filter(growsWithSize);
}

const drillsFolder = 'test/features/course/drills';
const hasOwnSuite = (path) => [drillsFolder, 'test/released', 'test/site'].some((each) => path.startsWith(`${each}/`));

/** `needs` has a list for each needed program, with the names under which it may be installed. */
const suites = {
  stress: {
    description: 'random commands, kills and big clusters',
    argv: vitest(...largerTestsBelow('test').filter((path) => !hasOwnSuite(path))),
    needs: [['strace'], ['unshare']],
  },
  drills: { description: 'all trials of all drills', argv: vitest(...largerTestsBelow(drillsFolder)) },
  learner: {
    description: 'slips at the prompt of every lab',
    argv: vitest('test/features/course/labs/verdict/learner.long'),
  },
  releases: {
    description: 'random links and hand-ins of the last release',
    argv: vitest('test/released/oldFiles'),
    needs: [['git'], ['tar']],
  },
  fuzz: { description: 'random requests to kafka-lab serve', argv: node('features/common/wire/fuzz.ts') },
  page: {
    description: "the page's layouts, terminals and saving",
    argv: vitest(
      ...[
        ...testsBelow('test/site').filter((path) => path.endsWith('.long.test.ts')),
        ...largerTestsBelow('test/site'),
      ].filter((path) => !path.includes('/sameBytes/')),
    ),
    needs: [chromium, firefox, ['WebKitWebDriver'], ['xvfb-run']],
  },
  site: {
    description: 'all scenarios, labs and drills in Chromium',
    argv: vitest('test/site/sameBytes/chromium'),
    needs: [chromium],
  },
  firefox: { description: 'the same in Firefox', argv: vitest('test/site/sameBytes/firefox'), needs: [firefox] },
  install: {
    description: 'npm, pnpm and Yarn on each Node',
    argv: node('install/run.mjs'),
    needs: [['git'], ['micromamba'], ['c++']],
  },
  nodes: {
    description: 'each main feature on old and new releases of each line of Node',
    argv: node('install/nodes.mjs'),
    needs: [['micromamba'], ['c++']],
  },
  clients: {
    description: 'real clients, Streams and Connect while brokers fail',
    preparation: ['bash', 'test/features/common/wire/installClients.sh'],
    argv: vitest('test/features/common/wire/clientsMeetFailures', 'test/features/common/wire/streamsAndConnect'),
    needs: [['java'], ['mvn'], ['micromamba'], ['unshare'], ['ip']],
  },
  windows: {
    description: 'the installed package under wine',
    argv: node('windows/run.mjs'),
    needs: [['wine'], ['micromamba'], ['unshare'], ['ip']],
  },
  'real-labs': {
    description: 'four labs on real clusters',
    preparation: node('real/download.ts'),
    argv: inOwnNetwork(vitest('test/real/labs')),
    needs: [['java'], ['mvn'], ['unshare'], ['ip']],
  },
  'real-guide': {
    description: 'the commands of docs/guide/real-cluster.md and of lab 45 on real clusters',
    preparation: node('real/download.ts'),
    // Both files start a cluster on the same ports.
    argv: inOwnNetwork(vitest('--no-file-parallelism', 'test/real/guide', 'test/real/restartLab')),
    needs: [['java'], ['mvn'], ['unshare'], ['ip'], ['pgrep']],
  },
};

/**
 * The lanes of a round run side by side, because each of their suites uses about one core. `windows` and `nodes` build
 * `dist` again, so they may run only beside `install`, which has its own copy.
 */
const rounds = [
  [['drills', 'clients', 'stress', 'page']],
  [
    ['fuzz', 'site', 'releases'],
    ['firefox', 'learner'],
  ],
  [['install'], ['windows', 'nodes', 'real-labs', 'real-guide']],
];

const isInstalled = (program) => process.env.PATH.split(delimiter).some((folder) => existsSync(join(folder, program)));
const lineOf = (name, text) => `${name.padEnd(10)} ${text}`;
const minutesSince = (startMs) => `${((performance.now() - startMs) / 60_000).toFixed(1)} min`;

/** Runs a program, and prints its lines under the suite's name. Returns whether it succeeded. */
async function succeeds(name, [program, ...argv]) {
  const env = { ...process.env, KAFKA_LAB_LONG: '1' };
  // `releases` saves a build with it. Other tests would run that release instead of this code.
  if (name !== 'releases') delete env.KAFKA_LAB_RELEASE;
  const child = spawn(program, argv, { cwd: projectFolder, stdio: ['ignore', 'pipe', 'pipe'], env });
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (line) => console.log(lineOf(name, line)));
  const [code] = await once(child, 'close');
  return code === 0;
}

/** Runs a suite, and returns its result in a few words. */
async function runSuite(name, moreArguments = []) {
  const { description, argv, preparation, needs = [] } = suites[name];
  console.log(`\n== ${name}: ${description}`);
  const missing = needs.filter((names) => !names.some(isInstalled)).map(([program]) => program);
  if (missing.length > 0) return `NOT RUN: install ${missing.join(', ')}`;
  const startMs = performance.now();
  const progress = setInterval(() => console.log(lineOf(name, `has run for ${minutesSince(startMs)}`)), 120_000);
  const isPrepared = preparation === undefined || (await succeeds(name, preparation));
  const hasPassed = isPrepared && (await succeeds(name, [...argv, ...moreArguments]));
  clearInterval(progress);
  return `${hasPassed ? 'passed' : 'FAILED'} in ${minutesSince(startMs)}`;
}

/** The commit, with a hash of the changes that are not committed. Undefined without git. */
function versionOfCode() {
  const git = (...words) => execFileSync('git', words, { cwd: projectFolder, encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (spawnSync('git', ['rev-parse', 'HEAD'], { cwd: projectFolder }).status !== 0) return undefined;
  const newFiles = git('ls-files', '-z', '--others', '--exclude-standard').split('\0').filter(Boolean);
  const changes = [git('diff', 'HEAD'), ...newFiles.map((path) => readFileSync(join(projectFolder, path)))].join('');
  const commit = git('rev-parse', '--short=8', 'HEAD').trim();
  return changes === ''
    ? commit
    : `${commit} with changes ${createHash('sha256').update(changes).digest('hex').slice(0, 8)}`;
}

const hasPassed = (result) => result?.startsWith('passed') === true;
const [selected, ...moreArguments] = process.argv.slice(2);

// The weekly workflow makes a job for each of these names.
if (selected === '--names') {
  console.log(JSON.stringify(Object.keys(suites)));
  process.exit(0);
}
if (selected !== undefined && !Object.hasOwn(suites, selected)) {
  console.log('npm run test:long [-- NAME [ARGUMENT...]]\n');
  for (const [name, { description }] of Object.entries(suites)) console.log(lineOf(name, description));
  process.exit(2);
}

const resultsFile = join(projectFolder, 'node_modules', '.cache', 'long-suites.json');
const version = versionOfCode();
const saved = existsSync(resultsFile) ? JSON.parse(readFileSync(resultsFile, 'utf8')) : {};
const results = version !== undefined && saved.version === version ? saved.results : {};

async function runAndSave(name) {
  results[name] = await runSuite(name, moreArguments);
  console.log(lineOf(name, results[name]));
  // Further arguments select a part of the suite.
  if (moreArguments.length > 0) return;
  mkdirSync(dirname(resultsFile), { recursive: true });
  writeFileSync(resultsFile, JSON.stringify({ version, results }));
}

const startMs = performance.now();
if (selected !== undefined) await runAndSave(selected);
else {
  for (const lanes of rounds) {
    await Promise.all(
      lanes.map(async (lane) => {
        for (const name of lane) if (!hasPassed(results[name])) await runAndSave(name);
      }),
    );
  }
  console.log(`\nThe suites on ${version ?? 'this code'}. This run took ${minutesSince(startMs)}.`);
  for (const name of Object.keys(suites)) console.log(lineOf(name, results[name]));
}
const names = selected === undefined ? Object.keys(suites) : [selected];
if (!names.every((name) => hasPassed(results[name]))) process.exitCode = 1;
else if (selected === undefined) rmSync(resultsFile);
