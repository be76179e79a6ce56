import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { licensesOf } from '../../scripts/build/licenses.mjs';
import { needBuild } from '../builtPackage.mjs';
import { namesIn } from '../projectFiles';

needBuild();
const dist = join(import.meta.dirname, '../../dist');

/** Installs a package into an empty project, and returns the path of its code. */
function library(manifest, files = {}) {
  const folder = join(mkdtempSync(join(tmpdir(), 'licenses-')), 'node_modules', manifest.name);
  mkdirSync(folder, { recursive: true });
  const json = JSON.stringify({ version: '1.0.0', license: 'MIT', ...manifest });
  for (const [name, text] of Object.entries({ 'package.json': json, 'index.js': '', ...files }))
    writeFileSync(join(folder, name), text);
  return join(folder, 'index.js');
}

test('the package has the terms of pre-bundled and compiled code, and of libraries without a licence file', () => {
  const sections = readFileSync(join(dist, 'LICENSES.txt'), 'utf8').split(/^===== /m);
  const textOf = (name) => sections.find((section) => section.startsWith(`${name} `));
  for (const name of ['file-type', 'strtok3', 'token-types', '@tokenizer/inflate', 'node-addon-api', 'lz4_flex'])
    expect(textOf(name), name).toMatch(/Copyright.*Permission is hereby granted/s);
  expect(textOf('ieee754')).toMatch(/in just-bash.*Redistribution and use/s);
  expect(textOf('lz4js')).toMatch(/John Chadwick\n\nPermission to use/);
  expect(textOf('Oniguruma')).toMatch(/in jq-wasm.*Kosako.*Redistribution and use/s);
  expect(textOf('decNumber')).toMatch(/International Business Machines.*Permission is hereby granted/s);
  expect(textOf('SQLite')).toContain('public domain');
});

test('the list has each library that a bundle in dist names as its source', () => {
  const licenses = readFileSync(join(dist, 'LICENSES.txt'), 'utf8');
  const bundles = namesIn(dist).filter((name) => name.endsWith('.cjs'));
  const code = bundles.map((name) => readFileSync(join(dist, name), 'utf8')).join('\n');
  const names = new Set(Array.from(code.matchAll(/^\/\/ .*node_modules\/((?:@[^/]+\/)?[^/]+)/gm), ([, name]) => name));
  expect(names).toContain('ajv');
  expect([...names].filter((name) => !licenses.includes(`===== ${name} `))).toEqual([]);
});

test('a library gives its licence and its notice', () => {
  const path = library({ name: '@a/b' }, { 'LICENSE.md': 'Terms\r\nof use\n', NOTICE: 'Credit' });
  expect(licensesOf([path, path, 'src/entry/main.ts'])).toEqual([
    '===== @a/b 1.0.0 (MIT) =====\n\nTerms\nof use\n\nCredit',
  ]);
});

test.each([
  ['no licence file', { name: 'a' }, {}, /a 1.0.0 has no licence text/],
  ['an empty licence file', { name: 'a' }, { LICENSE: '\n', NOTICE: 'Credit' }, /has no licence text/],
  ['a licence whose text is unknown', { name: 'lz4js', license: 'MPL-2.0' }, {}, /licence MPL-2.0 is missing/],
  [
    'a new version of a bundle',
    { name: 'just-bash', version: '99.0.0' },
    { LICENSE: 'T' },
    /just-bash 99.0.0 contains/,
  ],
  ['unknown WebAssembly', { name: 'a' }, { LICENSE: 'T', 'index.js': '\0asm' }, /compiled or bundled code/],
  ['WebAssembly in Base64', { name: 'a' }, { LICENSE: 'T', 'index.js': 'f("AGFzbQEAAAAB")' }, /compiled or bundled/],
  ['an unknown bundle', { name: 'a' }, { LICENSE: 'T', 'index.js': '// node_modules/b/b.js' }, /compiled or bundled/],
])('a library with %s stops the build', (_fault, manifest, files, message) => {
  expect(() => licensesOf([library(manifest, files)])).toThrow(message);
});
