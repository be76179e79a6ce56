import { build } from 'esbuild';
import { patchedKafkaClient, withoutModule } from './patches.mjs';
import { replaceFile } from './replaceFile.mjs';

/** The name of the bundle in dist. */
export const kafkaClientFile = 'kafkaClient.cjs';

/** The parts of the library that we use: connections and single requests, without clients and schema registries. */
const parts = ['errors.js', 'network/index.js', 'protocol/index.js', 'apis/index.js'];

/**
 * Bundles @platformatic/kafka. As a dependency it would make Yarn refuse to install kafka-lab, because its own
 * dependencies declare that they need Node 22.19. Returns the paths of the bundled files.
 */
export async function writeKafkaClient() {
  const contents = parts.map((part) => `export * from './${part}';`).join('\n');
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: 'node_modules/@platformatic/kafka/dist' },
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    // This variant contains its WebAssembly instead of reading it from a file.
    alias: { '@platformatic/wasm-utils': '@platformatic/wasm-utils/bundled' },
    // Without its own location, the library cannot load an optional native CRC package, and uses WebAssembly.
    define: { 'import.meta.url': 'undefined' },
    // Code from outside the bundle would run without the launcher's check of its owner.
    plugins: [withoutModule(/^supports-color$/), patchedKafkaClient],
    metafile: true,
    write: false,
  });
  replaceFile(`dist/${kafkaClientFile}`, outputFiles.map(({ text }) => text).join(''));
  return Object.keys(metafile.inputs);
}
