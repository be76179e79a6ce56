import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { containedCode } from './licenses/containedCode.mjs';
import { replaceFile } from './replaceFile.mjs';

const tableFile = 'scripts/build/licenses/containedCode.mjs';

/** WebAssembly as bytes or in Base64, and the comments that bundlers leave. */
const signOfContainedCode = /^\0asm|AGFzbQEAAAA|Bundled license information|^\s*\/\/(?:#region)? \S*node_modules\//m;

/** @typedef {{ name: string, version: string, license: string, dependencies?: object }} Manifest */

/**
 * Writes dist/LICENSES.txt, with the licence of each library that has code in dist.
 * @param {readonly string[]} bundledPaths the source files of the bundles
 */
export function writeLicenses(bundledPaths) {
  const heading = 'The files in this folder contain code of the following libraries.';
  replaceFile('dist/LICENSES.txt', `${[heading, ...licensesOf(bundledPaths)].join('\n\n\n')}\n`);
}

/**
 * The name and the licence of each library to which one of these files belongs, and of the code that it contains.
 * Throws an error if a text is missing, or if the contents of a library are unknown.
 * @param {readonly string[]} paths
 */
export function licensesOf(paths) {
  const folders = new Set();
  for (const path of new Set(paths)) {
    const folder = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/'))?.[0];
    if (!folder) continue;
    folders.add(folder);
    if (signOfContainedCode.test(readFileSync(path, 'latin1')) && !containedCode[manifestIn(folder).name]?.versions)
      throw new Error(`${path} contains compiled or bundled code. List that code and the version in ${tableFile}.`);
  }
  return [...new Set([...folders].sort().flatMap((folder) => sectionsOf(folder)))];
}

/**
 * @param {string} folder of a package
 * @param {string} [container] the library that has bundled this package, maybe in another version than the installed one
 * @returns {string[]}
 */
function sectionsOf(folder, container) {
  const manifest = manifestIn(folder);
  const { name, version, license, dependencies = {} } = manifest;
  const { versions, packages = [], notices = [] } = containedCode[name] ?? {};
  if (versions && !versions.includes(version))
    throw new Error(`Check which code of others ${name} ${version} contains. Then update its entry in ${tableFile}.`);
  const title = container ? `${name} (${license}), in ${container}` : `${name} ${version} (${license})`;
  const containedPackages = container ? [...packages, ...Object.keys(dependencies)] : packages;
  return [
    section(title, licenseText(folder, manifest)),
    ...notices.map((notice) =>
      section(`${notice.name} (${notice.license}), in ${name}`, standardText(notice.license, notice.credit)),
    ),
    ...containedPackages.flatMap((each) => sectionsOf(installedFolder(each, folder), container ?? name)),
  ];
}

/** @param {string} title @param {string} text */
function section(title, text) {
  return `===== ${title} =====\n\n${text.replaceAll('\r', '').trim()}`;
}

/** @param {string} folder @param {Manifest} manifest */
function licenseText(folder, { name, version, license }) {
  /** @param {RegExp} pattern */
  const textsOf = (pattern) =>
    readdirSync(folder)
      .filter((file) => pattern.test(file))
      .map((file) => readFileSync(join(folder, file), 'utf8').trim())
      .filter((text) => text !== '');
  const texts = textsOf(/^(?:licen[cs]e|copying)/i);
  if (texts.length === 0) {
    const credit = containedCode[name]?.credit;
    if (!credit) throw new Error(`${name} ${version} has no licence text. Give it a credit in ${tableFile}.`);
    texts.push(`The package has no licence file. It declares this licence.\n\n${standardText(license, credit)}`);
  }
  return [...texts, ...textsOf(/^(?:notice|third.?party)/i)].join('\n\n');
}

/** @param {string} license @param {string} credit */
function standardText(license, credit) {
  if (license === 'public domain') return credit;
  const path = join(import.meta.dirname, license === 'Apache-2.0' ? '../../LICENSE' : `licenses/${license}.txt`);
  if (!existsSync(path)) throw new Error(`The text of the licence ${license} is missing. Add it as ${path}.`);
  // The appendix of our own LICENSE names our authors.
  return `${credit}\n\n${readFileSync(path, 'utf8').replace(/APPENDIX:.*/s, '')}`;
}

/**
 * Searches like Node. `require.resolve` would fail for a package that does not export its package.json.
 * @param {string} name @param {string} importer
 */
function installedFolder(name, importer) {
  const places = createRequire(resolve(importer, 'package.json')).resolve.paths(name) ?? [];
  const folder = places.map((place) => join(place, name)).find(existsSync);
  if (!folder) throw new Error(`${importer} contains ${name}, which is not installed. Its licence text is missing.`);
  return folder;
}

/** @param {string} folder @returns {Manifest} */
function manifestIn(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}
