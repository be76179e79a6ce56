import { is, record, string } from 'valibot';
import { equalBytes, toBytes, toText } from '../../../../base/bytes';
import { jsonValueOf } from '../../../../base/schemas';
import { keepAndReport } from '../../../../host/files/damagedFiles';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { keepPreparedFiles, type NamedFiles, plainFilesIn } from '../../../../storage/files/preparedFiles';
import { operatorMarkerIn, preparedFolderName } from '../../../../storage/locations/operatorFolder';

// The learner edits the files in an operator's folder. So the beginning of a step has a copy of them, like the cluster.

/** The learner's version of a file that the lab has replaced. */
export interface KeptFile {
  readonly name: string;
  readonly keptAs: string;
}

const copyPath = (labPath: string, step: number): string => join(labPath, `step-${step}.json`);

/** Makes the prepared files of a started lab an operator's folder, or ordinary ones. @throws ClusterFileError */
export function markOperatorFolder(labPath: string, isOperator: boolean): void {
  const folder = join(labPath, preparedFolderName);
  withFileErrors(folder, 'written', () => {
    if (!isOperator) return fileSystem().removeIfExists(operatorMarkerIn(folder));
    fileSystem().makeFolder(folder, { recursive: true, mode: 0o755 });
    return replaceText(operatorMarkerIn(folder), '');
  });
}

/** @throws ClusterFileError */
export function saveOperatorFiles(labPath: string, step: number): void {
  const files = plainFilesIn(join(labPath, preparedFolderName));
  const texts = Object.fromEntries(Array.from(files, ([name, bytes]) => [name, toText(bytes, 'base64')]));
  const path = copyPath(labPath, step);
  withFileErrors(path, 'written', () => replaceText(path, JSON.stringify(texts)));
}

/** The files at the beginning of a step. Undefined without an intact copy. @throws ClusterFileError */
export function savedOperatorFiles(labPath: string, step: number): NamedFiles | undefined {
  const path = copyPath(labPath, step);
  if (!fileSystem().exists(path)) return undefined;
  const texts = jsonValueOf(withFileErrors(path, 'read', () => fileSystem().readText(path)));
  if (!is(record(string(), string()), texts)) return undefined;
  return new Map(Object.entries(texts).map(([name, text]) => [name, toBytes(text, 'base64')]));
}

/** Without an intact copy, all files stay. @throws ClusterFileError */
export function restoreOperatorFiles(labPath: string, step: number): readonly KeptFile[] {
  const files = savedOperatorFiles(labPath, step);
  if (files) return replaceOperatorFiles(labPath, files);
  if (fileSystem().exists(copyPath(labPath, step))) keepAndReport(copyPath(labPath, step));
  return [];
}

/**
 * Files that the learner has added stay, and a replaced one gets another name.
 * @param untouched versions that are not the learner's work, and need not be kept
 * @throws ClusterFileError
 */
export function replaceOperatorFiles(labPath: string, files: NamedFiles, untouched?: NamedFiles): readonly KeptFile[] {
  const folder = join(labPath, preparedFolderName);
  const present = plainFilesIn(folder);
  const has = (name: string, bytes: Uint8Array | undefined): boolean =>
    bytes !== undefined && present.has(name) && equalBytes(present.get(name)!, bytes);
  const kept: KeptFile[] = [];
  withFileErrors(folder, 'written', () => {
    // The names in `files` may come from another person's export, so only those of the folder are renamed.
    const names = fileSystem().exists(folder) ? [...fileSystem().list(folder)].sort() : [];
    for (const name of names.filter((each) => files.has(each))) {
      if (has(name, files.get(name)) || has(name, untouched?.get(name))) continue;
      let keptAs = `${name}.mine`;
      for (let count = 2; names.includes(keptAs) || files.has(keptAs); count++) keptAs = `${name}.mine-${count}`;
      fileSystem().rename(join(folder, name), join(folder, keptAs));
      kept.push({ name, keptAs });
    }
  });
  keepPreparedFiles(labPath, files);
  return kept;
}
