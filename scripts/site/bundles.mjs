import { join, relative, resolve, sep } from 'node:path';
import { build } from 'esbuild';
import { socketFiles } from './socketFiles.mjs';

export const projectFolder = resolve(import.meta.dirname, '../..');

/** @type {import('esbuild').Plugin} */
const withoutNode = {
  name: 'without-node',
  setup({ onResolve, onLoad }) {
    // just-bash needs zlib only for compressed files. It gets an empty module, because an external one throws at once.
    onResolve({ filter: /^node:zlib$/ }, ({ importer }) =>
      importer.includes(`${sep}just-bash${sep}`) ? { path: 'zlib', namespace: 'empty' } : undefined,
    );
    onLoad({ filter: /./, namespace: 'empty' }, () => ({ contents: 'module.exports = {};' }));
    onResolve({ filter: /^node:/ }, ({ importer }) =>
      importer.includes(`${sep}commander${sep}`)
        ? { path: join(import.meta.dirname, 'commanderWithoutNode.cjs') }
        : undefined,
    );
    onLoad({ filter: /\.ts$/ }, ({ path }) => (isSocketFile(path) ? { contents: 'module.exports = {};' } : undefined));
  },
};

/** @param {string} path absolute */
export function isSocketFile(path) {
  const name = relative(join(projectFolder, 'src'), path).replaceAll(sep, '/');
  return socketFiles.some((each) => name === `${each}.ts` || name.startsWith(`${each}/`));
}

/**
 * Minifies a script once more. With Rolldown's names for variables, gzip makes it about 3% smaller.
 * @param {string} script
 */
export async function withCompressibleNames(script) {
  // npm installs Rolldown's binary only from Node 20.19 on. The site also works without this step.
  const rolldown = await import('rolldown/utils').catch(() => undefined);
  if (!rolldown) return script;
  const { code, errors } = await rolldown.minify('script.js', script, { compress: { target: 'es2023' } });
  if (errors.length > 0) throw new Error(errors[0]?.message);
  return code;
}

/**
 * Bundles code for a browser. An import of one of Node's modules is an error.
 * @param {import('esbuild').BuildOptions} options
 */
export async function bundle(options) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: projectFolder,
    outdir: 'site',
    bundle: true,
    platform: 'browser',
    format: 'iife',
    target: 'es2023',
    minify: true,
    charset: 'utf8',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    legalComments: 'none',
    // cli-table3 works without its optional colours.
    external: ['@colors/colors'],
    alias: { 'string-width': join(projectFolder, 'scripts/build/cellWidth.cjs') },
    // SQLite's loader builds addresses from it, which the site never opens.
    define: { 'import.meta.url': '"file:///"' },
    ...options,
    plugins: [withoutNode, ...(options.plugins ?? [])],
    write: false,
    metafile: true,
  });
  /** @param {string} ending */
  const textOf = (ending) => outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
  return { script: textOf('.js'), styles: textOf('.css'), metafile };
}

/**
 * The code of a module that loads another one at the first use of an export.
 * @param {string} loading the code that gives that module's exports @param {readonly string[]} names of these
 */
export function lazyExports(loading, names) {
  return `Object.defineProperty(exports, '__esModule', { value: true });
    for (const name of ${JSON.stringify(names)})
      Object.defineProperty(exports, name, { enumerable: true, get: () => ${loading}[name] });`;
}
