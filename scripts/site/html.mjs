import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const browserCheck = readFileSync(join(import.meta.dirname, 'browserCheck.js'), 'utf8').replaceAll('\r', '');

/** The source of a content security policy that allows this inline script. @param {string} script */
export function allowedScript(script) {
  return `'sha256-${createHash('sha256').update(script).digest('base64')}'`;
}

/** @param {string} scriptSource */
function securityPolicy(scriptSource) {
  return [
    "default-src 'none'",
    // The worker and its libraries are blobs. A worker from a blob inherits this policy.
    `script-src ${scriptSource} ${allowedScript(browserCheck)} blob: 'wasm-unsafe-eval'`,
    'worker-src blob:',
    // xterm.js writes style elements.
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

/**
 * The text of the page. The messages have both languages, because they appear if the translations cannot run.
 * @param {{ styles: string, scriptSource: string, elements: readonly string[] }} content
 */
export function html({ styles, scriptSource, elements }) {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${securityPolicy(scriptSource)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>kafka-lab</title>
<link rel="icon" href="data:,">
<style>${styles}</style>
<style>#page[hidden] { display: none } .start-problem { margin: 2em }</style>
</head>
<body>
<noscript><div class="start-problem">
<p>kafka-lab needs JavaScript. Allow it for this page.</p>
<p lang="ko">kafka-lab을 실행하려면 이 페이지에서 JavaScript를 허용하세요.</p>
</div></noscript>
<div id="old-browser" class="start-problem" role="alert" hidden>
<p>This browser is too old for kafka-lab, or its WebAssembly is turned off. Use a current Chrome, Edge or Firefox.</p>
<p lang="ko">브라우저가 너무 오래되었거나 WebAssembly가 꺼져 있습니다. 최신 Chrome, Edge, Firefox를 사용하세요.</p>
</div>
<div id="page"></div>
<script>${browserCheck}</script>
${elements.join('\n')}
</body>
</html>
`;
}
