import { readFileSync } from 'node:fs';
import { replaceFile } from './replaceFile.mjs';

/** The real jq as WebAssembly. The portable shell runs it. */
export const jqSource = 'node_modules/jq-wasm/dist/build/jq.wasm';

/** Copies jq into dist. */
export function writeJq() {
  replaceFile('dist/jq.wasm', readFileSync(jqSource));
}
