import { unlessFailed } from '../../../base/unlessFailed';
import { withFileErrors } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { absolutePath, pathToOpen } from '../../../host/process/commandState';
import { CliRefusal } from '../../common/command/context';

export const isMarkdown = (path: string): boolean => /\.(?:md|markdown)$/i.test(path);

export const goldenFileOf = (script: string): string => `${script.replace(/\.sh$/, '')}.golden`;

/** The named files, and the scripts of the named folders. @throws CliRefusal if a path gives none */
export function testFilesOf(paths: readonly string[]): readonly string[] {
  const files = paths.flatMap(filesAt);
  return [...new Map(files.map((path) => [absolutePath(path), path])).values()];
}

function filesAt(path: string): readonly string[] {
  const files = fileSystem();
  const statusOf = (each: string) => unlessFailed(() => files.status(pathToOpen(each)));
  const status = statusOf(path);
  if (!status) throw new CliRefusal(['There is no file or folder {0}', path]);
  if (path.endsWith('.golden')) throw new CliRefusal(['{0} is the output of a test. Name its script instead', path]);
  if (!status.isDirectory()) return [path];
  // macOS and editors leave files such as ._crash.sh.
  const scripts = withFileErrors(path, 'read', () => files.list(pathToOpen(path)))
    .filter((name) => /^[^.].*\.sh$/s.test(name))
    .toSorted()
    .map((name) => join(path, name))
    .filter((each) => !statusOf(each)?.isDirectory());
  if (scripts.length === 0)
    throw new CliRefusal(['{0} has no file that ends in .sh. Its subfolders are not searched', path]);
  return scripts;
}
