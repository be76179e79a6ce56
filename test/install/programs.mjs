// The versions of Node and the package managers that the suites `install` and `nodes` try, installed on first use.

import { existsSync, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { execFileSync } from '../childProcess.mjs';

const programsFolder = process.env.KAFKA_LAB_INSTALL_PROGRAMS ?? join(homedir(), '.cache', 'kafka-lab', 'test-install');

const npmGlobal = 'npm install --global';

/**
 * The commands of each manager. `add` installs into a project, and `exec` starts a program that needs the project's
 * packages. `gitFlags` are those of docs/guide/install.md. Without them, npm packs the git URL first.
 */
export const managers = {
  npm10: { source: 'npm@10', add: 'npm install', global: npmGlobal, gitFlags: '' },
  npm11: { source: 'npm@11', add: 'npm install', global: npmGlobal, gitFlags: '' },
  npm12: { source: 'npm@12', add: 'npm install', global: npmGlobal, gitFlags: '--allow-git=all' },
  pnpm: { source: 'pnpm@12', add: 'pnpm add', global: 'pnpm add --global', gitFlags: '--allow-build=kafka-lab@URL' },
  yarn1: { source: 'yarn@1', add: 'yarn add' },
  yarn4: { source: '@yarnpkg/cli-dist@4', add: 'yarn add', exec: 'yarn exec' },
};

/** The folder with the manager's commands. */
export function managerFolder(name) {
  const prefix = join(programsFolder, name);
  const folder = join(prefix, 'node_modules', '.bin');
  if (!existsSync(folder)) {
    mkdirSync(prefix, { recursive: true });
    // The manager may need a newer Node than the one that installs it.
    const options = ['--silent', '--ignore-scripts', '--engine-strict=false', '--prefix', prefix];
    execFileSync('npm', ['install', ...options, managers[name].source]);
  }
  return folder;
}

/** The folder with `node` of a version such as "24" or "22.17". It is this process's Node, or one from conda-forge. */
export function nodeFolder(version) {
  if (`${process.versions.node}.`.startsWith(`${version}.`)) return dirname(process.execPath);
  const prefix = join(programsFolder, `node-${version}`);
  if (!existsSync(join(prefix, 'bin', 'node')))
    execFileSync('micromamba', ['create', '-q', '-y', '-p', prefix, '-c', 'conda-forge', `nodejs=${version}`]);
  return join(prefix, 'bin');
}
