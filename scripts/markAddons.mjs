// npm runs this after each change of the dependencies. It writes "hasInstallScript" for addons into the lockfile, and
// drops their mark "gypfile": false. npm 10 would then compile them, although the build uses none of the results.
// It also removes the dependencies' `engines`. Some ask for Node 22, but Node 20 never loads them or is tested with them,
// and `engine-strict` in .npmrc would refuse them.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

const lockfile = 'package-lock.json';
const { allowScripts } = JSON.parse(readFileSync('package.json', 'utf8'));

if (existsSync(lockfile)) {
  const before = readFileSync(lockfile, 'utf8');
  const lock = JSON.parse(before);
  for (const [path, entry] of Object.entries(lock.packages)) {
    if (path !== '' && !entry.optional) delete entry.engines;
    if (allowScripts[entry.name ?? path.split('node_modules/').at(-1)] !== false) continue;
    delete entry.hasInstallScript;
    entry.gypfile = false;
  }
  // A checkout on Windows may have other line ends, so only the content counts.
  if (JSON.stringify(lock) !== JSON.stringify(JSON.parse(before)))
    writeFileSync(lockfile, `${JSON.stringify(lock, undefined, 2)}\n`);
}
