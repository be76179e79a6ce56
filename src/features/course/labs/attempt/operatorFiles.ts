import { is, record, string } from 'valibot';
import { toBytes, toText } from '../../../../base/bytes';
import { jsonValueOf } from '../../../../base/schemas';
import { keepAndReport } from '../../../../host/files/damagedFiles';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { keepPreparedFiles, plainFilesIn } from '../../../../storage/files/preparedFiles';
import { operatorMarkerIn, preparedFolderName } from '../../../../storage/locations/operatorFolder';

// The learner edits the files in an operator's folder. So the beginning of a step has a copy of them, like the cluster.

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

/** Files that the learner has added stay. Without an intact copy, all files stay. @throws ClusterFileError */
export function restoreOperatorFiles(labPath: string, step: number): void {
  const path = copyPath(labPath, step);
  if (!fileSystem().exists(path)) return;
  const texts = jsonValueOf(withFileErrors(path, 'read', () => fileSystem().readText(path)));
  if (is(record(string(), string()), texts))
    keepPreparedFiles(labPath, new Map(Object.entries(texts).map(([name, text]) => [name, toBytes(text, 'base64')])));
  else keepAndReport(path);
}
