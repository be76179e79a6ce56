import { build } from 'esbuild';
import { patchedJustBash } from './patches.mjs';
import { replaceFile } from './replaceFile.mjs';

/** The name of the bundle in dist. */
export const justBashFile = 'justBash.cjs';

/** The name with which the portable shell imports the library. */
export const justBashImport = 'just-bash/browser';

/**
 * Bundles just-bash for our own shell, in which labs, containers and `cluster.shell` run on every system.
 * Returns the paths of the bundled files.
 */
export async function writeJustBash() {
  const { outputFiles, metafile } = await build({
    stdin: { contents: `export { Bash, createCommandContext } from '${justBashImport}';`, resolveDir: '.' },
    bundle: true,
    minify: true,
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    plugins: [patchedJustBash],
    metafile: true,
    write: false,
  });
  replaceFile(`dist/${justBashFile}`, outputFiles.map(({ text }) => text).join(''));
  return Object.keys(metafile.inputs);
}
