// npm run build: writes the program and the web page into dist. bin/kafka-lab.cjs starts the program.
import { chmodSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { beginBuild } from './build/fingerprint.mjs';
import { jqSource, writeJq } from './build/jq.mjs';
import { writeJustBash } from './build/justBash.mjs';
import { writeKafkaClient } from './build/kafkaClient.mjs';
import { writeLibrary } from './build/library.mjs';
import { writeLicenses } from './build/licenses.mjs';
import { libraryPaths, moduleTable } from './build/moduleTable.mjs';
import { writePassageTypes } from './build/passages.mjs';
import { writeSqlite } from './build/sqlite.mjs';
import { writeToolLaunchers } from './build/toolLaunchers.mjs';
import { buildWithUsedSentences } from './build/usedSentences.mjs';

// npm 12 and pnpm run no install scripts, and Yarn refuses a dependency whose `engines` exclude the user's Node. So the
// package has no install script, and libraries with these problems are copied into dist (sqlite.mjs, kafkaClient.mjs).
// A bundled library is a development dependency, and `dependencies` lists what Node loads from node_modules. commander,
// chalk, cli-table3 and inquirer are the exception: they are bundled, and also in `dependencies`. just-bash is pinned,
// because the shell reads its private table. jq-wasm is pinned, because the shell replaces some of its system calls.

const finishBuild = beginBuild('.');
mkdirSync('dist', { recursive: true });
await writePassageTypes();
const [modules, page, clientPaths, shellPaths] = await Promise.all([
  // Compiles the program into the text of one file, from which the loader takes single modules.
  moduleTable('src/host/loader/loader.ts', 'src/entry/main.ts', 'src'),
  buildWithUsedSentences(build, {
    entryPoints: ['src/features/views/picture/page/page.tsx'],
    outfile: 'dist/page.js',
    bundle: true,
    minify: true,
    target: 'es2022',
    charset: 'utf8',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    metafile: true,
  }),
  writeKafkaClient(),
  writeJustBash(),
  build({
    entryPoints: ['src/host/loader/debugging.ts'],
    outfile: 'dist/debugging.cjs',
    format: 'cjs',
    target: 'node20',
  }),
]);
await writeSqlite();
writeJq();
writeLicenses([...libraryPaths, ...clientPaths, ...shellPaths, jqSource, ...Object.keys(page.metafile?.inputs ?? {})]);
// Replace the file instead of overwriting it, because a running command may still load modules from the old file.
writeFileSync('dist/modules.new', modules.table);
renameSync('dist/modules.new', 'dist/modules.js');
writeFileSync('dist/sources.json.gz', gzipSync(JSON.stringify(modules.sources)));
writeToolLaunchers();
await writeLibrary();
// The loader's cache of compiled code belongs to the old file.
await rm('dist/cache', { recursive: true, force: true });
// bin/kafka-lab.cjs refuses code that other users can change.
chmodSync('dist', 0o755);
for (const name of ['modules.js', 'debugging.cjs', 'sources.json.gz', 'page.js', 'page.css'])
  chmodSync(`dist/${name}`, 0o644);
finishBuild();
