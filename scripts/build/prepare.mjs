// npm runs this after `npm ci`, before `npm pack`, and in its own clone of a git URL.
// It has only syntax that Node 12 can read, so that an old Node gets to the check.
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
// These are the versions of `devEngines` in package.json.
if (!(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19))) {
  console.error(
    `Node ${process.versions.node} is too old to build kafka-lab. Install Node 22.14 or newer from nodejs.org`,
  );
  process.exit(1);
}

// With --global, npm does not install the dependencies of its clone, but the build needs them.
if (process.env.npm_config_global === 'true' && !existsSync('node_modules/esbuild')) {
  execSync('npm ci --global=false --prefix=. --include=dev --ignore-scripts', { stdio: 'inherit' });
}
import('../build.mjs');
