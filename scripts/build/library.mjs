import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { build } from 'esbuild';

/** Writes the files for `import 'kafka-lab'` and `require('kafka-lab')`. They load the program from dist/modules.js. */
export async function writeLibrary() {
  const { outputFiles } = await build({
    entryPoints: { api: 'src/features/waysIn/api/entry.ts', libraryLoader: 'src/host/loader/libraryLoader.ts' },
    outdir: 'dist',
    outExtension: { '.js': '.cjs' },
    bundle: true,
    platform: 'node',
    target: 'node20',
    write: false,
  });
  const profileType = (await profileIds()).map((id) => `'${id}'`).join(' | ');
  const source = readFileSync('src/features/waysIn/api/types.ts', 'utf8');
  const types = `${source.slice(source.indexOf('/**')).replace('ProfileId', profileType)}
/** The class of that error, for \`instanceof\`. */
export declare const CommandError: {
  new (message: string, fields: RunResult & { readonly command: string }): CommandError;
  readonly prototype: CommandError;
};

/** Creates a simulated Kafka cluster in a temporary folder. \`close\` deletes it. */
export declare function createCluster(options?: ClusterOptions): Promise<Cluster>;
`;
  const files = [
    ...outputFiles,
    { path: 'dist/api.mjs', text: "export { CommandError, createCluster } from './api.cjs';\n" },
    { path: 'dist/api.d.cts', text: types },
    { path: 'dist/api.d.mts', text: types },
  ];
  for (const { path, text } of files) {
    writeFileSync(path, text);
    chmodSync(path, 0o644);
  }
}

/** @returns {Promise<string[]>} */
async function profileIds() {
  const { outputFiles } = await build({
    entryPoints: ['src/base/profiles/profiles.ts'],
    bundle: true,
    format: 'esm',
    write: false,
  });
  const code = Buffer.from(outputFiles[0]?.contents ?? []).toString('base64');
  const { profiles } = await import(`data:text/javascript;base64,${code}`);
  return Object.keys(profiles);
}
