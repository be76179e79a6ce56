import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { licensesOf } from '../build/licenses.mjs';
import { withTable } from '../build/usedSentences.mjs';
import { bundle, projectFolder } from './bundles.mjs';
import { allowedScript, html } from './html.mjs';
import { buildParts } from './parts.mjs';

/**
 * Writes the static site, and the same program as one file.
 * @param {string} folder
 */
export async function writeSite(folder) {
  const [page, { parts, sources }] = await Promise.all([
    bundle({ entryPoints: ['src/site/page/start.ts'], plugins: [withTable({})] }),
    buildParts(),
  ]);
  const packedParts = parts.map((part) => ({
    ...part,
    packed: gzipSync(part.content, { level: 9 }).toString('base64'),
  }));
  const licenses = [
    readFileSync(join(projectFolder, 'LICENSE'), 'utf8').trim(),
    'This page also contains code of the following libraries.',
    ...licensesOf([...sources, ...Object.keys(page.metafile.inputs)].map((path) => resolve(projectFolder, path))),
  ].join('\n\n\n');
  writeStaticSite(folder, page, packedParts);
  writeFileSync(join(folder, 'LICENSES.txt'), `${licenses}\n`);
  writeFileSync(join(folder, 'kafka-lab.html'), singleFile(page, packedParts, licenses));
}

/** @typedef {{ script: string, styles: string }} PageCode */
/** @typedef {{ name: string, packed: string, isLate: boolean, isLibrary?: boolean }} PackedPart */

/** @param {PackedPart} part */
const attributesOf = ({ name, isLibrary }) =>
  `type="text/plain" data-part="${name}"${isLibrary ? ' data-library' : ''}`;

/** @param {string} folder @param {PageCode} page @param {readonly PackedPart[]} parts */
function writeStaticSite(folder, { script, styles }, parts) {
  removeOldScripts(join(folder, 'parts'));
  mkdirSync(join(folder, 'parts'), { recursive: true });
  /** @param {string} name @param {string} code */
  const writeScript = (name, code) => {
    // With the hash in the name, a browser's cache never mixes two releases.
    const address = `parts/${name}-${createHash('sha256').update(code).digest('hex').slice(0, 10)}.js`;
    writeFileSync(join(folder, address), code);
    return address;
  };
  const elements = parts.flatMap((part) => {
    const { name, packed, isLate } = part;
    const address = writeScript(name, `kafkaLabPart('${name}', '${packed}');\n`);
    const element = `<script ${attributesOf(part)} data-script="${address}"${isLate ? ' data-late' : ''}></script>`;
    return isLate ? [element] : [element, `<link rel="preload" as="script" href="${address}">`];
  });
  elements.push(`<script src="${writeScript('page', script)}"></script>`);
  writeFileSync(join(folder, 'index.html'), html({ styles, scriptSource: "'self'", elements }));
}

/** The user may have named a folder with other files. @param {string} folder */
function removeOldScripts(folder) {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) if (/-[0-9a-f]{10}\.js$/.test(name)) unlinkSync(join(folder, name));
}

/** @param {PageCode} page @param {readonly PackedPart[]} parts @param {string} licenses */
function singleFile({ script, styles }, parts, licenses) {
  // esbuild escapes the end tag of a script, but this text would also change how a browser looks for the end.
  const inlineScript = script.replaceAll('<!--', '\\x3c!--');
  const elements = [
    ...parts.map((part) => `<script ${attributesOf(part)}>${part.packed}</script>`),
    `<pre id="licenses" hidden>\n${licenses.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}\n</pre>`,
    `<script>${inlineScript}</script>`,
  ];
  return html({ styles, scriptSource: allowedScript(inlineScript), elements });
}
