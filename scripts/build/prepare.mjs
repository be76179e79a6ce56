// npm runs this after `npm ci`, before `npm pack`, and in its own clone of a git URL.
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { noteInstallation } from './fingerprint.mjs';

// With --global, npm does not install the dependencies of its clone, but the build needs them.
if (process.env.npm_config_global === 'true' && !existsSync('node_modules/esbuild')) {
  execSync('npm ci --global=false --prefix=. --include=dev --ignore-scripts', { stdio: 'inherit' });
}
await import('../build.mjs');
// Only a build proves that npm has also installed the development libraries, which NODE_ENV=production leaves out.
if (process.env.npm_command !== 'pack') noteInstallation('.');
