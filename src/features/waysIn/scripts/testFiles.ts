import { unlessFailed } from '../../../base/unlessFailed';
import { withFileErrors } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { absolutePath, pathToOpen } from '../../../host/process/commandState';
import { CliRefusal } from '../../common/command/context';

export const isMarkdown = (path: string): boolean => /\.(?:md|markdown)$/i.test(path);

const statusOf = (path: string) => unlessFailed(() => fileSystem().status(pathToOpen(path)));

export const isFolder = (path: string): boolean => statusOf(path)?.isDirectory() === true;

/** macOS and editors leave files such as ._crash.sh. */
const isScriptName = (name: string): boolean => /^[^.].*\.sh$/s.test(name);

/** The named files, and the scripts of the named folders. @throws CliRefusal if a path gives none */
export function testFilesOf(paths: readonly string[]): readonly string[] {
  const files = paths.flatMap(filesAt);
  return [...new Map(files.map((path) => [absolutePath(path), path])).values()];
}

function filesAt(path: string): readonly string[] {
  if (!statusOf(path)) throw new CliRefusal(['There is no file or folder {0}', path]);
  if (path.endsWith('.golden')) throw new CliRefusal(['{0} is the output of a test. Name its script instead', path]);
  if (!isFolder(path)) return [path];
  const scripts = withFileErrors(path, 'read', () => fileSystem().list(pathToOpen(path)))
    .filter(isScriptName)
    .toSorted()
    .map((name) => join(path, name))
    .filter((each) => !isFolder(each));
  if (scripts.length === 0)
    throw new CliRefusal(['{0} has no file that ends in .sh. Its subfolders are not searched', path]);
  return scripts;
}

/** The search for scripts ends after this many entries, so that it stays quick in a big project. */
const maxSearchedEntries = 20_000;

/** The scripts in the named folders and below them. Hidden folders, node_modules and links to folders are skipped. */
export function scriptsBelow(paths: readonly string[]): readonly string[] {
  const scripts = new Map<string, string>();
  const folders = paths.filter(isFolder);
  let entryCount = 0;
  for (const folder of folders) {
    const names = unlessFailed(() => fileSystem().list(pathToOpen(folder))) ?? [];
    for (const name of names.toSorted()) {
      if (++entryCount > maxSearchedEntries) return [...scripts.values()];
      if (name.startsWith('.') || name === 'node_modules') continue;
      const path = join(folder, name);
      if (unlessFailed(() => fileSystem().entryIfExists(pathToOpen(path)))?.isDirectory()) folders.push(path);
      else if (isScriptName(name) && !isFolder(path)) scripts.set(absolutePath(path), path);
    }
  }
  return [...scripts.values()];
}
