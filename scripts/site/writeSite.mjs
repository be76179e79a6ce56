import { createHash } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { bundle } from './bundles.mjs';
import { buildParts } from './parts.mjs';

/**
 * Writes the static site, and the same program as one file.
 * @param {string} folder
 */
export async function writeSite(folder) {
  const [page, { parts }] = await Promise.all([bundle({ entryPoints: ['src/site/frame/main.tsx'] }), buildParts()]);
  rmSync(join(folder, 'parts'), { recursive: true, force: true });
  mkdirSync(join(folder, 'parts'), { recursive: true });
  /** The name contains a hash, so that a browser's cache never mixes two releases. @type {(name: string, text: string) => string} */
  const writeScript = (name, text) => {
    const address = `parts/${name}-${sha256(text, 'hex').slice(0, 10)}.js`;
    writeFileSync(join(folder, address), text);
    return address;
  };
  const linked = [];
  const included = [];
  for (const [name, content] of Object.entries(parts)) {
    const packed = gzipSync(content, { level: 9 }).toString('base64');
    const address = writeScript(name, `document.getElementById('part-${name}').textContent = '${packed}';\n`);
    linked.push(`<script type="text/plain" id="part-${name}" data-script="${address}"></script>`);
    included.push(`<script type="text/plain" id="part-${name}">${packed}</script>`);
  }
  linked.push(`<script src="${writeScript('page', page.script)}"></script>`);
  included.push(`<script>${page.script}</script>`);
  writeFileSync(join(folder, 'index.html'), html(page.styles, linked, "'self'"));
  writeFileSync(
    join(folder, 'kafka-lab.html'),
    html(page.styles, included, `'sha256-${sha256(page.script, 'base64')}'`),
  );
}

/** @param {string} text @param {'hex' | 'base64'} encoding */
function sha256(text, encoding) {
  return createHash('sha256').update(text).digest(encoding);
}

/** @param {string} styles @param {string[]} scripts @param {string} scriptSources */
function html(styles, scripts, scriptSources) {
  const policy = [
    "default-src 'none'",
    `script-src ${scriptSources} blob: 'wasm-unsafe-eval'`,
    'worker-src blob:',
    // xterm.js writes style elements.
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>kafka-lab</title>
<link rel="icon" href="data:,">
<style>${styles}</style>
</head>
<body>
<div id="page"></div>
${scripts.join('\n')}
</body>
</html>
`;
}
