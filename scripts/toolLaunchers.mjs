// See "Launchers" in docs/ARCHITECTURE.md.
import { chmodSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const mainLauncher = 'bin/kafka-lab.cjs';
const folder = 'dist/bin';

/**
 * Writes the launchers that `bin` in package.json names. Each tool needs its own file, because a shim starts the file
 * by its path, so the program cannot see the name that the user typed.
 */
export function writeToolLaunchers(packageFolder = '.') {
  const [shellLines = '', ...paragraphs] = readFileSync(join(packageFolder, mainLauncher), 'utf8').split(/\r?\n\r?\n/);
  /** @type {{ bin: Record<string, string> }} */
  const { bin } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8'));
  const paths = [...new Set(Object.values(bin))].map((path) => join(packageFolder, path));
  const firstParagraph = portableStart(shellLines);
  mkdirSync(join(packageFolder, folder), { recursive: true });
  chmodSync(join(packageFolder, folder), 0o755);
  for (const path of paths) {
    // With kafka-lab's own launcher, the name of a link selects the tool.
    const selectTool = basename(path) === basename(mainLauncher) ? '' : 'process.argv[1] = __filename;\n';
    const becomeMainLauncher = `// The rest of this file is a copy of ${mainLauncher}, and runs in its place.
${selectTool}__dirname = __dirname.slice(0, -'${folder}'.length) + 'bin';
__filename = __dirname + '/${basename(mainLauncher)}';`;
    // Replace the file in one step, because a command may start at any time.
    writeFileSync(`${path}.new`, [firstParagraph, becomeMainLauncher, ...paragraphs].join('\n\n'));
    chmodSync(`${path}.new`, 0o755);
    renameSync(`${path}.new`, path);
  }
}

/**
 * The first paragraph of a launcher, as it is packed. It must not contain an empty line.
 * @param {string} shellLines the paragraph by which it replaces itself on Linux and macOS
 */
function portableStart(shellLines) {
  return String.raw`#!/usr/bin/env node
// Windows can start only this first line. Other systems start faster through a shell. So there, the first command of
// the files' owner replaces this paragraph in all launchers.
try {
  const fs = require('node:fs');
  const isOwner = process.geteuid?.() === fs.statSync(__filename).uid;
  for (const name of isOwner ? fs.readdirSync(__dirname) : []) {
    if (!name.endsWith('.cjs')) continue;
    const path = __dirname + '/' + name;
    const text = fs.readFileSync(path, 'utf8');
    const draft = path + '.' + process.pid;
    try {
      const shellLines = ${JSON.stringify(shellLines)};
      fs.writeFileSync(draft, shellLines + text.slice(text.indexOf('\n\n')), { flag: 'wx', mode: 0o700 });
      fs.chmodSync(draft, fs.statSync(path).mode);
      fs.renameSync(draft, path);
    } finally {
      fs.rmSync(draft, { force: true });
    }
  }
} catch {
  // The launchers also work as they are, for example on a read-only disk.
}`;
}
