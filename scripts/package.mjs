// npm run package [FOLDER]: writes the package file into the checkout, or into that folder.
// npm warns about `prepare` in a package file, but a git URL needs that script. So this packs a copy without scripts.
import { execSync } from 'node:child_process';
import { copyFile, cp, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const folder = resolve(process.argv[2] ?? '.');
if (!(await stat(folder).catch(() => undefined))?.isDirectory()) {
  console.error(`There is no folder ${folder}`);
  process.exit(1);
}
await import('./build.mjs');
const { scripts, allowScripts, ...manifest } = JSON.parse(await readFile('package.json', 'utf8'));
const stage = await mkdtemp(join(tmpdir(), 'kafka-lab-package-'));
try {
  for (const path of manifest.files) if (!path.startsWith('!')) await cp(path, join(stage, path), { recursive: true });
  await writeFile(join(stage, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
  const name = execSync('npm pack --loglevel=error --pack-destination=.', { cwd: stage, encoding: 'utf8' }).trim();
  await copyFile(join(stage, name), join(folder, name));
  console.log(join(folder, name));
} finally {
  await rm(stage, { recursive: true });
}
