import { concatBytes, toBytes } from '../../../base/bytes';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { cspHeader } from './cspHeader';
import type { FilmPart } from './film';

/**
 * Data for the page's script when it starts. The script reads it from the element with the id "told". A `live` page
 * gets the cluster's state from a server, and `canAct` enables its buttons that change the cluster. A `film` page
 * contains the recorded history and needs no server.
 */
export type PageStart = {
  /** Such as "ko". */
  readonly language: string;
} & (
  | { readonly kind: 'live'; readonly canAct: boolean }
  | { readonly kind: 'film'; readonly parts: readonly FilmPart[] }
);

export const pageTitle = '<title>Kafka Lab</title>';

/** The built script and style of the page. */
export interface PageCode {
  readonly script: string;
  readonly style: string;
}

/** Reads the script and style from the package's folder. */
export function pageCode(packageFolder: string): PageCode {
  const read = (name: string) => fileSystem().readText(join(packageFolder, 'dist', name));
  return { script: read('page.js'), style: read('page.css') };
}

/**
 * The whole page as HTML.
 * @param head further lines for the <head> element
 * @param nonce the nonce of the content security policy. Only a script or style with this nonce is allowed
 * @param data the options of a live page, or the whole history
 */
export function pageText({ script, style }: PageCode, head: string, nonce: string, data: PageStart): string {
  return `<!doctype html>
<html lang="${data.language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${pageTitle}
${head}<link rel="icon" href="data:,">
<style nonce="${nonce}">${style}</style>
</head>
<body>
<main id="page"></main>
<script type="application/json" id="told">${scriptData(data)}</script>
<script nonce="${nonce}">${script.replaceAll('</script', '<\\/script')}</script>
</body>
</html>
`;
}

/** JSON with an escaped "<", so that a text such as "</script>" cannot end the script element. */
function scriptData(data: PageStart | FilmPart): string {
  return JSON.stringify(data).replaceAll('<', '\\u003c');
}

/** A page that contains the whole history. It plays from a file, without a server or any request. */
export function filmPage(packageFolder: string, parts: Iterable<FilmPart>, language: string): Uint8Array {
  // A file cannot get a new nonce for each request, so it uses a fixed text.
  const nonce = 'film';
  // 'none' is the policy's connect-src: the script may not send requests to any server.
  const head = `<meta http-equiv="Content-Security-Policy" content="${cspHeader(`'nonce-${nonce}'`, "'none'")}">\n`;
  const emptyPage = pageText(pageCode(packageFolder), head, nonce, { kind: 'film', parts: [], language });
  const [before, after] = emptyPage.split(/(?<="parts":\[)(.*)/s);
  // As bytes, a part needs a fraction of the memory of its objects.
  const pieces = Array.from(parts, (part, index) => toBytes((index > 0 ? ',' : '') + scriptData(part)));
  return concatBytes([toBytes(before!), ...pieces, toBytes(after!)]);
}
