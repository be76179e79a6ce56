// npm start and npm test begin here. It installs the libraries and builds the program, unless that has been done.
import { spawnSync } from 'node:child_process';
import { isBuilt, isInstalled } from './build/fingerprint.mjs';

// npm starts its scripts in the project. An old Node must get as far as npm ci, which names the versions that work.
const project = '.';

/** Standard output belongs to the command that follows. @param {string[]} argv */
function runNode(...argv) {
  const { status } = spawnSync(process.execPath, argv, { cwd: project, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

const npm = process.env.npm_execpath;
if (npm === undefined) throw new Error('Run this file with npm start or npm test.');
// npm ci builds too.
if (!isInstalled(project)) runNode(npm, 'ci', '--include=dev', '--ignore-scripts=false');
else if (!isBuilt(project)) runNode('scripts/build.mjs');
