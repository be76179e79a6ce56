// Tells whether a result still belongs to its sources. It compares contents, because the time of a file does not show
// a rename, a deletion, or a file that an archive has brought back.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** All that the build reads. The lockfile stands for the libraries. */
const buildSources = ['bin', 'fixtures/logs', 'package-lock.json', 'package.json', 'scripts', 'src', 'tsconfig.json'];

/** The build writes this file itself. It has only types. */
const generatedSource = join('src', 'sim', 'nodeLogs', 'passages.ts');

const receiptPath = 'node_modules/.cache/kafka-lab/dist.txt';
const installationPath = 'node_modules/.cache/kafka-lab/installed.txt';

/** The files at or below a path, without hidden ones. @param {string} project @param {string} path @returns {string[]} */
export function filesAt(project, path) {
  const stats = statSync(join(project, path), { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [path] : [];
  return readdirSync(join(project, path), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .flatMap((entry) => (entry.isFile() ? join(path, entry.name) : filesAt(project, join(path, entry.name))))
    .sort();
}

/** A hash of the names and contents of the files at these paths. @param {string} project @param {string[]} paths */
export function fingerprintOf(project, paths) {
  const hash = createHash('sha1');
  for (const path of paths.flatMap((each) => filesAt(project, each))) {
    if (path !== generatedSource) hash.update(`\0${path}\0`).update(readFileSync(join(project, path)));
  }
  return hash.digest('hex');
}

/** Some libraries bring a binary for one system. @param {string} project */
const installationOf = (project) =>
  [fingerprintOf(project, ['package-lock.json']), process.platform, process.arch].join(' ');

/** Call it when npm has installed the libraries. @param {string} project */
export function noteInstallation(project) {
  const path = join(project, installationPath);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, installationOf(project));
}

/** Whether node_modules has the libraries of the present lockfile. @param {string} project */
export function isInstalled(project) {
  const path = join(project, installationPath);
  return existsSync(path) && readFileSync(path, 'utf8') === installationOf(project);
}

/** Call it before a build, and its result after it. An edit in between leaves dist outdated. @param {string} project */
export function beginBuild(project) {
  const path = join(project, receiptPath);
  rmSync(path, { force: true });
  const sources = fingerprintOf(project, buildSources);
  return () => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, receiptFor(project, sources));
  };
}

/** Whether dist is a complete build of the present sources, by this Node. @param {string} project */
export function isBuilt(project) {
  const path = join(project, receiptPath);
  return existsSync(path) && readFileSync(path, 'utf8') === receiptFor(project, fingerprintOf(project, buildSources));
}

/**
 * The SQLite addon depends on the Node. An older commit builds without a receipt, which the table's time shows.
 * @param {string} project @param {string} sources
 */
function receiptFor(project, sources) {
  const table = statSync(join(project, 'dist/modules.js'), { throwIfNoEntry: false });
  return [sources, process.platform, process.arch, process.versions.modules, table?.mtimeMs].join(' ');
}
