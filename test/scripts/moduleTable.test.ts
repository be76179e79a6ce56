import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { afterAll, describe, expect, test } from 'vitest';
import { moduleTable } from '../../scripts/build/moduleTable.mjs';
import { stringsIn } from '../../scripts/build/usedSentences.mjs';
import { withSources } from '../../src/host/loader/debugging';

const root = mkdtempSync(join(tmpdir(), 'kafka-lab-forms-'));
afterAll(() => rmSync(root, { recursive: true }));

type Files = Record<string, string>;

const commonFiles: Files = {
  'loader.ts': 'export const loader = 0;',
  'main.ts': "import { result } from './use'; export const main = () => result;",
  'a.ts': 'export const one = 1; export const two = 2; export type Count = number;',
};

/** Builds a program in which use.ts has this code, and returns its export `result`, or that error's stack. */
async function resultOf(code: string, others: Files = {}): Promise<unknown> {
  const folder = mkdtempSync(join(root, 'program-'));
  for (const [name, text] of Object.entries({ ...commonFiles, 'use.ts': code, ...others })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const built = await moduleTable(join(folder, 'loader.ts'), join(folder, 'main.ts'));
  const table = built.table.split('\n// next module\n');
  const modules = new Map();
  const load = (id: number | string) => {
    if (typeof id === 'string') return createRequire(import.meta.url)(id);
    if (!modules.has(id)) {
      const module = { exports: {} };
      runInThisContext(table[id], `kafka-lab-module-${id}`)(module, load);
      modules.set(id, module.exports);
    }
    return modules.get(id);
  };
  const result = load(1).main();
  return result instanceof Error ? withSources(result.stack, table, built.sources) : result;
}

const b = (text: string): Files => ({ 'b.ts': text });
const returnsThis = b('export function self(this: unknown) { return typeof this; }');
const failsToLoad = b("export const value = 0; throw new Error('loaded');");

test('a stack trace names the function, the file and the line', async () => {
  const use = `import { one, two } from './a';
    import { Log } from './b';
    type Removed = number;
    export const text = \`a line break
      in the built code\`;
    const appendAll = (log: Log) =>
      [one, two, one, two]
        .filter((each) => each > one)
        .map((each) =>
          log.append(each));
    export const [result] = appendAll(new Log());`;
  const log = b(`export class Log {
      append(offset: number) {
        return refusal(offset);
      }
    }
    // 한글
    function refusal(offset: number) {
      return new Error('at ' + offset);
    }`);
  const lines = String(await resultOf(use, log))
    .replaceAll(/(?<=\(|at )[^(\n]*\//g, '')
    .split('\n    at ');
  expect(lines.slice(0, 7)).toEqual([
    'Error: at 2',
    'refusal (b.ts:8)',
    'Log.append (b.ts:3)',
    'appendAll (use.ts:10)',
    'Array.map (<anonymous>)',
    'appendAll (use.ts:9)',
    'use.ts:11',
  ]);
});

describe('the build compiles', () => {
  test.each<[string, string, unknown, Files?]>([
    ['named imports', "import { two, one, type Count } from './a'; export const result: Count[] = [one, two];", [1, 2]],
    ['renamed imports', "import { one as two, two as one } from './a'; export const result = [one, two];", [2, 1]],
    ['a renamed export', 'const value = 3; export { value as result };', 3],
    ['a re-export', "export { result } from './b';", 2, b("export { two as result, one } from './a';")],
    ['an import that is exported', "import { one } from './a'; export { one as result };", 1],
    ['a re-export from Node', "export { sep as result } from 'node:path/posix';", '/'],
    ['a default export', "import f from './b'; export const result = f();", 4, b('export default () => 4;')],
    ['a default re-export', "export { default as result } from './b';", 4, b('export default 4;')],
    ['a default import from Node', "import path from 'node:path/posix'; export const result = path.sep;", '/'],
    ['a default import of an ES library', "import chalk from 'chalk'; export const result = typeof chalk;", 'function'],
    ['a name with $', "import { $a$ } from './b'; export const result = $a$;", 5, b('export const a = 0, $a$ = 5;')],
    ['a name in quotes', "export { 'a-b' as result } from './b';", 5, b("const a = 5; export { a as 'a-b' };")],
    ['a file name with signs', "export { one as result } from './1 $-.b';", 6, { '1 $-.b.ts': 'export const one = 6' }],
    ['a destructured export', 'export const { a: [result] } = { a: [7] };', 7],
    ['an enum', "import { E } from './b'; export const result = E.B;", 1, b('export enum E { A, B }')],
    ['a let that does not change', 'export let result = 8;', 8],
    [
      'a shorthand property',
      "import { one } from './a'; export const result = { one, a: { one: 2 }.one };",
      { one: 1, a: 2 },
    ],
    ['a default value', "import { one } from './a'; export const { result = one } = {} as any;", 1],
    [
      'a hidden import',
      "import { one } from './a'; export const result = [one, ((one) => ({ one }))(9)];",
      [1, { one: 9 }],
    ],
    [
      'a parameter named require',
      "import { one } from './a'; export const result = ((require) => one + require)(1);",
      2,
    ],
    ['a parameter named module', 'export const result = ((module) => module)(9);', 9],
    [
      'new and extends',
      "import { A } from './b'; export const result = [new A().x, new (class extends A {})().x];",
      [1, 1],
      b('export class A { x = 1; }'),
    ],
    [
      'calls without a this',
      "import { self } from './b'; export const result = [self(), self?.(), self``].join();",
      'undefined,undefined,undefined',
      returnsThis,
    ],
    [
      'a call with a this',
      "import { self } from './b'; export const result = ({ self }).self();",
      'object',
      returnsThis,
    ],
    [
      'text that looks like code',
      `import { one } from './a';\n/*! require("./no") */
      export const result = [one, \`import_a.one require("./a")\`];`,
      [1, 'import_a.one require("./a")'],
    ],
    ['a method named require', "export const result = { require: (x: string) => x }.require('./no');", './no'],
    ['require()', "export const result = require('./a').two;", 2],
    ['import()', "import { one } from './a'; export const result = import('./a').then(({ two }) => one + two);", 3],
    ['import() of a default', "export const result = import('./b').then((b) => b.default);", 4, b('export default 4;')],
    ['import() of a re-export', "export const result = import('./b');", { one: 1 }, b("export { one } from './a';")],
    ['import() of types', "export const result = import('./b');", {}, b('export type A = 1;')],
    ['import() from Node', "export const result = import('node:path/posix').then((path) => path.default.sep);", '/'],
    [
      'a cycle through import()',
      "export const one = 1, result = import('./b').then((b) => b.two);",
      2,
      b("import { one } from './use'; export const two = one + 1;"),
    ],
    [
      'an import that runs late',
      "import { value } from './b'; export const result = 1, f = () => value;",
      1,
      failsToLoad,
    ],
  ])('%s', async (_, code, result, others) => {
    expect(await resultOf(code, others)).toEqual(result);
  });
});

describe('the build stops, and names the file, for', () => {
  const changed = 'changes its export result';
  const noFile = 'Name a .ts file';
  test.each<[string, string, Files?]>([
    ["export * from './a';", 'Export each value by its name'],
    ["export * as result from './a';", 'uses "* as"'],
    ["import * as a from './a'; export const result = a.one;", 'uses "* as"'],
    ["import './a'; export const result = 1;", 'for a side effect'],
    ['export let result = 1; export const f = () => { result = 2; };', changed],
    ['export let result = 1; export const f = () => result++;', changed],
    ['export let result = 1; export const f = (x: any) => ({ a: [result = 1] } = x);', changed],
    ['let result = 1; export { result }; export function f() { for (result of [2]); }', changed],
    ["export { default as result } from './b.json';", noFile, { 'b.json': '1' }],
    ["export { result } from './b';", noFile, { 'b/index.ts': 'export const result = 1;' }],
    ["export { result } from './b';", noFile, { 'b.tsx': 'export const result = 1;' }],
    ["export { one as result } from './a.js';", noFile],
    ["export { Count as result } from './a';", 'does not export it'],
    ["export { result } from './b';", 'imports itself', b("import { x } from './use'; export const result = () => x;")],
    ['export const result = (name: string) => import(name);', 'computes the name of a module'],
    ['export const result = (name: string) => require(name);', 'computes the name of a module'],
    ["export const result = require.resolve('./a');", 'uses require as a value'],
    ['export const result = import.meta.url;', 'uses import.meta'],
    ['export const result = await Promise.resolve(1);', 'Top-level await'],
    ['const module = {}; export const result = module;', 'has a variable named module'],
    ['export const result = (__import0: 1) => __import0;', 'has a variable named __import0'],
    ['module.exports = { result: 1 };', 'uses module.exports'],
    ["export const result = eval('1');", 'uses eval'],
    ['export const result = /가/;', 'is not ASCII'],
    ["export const result = '\\n// next module\\n';", 'separates the modules'],
  ])('%s', async (code, problem, others) => {
    const message = await resultOf(code, others).then(String, (error) => error.message);
    expect(message).toContain('use.ts');
    expect(message).toContain(problem);
  });
});

test('the search for the sentences of a page resolves escapes, and ignores comments', async () => {
  const path = join(root, 'page.tsx');
  writeFileSync(path, `// 'No'\nexport const a = [t('It\\'s "a\\\\b"\\u2026'), \`x\\ny\`, { 'A key': 1 }];`);
  expect(await stringsIn(path)).toEqual(['It\'s "a\\b"…', 'x\ny', 'A key']);
});
