import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from './replaceFile.mjs';

/**
 * Writes dist/LICENSES.txt, with the licence of each library that has code in dist.
 * @param {readonly string[]} bundledPaths the source files of the bundles
 */
export function writeLicenses(bundledPaths) {
  const heading = 'The files in this folder contain code of the following libraries.';
  replaceFile('dist/LICENSES.txt', `${[heading, ...licensesOf(bundledPaths)].join('\n\n\n')}\n`);
}

/** The name and the licence of each library to which one of these files belongs. @param {readonly string[]} paths */
export function licensesOf(paths) {
  const folders = new Set();
  for (const path of paths) {
    const folder = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/'))?.[0];
    if (folder) folders.add(folder);
  }
  return [...folders].sort().map(licenseOf);
}

/** @param {string} folder */
function licenseOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const files = readdirSync(folder).filter((file) => /^(?:licen[cs]e|notice|copying)/i.test(file));
  const texts = files.map((file) => readFileSync(join(folder, file), 'utf8').trim());
  return [`===== ${name} ${version} (${license}) =====`, ...texts].join('\n\n');
}
