import { equalBytes, toText } from '../../base/bytes';
import { unlessFailed } from '../../base/unlessFailed';
import { withFileErrors } from '../../host/files/fileErrors';
import { reportFileRead } from '../../host/files/wholeText';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import { activeLab, clusterHome, labFolder } from '../locations/clusterPaths';
import { preparedFolderName } from '../locations/operatorFolder';

// The files that a lab's set-up writes stay in the lab's folder, and Kafka's tools find them there. In the learner's
// working directory, a file such as package.json could make another program run the author's code.

/** The contents of files by their names. */
export type NamedFiles = ReadonlyMap<string, Uint8Array>;

const maxFiles = 100;
const maxFileBytes = 1_000_000;

/** Whether a name is that of a plain file on every system. */
const isPlainName = (name: string): boolean => /^[\p{L}\p{N}_][\p{L}\p{N}_. -]{0,99}$/u.test(name);

function readSmallFile(path: string): Uint8Array | undefined {
  return unlessFailed(() => {
    const entry = fileSystem().entryIfExists(path);
    return entry?.isFile() && entry.size <= maxFileBytes ? fileSystem().read(path) : undefined;
  });
}

/** The small plain files directly in a folder. */
export function plainFilesIn(folder: string): NamedFiles {
  const files = new Map<string, Uint8Array>();
  const names = unlessFailed(() => fileSystem().list(folder)) ?? [];
  for (const name of names.filter(isPlainName).sort().slice(0, maxFiles)) {
    const bytes = readSmallFile(join(folder, name));
    if (bytes) files.set(name, bytes);
  }
  return files;
}

/** Stores the files that differ from `earlier` in the folder of a started lab. @throws ClusterFileError */
export function keepPreparedFiles(labPath: string, files: NamedFiles, earlier: NamedFiles = new Map()): void {
  const folder = join(labPath, preparedFolderName);
  withFileErrors(folder, 'written', () => {
    for (const [name, bytes] of files) {
      const earlierBytes = earlier.get(name);
      if (!isPlainName(name) || (earlierBytes && equalBytes(earlierBytes, bytes))) continue;
      fileSystem().makeFolder(folder, { recursive: true, mode: 0o755 });
      fileSystem().write(join(folder, name), bytes, { mode: 0o644 });
    }
  });
}

/** The text of the active lab's file that a typed path such as plan.json or ./plan.json names, if it has one. */
export function readPreparedText(typed: string, encoding?: 'utf8' | 'latin1'): string | undefined {
  const name = typed.replace(/^\.[\\/]/, '');
  const home = clusterHome();
  const id = activeLab(home);
  if (id === undefined || !isPlainName(name)) return undefined;
  const bytes = readSmallFile(join(labFolder(home, id), preparedFolderName, name));
  if (!bytes) return undefined;
  reportFileRead(typed, bytes);
  return toText(bytes, encoding);
}
