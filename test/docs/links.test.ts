import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { namesIn, pathsBelow } from '../projectFiles';

const projectFolder = resolve(import.meta.dirname, '../..');
const docs = pathsBelow(join(projectFolder, 'docs')).filter((name) => name.endsWith('.md'));
const pages = ['README.md', 'README.ko.md', 'CHANGELOG.md', 'SECURITY.md', ...docs.map((name) => `docs/${name}`)];
const read = (path) => readFileSync(join(projectFolder, path), 'utf8');

function anchorsOf(path) {
  const headings = Array.from(read(path).matchAll(/^#+ (.*)/gm), ([, heading]) => heading.toLowerCase());
  return headings.map((heading) => heading.replaceAll(/[^\p{L}\d -]/gu, '').replaceAll(' ', '-'));
}

function linksOf(page) {
  const links = read(page).matchAll(/\[([^\]]+)\]\((?!https?:)([^)#\s]*)(?:#([^)]+))?\)/g);
  return Array.from(links, ([, text, file, anchor]) => ({
    page,
    text,
    target: file === '' ? page : join(dirname(page), file),
    anchor,
  }));
}

test.each(pages)('the links of %s lead to a file, a heading or a function', (page) => {
  const broken = linksOf(page).filter(({ text, target, anchor }) => {
    if (!existsSync(join(projectFolder, target))) return true;
    if (target.endsWith('.ts')) return !read(target).includes(`function ${text.replaceAll('`', '')}(`);
    return anchor !== undefined && !anchorsOf(target).includes(anchor);
  });
  expect(broken).toEqual([]);
});

test('the pages of the package link only to files of the package', () => {
  const { files } = JSON.parse(read('package.json'));
  const isIn = (path, folder) => `${path}/`.startsWith(`${folder}/`);
  const isPacked = (path) =>
    files.some((entry) => isIn(path, entry) || isIn(entry, path)) && !files.some((entry) => isIn(`!${path}`, entry));
  const packedPages = pages.filter(isPacked);
  expect(packedPages).toContain('docs/guide/install.md');
  // That page links to the sources, and the manual says that it is only in the repository.
  const outside = packedPages.flatMap(linksOf).filter(({ target }) => !isPacked(target));
  expect(outside.map(({ target }) => target)).toEqual(['docs/contributing/ARCHITECTURE.md']);
});

test('every page is at most two clicks from the README', () => {
  // A link to a folder opens the list of its files.
  const next = (path) =>
    statSync(join(projectFolder, path)).isDirectory()
      ? namesIn(join(projectFolder, path)).map((name) => join(path, name))
      : linksOf(path).map(({ target }) => target);
  const reached = next('README.md').flatMap((path) => [path, ...next(path)]);
  expect(pages.filter((page) => page !== 'README.md' && !reached.includes(page))).toEqual([]);
});

test.each([
  [['docs/contributing/ARCHITECTURE.md', 'docs/contributing/CODE_INDEX.md']],
  [['docs/contributing/CONTRIBUTING.md', 'docs/contributing/RECIPES.md']],
])('the paths in %s exist', (group) => {
  const paths = Array.from(
    group
      .map(read)
      .join('')
      .matchAll(/`((?:base|sim|host|storage|kafka|features|cli|src|test|scripts)\/[\w/.-]+)`/g),
    ([, path]) => path,
  );
  expect(paths.length).toBeGreaterThan(10);
  const exists = (path) => ['', 'src'].some((top) => existsSync(join(projectFolder, top, path)));
  expect(paths.filter((path) => !exists(path) && !exists(`${path}.ts`))).toEqual([]);
});
