import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { bundle, projectFolder } from './bundles.mjs';

/** The texts of package.json and of the package's fixtures, by their paths. */
export function packageTexts() {
  /** @param {string} path */
  const read = (path) => readFileSync(join(projectFolder, path), 'utf8');
  /** @type {string[]} */
  const published = JSON.parse(read('package.json')).files;
  const fixtures = published
    .filter((folder) => folder.startsWith('fixtures/'))
    .flatMap((folder) =>
      readdirSync(join(projectFolder, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll(sep, '/')}`,
      ),
    )
    .filter((path) => statSync(join(projectFolder, path)).isFile());
  return Object.fromEntries(['package.json', ...fixtures.sort()].map((path) => [path, read(path)]));
}

/** Builds the parts of src/host/browser/parts.ts. Also returns the source files that they contain. */
export async function buildParts() {
  const worker = await bundle({ entryPoints: ['src/site/worker/main.ts'] });
  const binaries = {
    sqlite: 'node_modules/@sqlite.org/sqlite-wasm/dist/sqlite3.wasm',
    zstd: 'node_modules/@bokuweb/zstd-wasm/dist/web/zstd.wasm',
  };
  return {
    parts: {
      worker: worker.script,
      sqlite: readFileSync(join(projectFolder, binaries.sqlite)),
      zstd: readFileSync(join(projectFolder, binaries.zstd)),
      package: JSON.stringify(packageTexts()),
    },
    sources: [...Object.keys(worker.metafile.inputs), ...Object.values(binaries)],
  };
}
