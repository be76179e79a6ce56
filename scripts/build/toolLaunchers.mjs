// No first line suits all systems. With `#!/bin/sh`, bin/kafka-lab.cjs hides the extra certificates and notices a
// closed standard output before Node starts. But shims on Windows would call /bin/sh and fail, and BusyBox has no `env
// -S`. So the files in dist/bin begin with `#!/usr/bin/env node`.
// package.json cannot offer names with .bat. npm would write a script for sh with that name, and cmd would prefer it to
// the .cmd shim.
import { chmodSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { transformSync } from 'esbuild';

const mainLauncher = 'bin/kafka-lab.cjs';
const folder = 'dist/bin';

/**
 * Writes the launchers that `bin` in package.json names. Each tool needs its own file, because a shim starts the file
 * by its path, so the program cannot see the name that the user typed. Each file has a copy of the main launcher's
 * code, because Node needs a millisecond to find and load a second file.
 */
export function writeToolLaunchers(packageFolder = '.') {
  /** @type {{ bin: Record<string, string> }} */
  const { bin } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8'));
  const paths = [...new Set(Object.values(bin))].map((path) => join(packageFolder, path));
  mkdirSync(join(packageFolder, folder), { recursive: true });
  chmodSync(join(packageFolder, folder), 0o755);
  const source = readFileSync(join(packageFolder, mainLauncher), 'utf8');
  // The lines for sh end at the first empty line. An old Node must be able to read the code, to report its version.
  const { code } = transformSync(source.slice(source.indexOf('\n\n')), {
    minify: true,
    format: 'cjs',
    target: 'es2019',
  });
  const actAsMain = `__filename = require('path').join(__dirname, '../../${mainLauncher}');\n`;
  for (const path of paths) {
    // With kafka-lab's own launcher, the name of a link selects the tool.
    const selectTool = basename(path) === basename(mainLauncher) ? '' : 'process.argv[1] = __filename;\n';
    // Replace the file in one step, because a command may start at any time.
    writeFileSync(`${path}.new`, `#!/usr/bin/env node\n${selectTool}${actAsMain}${code}`);
    chmodSync(`${path}.new`, 0o755);
    renameSync(`${path}.new`, path);
  }
}
