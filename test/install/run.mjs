// npm run test:long -- install [PATTERN]: installs kafka-lab in every supported way, and uses it. The pattern is a
// regular expression that selects cases by name. Without one, each manager tries each way on one version of Node.
// It needs the npm registry, git, micromamba and a C++ compiler.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execFileSync } from '../childProcess.mjs';
import { checkImports, checkRepair, checkSnapshotTest, checkStory } from './checks.mjs';
import { Computer } from './computer.mjs';
import { managers } from './programs.mjs';
import { runCases } from './runCases.mjs';

const maxInstallSeconds = 30;
/** 22.17 is conda-forge's oldest Node that runs better-sqlite3 13. */
const newNodes = ['22.17', '24', '26'];
/** npm 12 does not support 22.17. */
const nodeFor = (node, manager) => (manager === 'npm12' && node === '22.17' ? '22' : node);

const projectFolder = resolve(import.meta.dirname, '..', '..');
const work = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-install-')));
const repository = commitWorkingTree();
const gitUrl = `git+file://${repository}`;
const packages = new Map();
const cases = new Map();
/** The names of the cases that run only if a pattern selects them. */
const furtherCases = new Set();

for (const node of ['20', '24']) cases.set(`node ${node}, checkout`, () => void packageFrom(node));

for (const [position, [manager, { add, global, gitFlags, exec }]] of Object.entries(managers).entries()) {
  const named = (source) => (manager === 'yarn4' ? `kafka-lab@${source}` : source);
  const gitOptions = gitFlags?.replace('URL', gitUrl);
  const nodes = [...(manager === 'npm12' ? [] : ['20']), ...newNodes.map((node) => nodeFor(node, manager))];
  // The versions take turns, so that each way meets each of them with some manager.
  for (const [index, way] of ['package', 'global package', 'git URL', 'global git URL'].entries())
    for (const node of nodes)
      if (node !== nodes[(position + index) % nodes.length]) furtherCases.add(`node ${node}, ${manager}, ${way}`);
  for (const node of nodes) {
    addCase('package', { node, manager }, (computer) => {
      const seconds = installQuickly(computer, `${add} ${named(packageFrom('20'))}`);
      checkStory(computer, exec);
      checkImports(computer, exec);
      // This command fails if a package was changed after its installation.
      if (manager === 'pnpm') computer.run('pnpm store status');
      return seconds;
    });
    if (global) {
      addCase('global package', { node, manager }, (computer) => {
        const seconds = installQuickly(computer, `${global} ${packageFrom('20')}`);
        checkStory(computer);
        return seconds;
      });
    }
    addCase('git URL', { node, manager, hasCompiler: node === '20' }, (computer) => {
      if (gitOptions === undefined) computer.run(`${add} ${named(`./$(npm pack --silent --allow-git=all ${gitUrl})`)}`);
      else computer.run(`${add} ${gitOptions} ${gitUrl}`);
      checkStory(computer, exec);
      checkImports(computer, exec);
    });
    if (global) {
      addCase('global git URL', { node, manager, hasCompiler: node === '20' }, (computer) => {
        computer.run(`${global} ${gitOptions} ${manager === 'pnpm' ? '' : '--install-links'} ${gitUrl}`);
        checkStory(computer);
      });
    }
  }
}

addCase('package from node 24', { node: '20', manager: 'npm10', hasCompiler: true }, (computer) => {
  computer.run(`npm install ${packageFrom('24')}`);
  // The first commands install SQLite. They start together, as in a test runner.
  const output = computer.run('for _ in 1 2 3; do node_modules/.bin/kafka-lab --version & done; wait');
  assert.equal(output.match(/^kafka-lab \d/gm)?.length, 3, output);
  checkStory(computer);
  checkImports(computer);
});

addCase("README's snapshot test", { node: '24', manager: 'npm12' }, (computer) => {
  computer.run(`npm install --save-dev vitest ${packageFrom('24')}`);
  checkSnapshotTest(computer);
});

for (const node of ['20', '24']) {
  addCase('repair', { node, manager: 'npm11', hasCompiler: node === '20' }, (computer) => {
    computer.run(`npm install ${packageFrom('20')}`);
    checkRepair(computer);
    checkStory(computer);
  });
}

const pattern = process.argv[2];
const selected = [...cases].filter(([name]) => (pattern ? new RegExp(pattern).test(name) : !furtherCases.has(name)));
runCases(selected, work);

function addCase(way, options, test) {
  cases.set(`node ${options.node}, ${options.manager}, ${way}`, () => {
    const computer = new Computer(work, options);
    const seconds = test(computer);
    checkCompilations(computer, options);
    rmSync(computer.folder, { recursive: true });
    return seconds;
  });
}

function checkCompilations(computer, { hasCompiler }) {
  if (hasCompiler) assert.ok(computer.compilations() <= 1, `SQLite was compiled ${computer.compilations()} times`);
  else assert.deepEqual(computer.toolCalls(), []);
}

/** Installs the packed package, which must be fast and print no warning. Returns seconds. */
function installQuickly(computer, command) {
  const startMs = performance.now();
  const output = computer.run(command);
  const seconds = (performance.now() - startMs) / 1000;
  // An unknown setting in this computer's .npmrc is no fault of the package.
  assert.doesNotMatch(output, /npm warn (?!Unknown \w+ config)|engine|build scripts|must be built|gyp/i);
  assert.ok(seconds < maxInstallSeconds, `The installation took ${seconds.toFixed(0)} s`);
  return seconds;
}

/** Follows the README in a new clone, with this Node and npm 10, and packs the package. Returns its path. */
function packageFrom(node) {
  if (!packages.has(node)) {
    const options = { node, manager: 'npm10', hasCompiler: node === '20' };
    const computer = new Computer(work, options);
    const clone = join(computer.folder, 'clone');
    computer.run(`git clone --quiet ${repository} ${clone}`);
    assert.match(computer.run('npm start', clone), /Your turn/);
    const file = computer.run('npm run --silent package', clone).trim();
    assert.equal(computer.run('git status --porcelain', clone), '');
    checkCompilations(computer, options);
    packages.set(node, file);
  }
  return packages.get(node);
}

/** Makes a repository with the checkout's files, including changes that are not committed. Returns its path. */
function commitWorkingTree() {
  const folder = join(work, 'kafka-lab.git');
  const git = (cwd, ...args) => execFileSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
  for (const path of git(projectFolder, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0')) {
    if (path !== '' && existsSync(join(projectFolder, path))) cpSync(join(projectFolder, path), join(folder, path));
  }
  git(folder, 'init', '--quiet', '--initial-branch=master');
  git(folder, 'add', '--all');
  git(folder, '-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '--quiet', '--message=Test');
  return folder;
}
