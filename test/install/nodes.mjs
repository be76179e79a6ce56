// npm run test:long -- nodes [VERSION...]: installs the package on many releases of Node, and uses each main feature.
// KAFKA_LAB_PACKAGE names a package file to test instead of this checkout.
// It needs the npm registry, micromamba and a C++ compiler.

import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execFileSync } from '../childProcess.mjs';
import { checkStory } from './checks.mjs';
import { Computer } from './computer.mjs';
import {
  checkApi,
  checkDrill,
  checkEndBesideCompiler,
  checkExam,
  checkLabInShell,
  checkMovedInstallation,
} from './featureChecks.mjs';
import { runCases } from './runCases.mjs';

/**
 * Of each accepted line, conda-forge's oldest release, a middle one, and the newest, which the line's number selects.
 * conda-forge has no Node 21 or 23.
 */
const releases = [
  ['20.19.3', '20'],
  ['22.17.0', '22'],
  ['24.3.0', '24.4.1', '24.13.0', '24'],
  ['25.2.1', '25.6.1', '25'],
  ['26.1.0', '26.6.0', '26'],
].flat();

const checks = {
  "the README's story": checkStory,
  'a lab in the shell': checkLabInShell,
  'a drill': checkDrill,
  'an exam': checkExam,
  createCluster: checkApi,
  'the end of a command while V8 compiles': checkEndBesideCompiler,
  // This one is last, because it moves the package away.
  'env after a move': checkMovedInstallation,
};

const work = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-nodes-')));
const packageFile = resolve(process.env.KAFKA_LAB_PACKAGE ?? packCheckout());
const selected = process.argv.length > 2 ? process.argv.slice(2) : releases;
runCases(selected.flatMap(casesFor), work);

function casesFor(node) {
  let computer;
  return Object.entries(checks).map(([name, check]) => [
    `node ${node}, ${name}`,
    () => {
      computer ??= computerWithPackage(node);
      check(computer);
    },
  ]);
}

function computerWithPackage(node) {
  const computer = new Computer(work, { node, manager: 'npm10', hasCompiler: true });
  // On an old Node, the first command installs SQLite and says so.
  computer.run(`npm install '${packageFile}'\nnode_modules/.bin/kafka-lab --version`);
  console.log(`installed on Node ${computer.run('node --version').trim()}`);
  return computer;
}

function packCheckout() {
  const cwd = resolve(import.meta.dirname, '..', '..');
  return execFileSync(process.execPath, ['scripts/package.mjs', work], { cwd, encoding: 'utf8' }).trim();
}
