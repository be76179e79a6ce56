import { dirname, relative, resolve } from 'node:path';
import { parse } from 'acorn';
import { simple as walk } from 'acorn-walk';
import { namedFunctions } from './sourcePlaces.mjs';

/**
 * A place in the code that needs another module. The `target` is the path of a source file, or the name of a library.
 * @typedef {{ kind: 'name', target: string, name: string }} ImportedName
 * @typedef {{ kind: 'require' | 'import', target: string }} Call
 * @typedef {(ImportedName | Call) & { start: number, end: number, shorthandKey?: string }} Use
 *
 * @typedef {object} ModuleSyntax
 * @property {string} code the module without its `import` and `export` statements
 * @property {readonly Use[]} uses in the order of the code
 * @property {readonly { name: string, value: string | ImportedName }[]} exports each a variable or a re-export
 * @property {readonly import('./sourcePlaces.mjs').NamedFunction[]} functions
 */

/** The code that lazyImports.mjs writes needs these names. */
const reservedName = /^(?:require|Promise|__dirname|__filename|__import\d+)$/;

/** An error in the source, which stops the build. @param {string} path @param {string} problem */
export const sourceError = (path, problem) => new Error(`${relative('.', path)} ${problem}`);

/**
 * Finds the exports of a module and its uses of other modules. Throws if the module table cannot represent them.
 *
 * It relies on two properties of esbuild's output: one list at the end has all exports, and no inner variable has the
 * name of a top-level one.
 * @param {string} path
 * @param {ReadonlyMap<string, string>} sources esbuild's ES module for each source file, by the file's path
 * @returns {ModuleSyntax}
 */
export function readModule(path, sources) {
  /** @param {string} problem @returns {never} */
  const refuse = (problem) => {
    throw sourceError(path, problem);
  };
  /** @param {string} name */
  const refuseVariable = (name) => refuse(`has a variable named ${name}. The build needs this name.`);
  const source = sources.get(path) ?? '';
  const program = parse(source, { ecmaVersion: 'latest', sourceType: 'module' });

  /** @param {import('acorn').AnyNode | undefined} node */
  const targetOf = (node) => {
    if (node?.type !== 'Literal' || typeof node.value !== 'string')
      return refuse('computes the name of a module. Write the name as a string.');
    if (!node.value.startsWith('.')) return node.value;
    const target = resolve(dirname(path), `${node.value}.ts`);
    return sources.has(target) ? target : refuse(`imports '${node.value}'. Name a .ts file, without its ending.`);
  };

  /** By local name. @type {Map<string, ImportedName>} */
  const imported = new Map();
  /** @type {{ name: string, local: string }[]} */
  const exported = [];
  let code = source;
  for (const node of program.body) {
    if (node.type === 'ImportDeclaration') {
      const from = node.source.value;
      if (node.specifiers.length === 0) refuse(`imports '${from}' for a side effect. Import a function, and call it.`);
      for (const each of node.specifiers) {
        if (each.type === 'ImportNamespaceSpecifier') return refuse(`uses "* as" for '${from}'. List the names.`);
        const name = each.type === 'ImportSpecifier' ? nameOf(each.imported) : 'default';
        imported.set(each.local.name, { kind: 'name', target: targetOf(node.source), name });
      }
    } else if (node.type === 'ExportNamedDeclaration' && !node.declaration && !node.source) {
      exported.push(...node.specifiers.map((each) => ({ name: nameOf(each.exported), local: nameOf(each.local) })));
    } else if (node.type === 'ExportDefaultDeclaration') {
      // esbuild writes this statement only for a CommonJS file.
      refuse('uses module.exports. Use export.');
    } else if (node.type.startsWith('Export')) {
      refuse(`contains "${source.slice(node.start, node.end).split('\n')[0]}". Export each value by its name.`);
    } else continue;
    // Spaces keep the positions of the other nodes.
    code = code.slice(0, node.start) + ' '.repeat(node.end - node.start) + code.slice(node.end);
  }

  /** @type {Use[]} */
  const uses = [];
  /** The positions of `require` outside of a call. @type {Set<number>} */
  const looseRequires = new Set();
  /** Other modules get a copy of an export, so they would miss a change. @param {import('acorn').AnyNode} assigned */
  const refuseChangedExport = (assigned) => {
    for (const name of variablesIn(assigned))
      if (exported.some(({ local }) => local === name)) refuse(`changes its export ${name}. Export a function for it.`);
  };

  // The walk visits a node after its children.
  walk(program, {
    Identifier({ name, start, end }) {
      const origin = imported.get(name);
      if (origin) uses.push({ ...origin, start, end });
      else if (name === 'require') looseRequires.add(start);
      else if (name === 'eval') refuse('uses eval, in which the build cannot find imported names.');
    },
    Property({ shorthand, key }) {
      const use = uses.at(-1);
      if (shorthand && key.type === 'Identifier' && use?.start === key.start) use.shorthandKey = key.name;
    },
    CallExpression({ callee, arguments: [argument], start, end }) {
      if (callee.type === 'Identifier' && looseRequires.delete(callee.start))
        uses.push({ start, end, kind: 'require', target: targetOf(argument) });
    },
    ImportExpression({ source: argument, options, start, end }) {
      if (options) refuse('gives options to import(). Leave them out.');
      uses.push({ start, end, kind: 'import', target: targetOf(argument) });
    },
    MetaProperty({ meta }) {
      if (meta.name === 'import') refuse('uses import.meta. Use __dirname, which is the folder dist.');
    },
    Pattern(node) {
      if (node.type === 'Identifier' && reservedName.test(node.name)) refuseVariable(node.name);
    },
    AssignmentExpression: ({ left }) => refuseChangedExport(left),
    UpdateExpression: ({ argument }) => refuseChangedExport(argument),
    ForInStatement: ({ left }) => refuseChangedExport(left),
    ForOfStatement: ({ left }) => refuseChangedExport(left),
  });
  if (program.body.flatMap(variablesIn).includes('module')) refuseVariable('module');
  if (looseRequires.size > 0) refuse('uses require as a value. Call it with a string, or use createRequire.');

  const exports = exported.map(({ name, local }) => ({ name, value: imported.get(local) ?? local }));
  return { code, uses: uses.sort((a, b) => a.start - b.start), exports, functions: namedFunctions(program) };
}

/** @param {import('acorn').Identifier | import('acorn').Literal} node */
const nameOf = (node) => (node.type === 'Identifier' ? node.name : String(node.value));

/**
 * The variables that a declaration creates, or that an assignment to a pattern changes.
 * @param {import('acorn').AnyNode | null} node @returns {string[]}
 */
function variablesIn(node) {
  switch (node?.type) {
    case 'Identifier':
      return [node.name];
    case 'VariableDeclaration':
      return node.declarations.flatMap(variablesIn);
    case 'VariableDeclarator':
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return variablesIn(node.id);
    case 'ArrayPattern':
      return node.elements.flatMap(variablesIn);
    case 'ObjectPattern':
      return node.properties.flatMap(variablesIn);
    case 'Property':
      return variablesIn(node.value);
    case 'AssignmentPattern':
      return variablesIn(node.left);
    case 'RestElement':
      return variablesIn(node.argument);
    default:
      return [];
  }
}
