import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { build } from 'esbuild';

const path = 'src/sim/nodeLogs/passages.ts';

/** Writes the types of the passages in fixtures/logs, so that the compiler checks their names and values. */
export async function writePassageTypes() {
  const { outputFiles } = await build({
    entryPoints: ['scripts/build/passageTypes.ts'],
    bundle: true,
    format: 'esm',
    write: false,
  });
  /** @type {typeof import('./passageTypes')} */
  const { passageTypes } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0]?.text ?? '')}`);
  const text = passageTypes({ list: (folder) => readdirSync(folder), readText: (file) => readFileSync(file, 'utf8') });
  // A test may read the sources during a build.
  if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
}
