import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { pathsBelow } from '../projectFiles';
import { excludedFiles, excludedMutators, targets } from './config';

const projectFolder = resolve(import.meta.dirname, '../..');

/** Lines and columns begin at 0. */
type Location = Readonly<Record<'start' | 'end', { readonly line: number; readonly column: number }>>;

/** A small change of a file in src, as Stryker describes it. */
export interface Mutant {
  readonly id: string;
  readonly fileName: string;
  readonly location: Location;
  readonly replacement: string;
  readonly status?: 'Ignored';
}

/** The sources as the run found them. They may be edited while it goes on. */
const sources = new Map<string, string>();

function readSource(name: string): string {
  if (!sources.has(name)) sources.set(name, readFileSync(join(projectFolder, 'src', name), 'utf8'));
  return sources.get(name)!;
}

const keyOf = ({ fileName, location, replacement }: Mutant) => JSON.stringify([fileName, location, replacement]);

/** The subject in `targets` that a file of src belongs to. */
export const subjectOf = (fileName: string): string | undefined =>
  Object.keys(targets).find((subject) => targets[subject]!.some((target) => fileName.startsWith(target)));

/** The place of a mutant, and the code before and after the change. */
export function describeMutant({ fileName, location: { start, end }, replacement }: Mutant): string {
  const line = readSource(fileName).split('\n')[start.line]!;
  const original = start.line === end.line ? line.slice(start.column, end.column) : `${line.slice(start.column)} ...`;
  return `src/${fileName}:${start.line + 1}  ${original}  ->  ${replacement.replaceAll(/\s+/g, ' ').slice(0, 100)}`;
}

/** All mutants of the target files that `isWanted` selects, in a random order that depends on the seed. */
export async function shuffledMutants(
  seed: string,
  isWanted: (fileName: string) => boolean,
): Promise<readonly Mutant[]> {
  const names = pathsBelow(join(projectFolder, 'src')).filter(
    (name) => name.endsWith('.ts') && subjectOf(name) && !excludedFiles.includes(name) && isWanted(name),
  );
  const { mutants } = await instrument(names, functionBodiesIn);
  const rankOf = (mutant: Mutant) => createHash('sha256').update(seed).update(keyOf(mutant)).digest().readUInt32BE();
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map((mutant) => ({ mutant, rank: rankOf(mutant) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ mutant }) => mutant);
}

/** Copies the project into `folder`/project, with a switch for each mutant. Returns them with the switches' ids. */
export async function writeMutatedCopy(folder: string, sample: readonly Mutant[]): Promise<readonly Mutant[]> {
  const copy = join(folder, 'project');
  copyProject(copy);
  const mutantSwitch = readFileSync(join(import.meta.dirname, 'switch.ts'), 'utf8');
  writeFileSync(join(copy, 'src/base/switch.ts'), mutantSwitch.replaceAll('FOLDER', folder));
  const { files, mutants } = await instrument([...new Set(sample.map(({ fileName }) => fileName))], (name) =>
    sample.filter(({ fileName }) => fileName === name).map(({ location }) => location),
  );
  for (const { name, content } of files) {
    const header = `import { stryCov_9fa48, stryMutAct_9fa48 } from '${relative(dirname(name), 'base/switch')}';\n`;
    writeFileSync(join(copy, 'src', name), header + content);
  }
  // Stryker has also made the mutants that lie inside those of the sample.
  const keys = new Set(sample.map(keyOf));
  return mutants.filter((mutant) => keys.delete(keyOf(mutant)));
}

/** Code outside of functions runs only once in a process, so its mutants could not be switched. */
function functionBodiesIn(name: string): readonly Location[] {
  const { parse } = createRequire(installedInstrumenter())('@babel/parser');
  const { traverseFast, isFunction } = createRequire(installedInstrumenter())('@babel/types');
  const bodies: Location[] = [];
  traverseFast(parse(readSource(name), { sourceType: 'module', plugins: ['typescript'], startLine: 0 }), (node) => {
    if (isFunction(node)) bodies.push(node.body.loc);
  });
  return bodies;
}

function copyProject(copy: string): void {
  const listing = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const path of execFileSync('git', listing, { cwd: projectFolder, encoding: 'utf8' }).split('\0')) {
    if (path && existsSync(join(projectFolder, path))) cpSync(join(projectFolder, path), join(copy, path));
  }
  // The hidden folders of node_modules hold compiled sources, so the copy needs its own.
  mkdirSync(join(copy, 'node_modules'));
  for (const name of readdirSync(join(projectFolder, 'node_modules'))) {
    if (name.startsWith('.') && name !== '.bin') continue;
    symlinkSync(join(projectFolder, 'node_modules', name), join(copy, 'node_modules', name));
  }
}

async function instrument(
  names: readonly string[],
  rangesOf: (name: string) => readonly Location[],
): Promise<{ files: readonly { name: string; content: string }[]; mutants: readonly Mutant[] }> {
  const { Instrumenter } = await import(pathToFileURL(installedInstrumenter()).href);
  const silentLogger = { debug() {}, info() {}, warn: console.warn, isDebugEnabled: () => false };
  const files = names.map((name) => ({ name, content: readSource(name), mutate: rangesOf(name) }));
  const options = { plugins: null, excludedMutations: excludedMutators, ignorers: [], noHeader: true };
  return new Instrumenter(silentLogger).instrument(files, options);
}

/**
 * Installs Stryker's instrumenter unless the cache has it, and returns the path of its main file. Only this tool needs
 * it, so it has a lockfile of its own. Version 10 needs Node 22.
 */
function installedInstrumenter(): string {
  const pinned = join(import.meta.dirname, 'instrumenter');
  const lockHash = createHash('sha256')
    .update(readFileSync(join(pinned, 'package-lock.json')))
    .digest('hex');
  const folder = join(projectFolder, 'node_modules/.cache', `instrumenter-${lockHash.slice(0, 12)}`);
  if (!existsSync(join(folder, 'node_modules/.package-lock.json'))) {
    cpSync(pinned, folder, { recursive: true });
    execFileSync('npm', ['ci', '--silent', '--ignore-scripts', '--prefix', folder]);
  }
  return createRequire(join(folder, 'package.json')).resolve('@stryker-mutator/instrumenter');
}
