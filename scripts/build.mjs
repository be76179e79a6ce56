// npm run build: writes the bundles into dist. bin/kafka-lab.cjs starts them.
import { chmodSync, rmSync } from 'node:fs';
import { build } from 'esbuild';
import { lazyImports } from './lazyImports.mjs';

/** The launcher supplies `bindings`. The other libraries are big, and few commands need them. */
const external = ['bindings', '@colors/colors', '@platformatic/kafka', 'jks-js', 'node-forge', 're2js'];
const plugins = [await lazyImports()];

/**
 * @param {string} outfile
 * @param {boolean} onlyTools leaves out kafka-lab's own commands
 */
function buildProgram(outfile, onlyTools) {
  return build({
    entryPoints: ['src/main.ts'],
    outfile,
    bundle: true,
    minify: true,
    platform: 'node',
    target: 'node20',
    external: onlyTools ? [...external, './cli/cli'] : external,
    plugins,
    supported: { 'dynamic-import': false },
    define: { onlyTools: String(onlyTools) },
    banner: { js: '(function(module,require,__filename,__dirname,__loaded){' },
    footer: { js: '})' },
  });
}

await Promise.all([
  buildProgram('dist/tools.cjs', true),
  buildProgram('dist/cli.cjs', false),
  build({
    entryPoints: ['src/page/page.tsx'],
    outfile: 'dist/page.js',
    bundle: true,
    minify: true,
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
  }),
]);
rmSync('dist/cache', { recursive: true, force: true });
// The launcher refuses code that other users can change.
chmodSync('dist', 0o755);
for (const name of ['tools.cjs', 'cli.cjs', 'page.js', 'page.css']) chmodSync(`dist/${name}`, 0o644);
