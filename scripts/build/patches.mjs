// The changes to the text of libraries. package-lock.json pins their versions. A patch that does not fit fails.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringsIn } from './usedSentences.mjs';

/**
 * Saves 50 ms at the start of the portable shell, and 107 kB of the page's download.
 * @type {import('esbuild').Plugin}
 */
export const patchedJustBash = {
  name: 'patched-just-bash',
  setup({ onLoad, onResolve }) {
    // Only a program of just-bash that is left out uses it.
    onResolve({ filter: /^turndown$/ }, () => ({ external: true, sideEffects: false }));
    onLoad({ filter: /just-bash.dist.bundle.browser\.js$/ }, async ({ path }) => ({
      contents: await withUsedProgramsOnly(readFileSync(path, 'utf8')),
    }));
  },
};

/**
 * Node runs a timer of over 2^31 ms at once. So after a SASL session of over 31 days, the client would log in again
 * while it sends its first request.
 * @type {import('esbuild').Plugin}
 */
export const patchedKafkaClient = {
  name: 'patched-kafka-client',
  setup({ onLoad }) {
    onLoad({ filter: /platformatic.kafka.dist.network.connection\.js$/ }, ({ path }) => ({
      contents: replace(
        readFileSync(path, 'utf8'),
        /Number\(sessionLifetimeMs\) \* 0\.8/,
        (ms) => `Math.min(${ms}, 2 ** 31 - 1)`,
      ),
    }));
  },
};

/** @param {string} code @param {RegExp} pattern @param {(found: string, group: string) => string} replacement */
function replace(code, pattern, replacement) {
  const patched = code.replace(pattern, replacement);
  if (patched === code) throw new Error(`The patch ${pattern} does not fit this version of the library`);
  return patched;
}

/** Removes all references to the programs that the shell does not name, so that esbuild drops them. @param {string} code */
async function withUsedProgramsOnly(code) {
  const names = (await stringsIn(join(import.meta.dirname, '../../src/host/shell/justBash.ts'))).join(' ').split(' ');
  // An entry in the table of programs, with the variable that holds the program's exports.
  const tableEntry = /\{name:"([^"]+)",load:async\(\)=>\(await [^{}]*?,([\w$]+)\)\)\)\.[\w$]+\},?/g;
  const entries = [...code.matchAll(tableEntry)];
  const unused = new Set(entries.map((entry) => entry[2]));
  for (const [, name = '', exports] of entries) if (names.includes(name)) unused.delete(exports);
  // The two functions that wrap a module, which then runs only when something uses it.
  const wrappers = [...code.matchAll(/var (\w+)=\((\w),(\w)\)=>\(\)=>\((?:\2&&|\3\|\|)/g)].map((found) => found[1]);
  const wrappedModule = new RegExp(String.raw`=(?=(?:${wrappers[0]}|${wrappers[1]})\(\(?[\w$,]*\)?=>\{)`, 'g');
  const exportList = /(?<=var ([\w$]+)=\{\};)[\w$]+\(\1,\{[^{}]*\}\);/g;
  let patched = replace(code, tableEntry, (entry, name) => (names.includes(name) ? entry : ''));
  patched = replace(patched, exportList, (list, variable) => (unused.has(variable) ? '' : list));
  return replace(patched, wrappedModule, () => '=/* @__PURE__ */');
}

/** Replaces an optional import of a library by an empty module. @param {RegExp} filter @returns {import('esbuild').Plugin} */
export function withoutModule(filter) {
  return {
    name: 'without-module',
    setup({ onResolve, onLoad }) {
      onResolve({ filter }, ({ path }) => ({ path, namespace: 'empty' }));
      onLoad({ filter: /^/, namespace: 'empty' }, () => ({ contents: '' }));
    },
  };
}
