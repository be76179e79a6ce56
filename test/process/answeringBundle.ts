import { existsSync, readFileSync, renameSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { fingerprintOf } from '../../scripts/build/fingerprint.mjs';
import { sqlitePackage } from '../sqlitePackage.mjs';

const projectFolder = resolve(import.meta.dirname, '../..');

/** Each SQLite package needs its own bundle. */
const bundle = join(projectFolder, 'node_modules/.cache/kafka-lab', `answering-${sqlitePackage}.cjs`);

const sources = [
  ...['answering.ts', 'answeringBundle.ts', 'peakMemory.cjs'].map((name) => `test/process/${name}`),
  ...['package-lock.json', 'scripts', 'src', 'tsconfig.json'],
];

/** Bundles answering.ts if its sources have changed, and returns the path of the bundle. */
export function bundleAnswering(): string {
  const banner = `// ${fingerprintOf(projectFolder, sources)} ${JSON.stringify(projectFolder)}`;
  if (existsSync(bundle) && readFileSync(bundle).includes(banner)) return bundle;
  // Another test process may start the bundle at any time.
  const draft = `${bundle}.${process.pid}`;
  createRequire(import.meta.url)('esbuild').buildSync({
    entryPoints: [join(import.meta.dirname, 'answering.ts')],
    outfile: draft,
    bundle: true,
    banner: { js: banner },
    platform: 'node',
    target: 'node20',
    alias: { 'better-sqlite3': sqlitePackage },
    external: [sqlitePackage, '@platformatic/kafka', 'jq-wasm', 'jks-js', 'node-forge'],
    supported: { 'dynamic-import': false },
    define: { __dirname: JSON.stringify(join(projectFolder, 'dist')) },
    absWorkingDir: projectFolder,
  });
  renameSync(draft, bundle);
  return bundle;
}
