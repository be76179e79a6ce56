import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse } from 'acorn';
import { simple as walk } from 'acorn-walk';
import { build, transform } from 'esbuild';

const projectFolder = resolve(import.meta.dirname, '../..');
const tablesFolder = join(projectFolder, 'src/base/text/korean');

/** Shorter sentences always stay. Code computes such words, as in `countPhrase`, or gets them as a state's name. */
const minDroppedLength = 17;

/**
 * Builds the script of a page with only the Korean sentences that its sources contain. The program translates all other
 * texts before it sends them to the page, except the descriptions of metrics.
 * @template {{ metafile?: import('esbuild').Metafile | undefined }} Result
 * @param {(options: import('esbuild').BuildOptions) => Promise<Result>} bundle
 * @param {import('esbuild').BuildOptions} options
 */
export async function buildWithUsedSentences(bundle, options) {
  const [{ korean, metricSentences }, { metafile }] = await Promise.all([
    readTables(),
    bundle({ ...options, plugins: [withTable({})], minify: false, write: false, metafile: true }),
  ]);
  const sources = Object.keys(metafile?.inputs ?? {}).filter((path) => /^src\/.*\.tsx?$/.test(path));
  const strings = (await Promise.all(sources.map((path) => stringsIn(join(projectFolder, path))))).flat().join('\n');
  const used = Object.entries(korean).filter(
    ([sentence]) => sentence.length < minDroppedLength || strings.includes(sentence) || sentence in metricSentences,
  );
  return bundle({ ...options, plugins: [withTable(Object.fromEntries(used))] });
}

/** The values of the strings in a source file. Its text would differ from them at each escape. @param {string} path */
export async function stringsIn(path) {
  const { code } = await transform(readFileSync(path), { loader: path.endsWith('.tsx') ? 'tsx' : 'ts' });
  /** @type {unknown[]} */
  const values = [];
  walk(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), {
    Literal: ({ value }) => values.push(value),
    TemplateLiteral: ({ quasis }) => values.push(...quasis.map(({ value }) => value.cooked)),
    Property: ({ key }) => key.type === 'Literal' && values.push(key.value),
  });
  return values.filter((value) => typeof value === 'string');
}

/** @returns {Promise<Record<'korean' | 'metricSentences', Record<string, string>>>} */
async function readTables() {
  const contents = "export { korean } from './sentences'; export { metricSentences } from './metrics';";
  const built = await build({
    stdin: { contents, resolveDir: tablesFolder },
    bundle: true,
    format: 'esm',
    write: false,
  });
  return import(`data:text/javascript;base64,${Buffer.from(built.outputFiles[0]?.contents ?? []).toString('base64')}`);
}

/**
 * Replaces the Korean sentences of a bundle.
 * @param {Record<string, string>} table
 * @returns {import('esbuild').Plugin}
 */
export function withTable(table) {
  return {
    name: 'used-sentences',
    setup({ onLoad }) {
      onLoad({ filter: /korean[/\\]sentences\.ts$/ }, () => ({
        contents: `export const korean = ${JSON.stringify(table)};`,
      }));
    },
  };
}
