import { toBytes, toText } from '../../base/bytes';
import { succeeds, unlessFailed } from '../../base/unlessFailed';
import { ClusterFileError } from '../../host/files/fileErrors';
import { whyUntrusted } from '../../host/files/ownership';
import { replaceText } from '../../host/files/wholeText';
import { currentHost, fileSystem } from '../../host/host';
import { basename, dirname, join } from '../../host/paths';
import { absolutePath } from '../../host/process/commandState';
import { userFolder } from '../locations/userFolder';
import { makeFolder } from './createCluster';

// A backup keeps the name of its file, in a private folder NUMBER-KEY-RANDOM. The number grows with each backup, and
// the key identifies the file's path.
const folderName = /^(\d+)-([0-9a-f]{8})-\w{6}$/;

const maxBackupsOfFile = 10;
const maxBackups = 200;
const maxRememberedOutputs = 500;

/**
 * @param copyTo writes the file's content to a new path
 * @returns the path of the backup
 * @throws ClusterFileError
 */
export function makeBackup(path: string, copyTo: (backup: string) => void): string {
  const { tempFolder, id = 0 } = currentHost().user;
  const usualFolder = join(userFolder(), 'backups');
  // A container often has no writable home folder.
  for (const folder of [usualFolder, join(tempFolder, `kafka-lab-backups-${id}`)]) {
    const backup = unlessFailed(() => newBackupPath(folder, path));
    if (backup === undefined) continue;
    if (succeeds(() => copyTo(backup))) return backup;
    removeBackup(backup);
  }
  throw new ClusterFileError([
    '{0} was not replaced, because its backup cannot be written. Check the free space and the permissions of {1}',
    path,
    usualFolder,
  ]);
}

function newBackupPath(folder: string, path: string): string | undefined {
  makeFolder(folder);
  if (whyUntrusted(folder) !== undefined) return undefined;
  const number = (backupsIn(folder)[0]?.number ?? 0) + 1;
  return join(fileSystem().makeUniqueFolder(join(folder, `${number}-${keyOfPath(path)}-`)), basename(path));
}

export function removeBackup(backup: string): void {
  unlessFailed(() => fileSystem().removeTree(dirname(backup)));
}

export function removeOldBackups(newest: string): void {
  const folder = dirname(dirname(newest));
  const keptKeys: string[] = [];
  unlessFailed(() => {
    for (const { name, key } of backupsIn(folder)) {
      const keptOfFile = keptKeys.filter((each) => each === key).length;
      if (keptKeys.length < maxBackups && keptOfFile < maxBackupsOfFile) keptKeys.push(key);
      else fileSystem().removeTree(join(folder, name));
    }
  });
}

/** Newest first. */
function backupsIn(folder: string): readonly { name: string; number: number; key: string }[] {
  return fileSystem()
    .list(folder)
    .flatMap((name) => {
      const [, number, key] = folderName.exec(name) ?? [];
      return key === undefined ? [] : [{ name, number: Number(number), key }];
    })
    .sort((one, other) => other.number - one.number);
}

export function keyOfPath(path: string): string {
  const hash = currentHost().algorithms.hash('sha256');
  hash.update(toBytes(absolutePath(path)));
  return toText(hash.digest(), 'hex').slice(0, 8);
}

const outputsFile = (): string => join(userFolder(), 'outputs');
const ownOutputs = (): readonly string[] => unlessFailed(() => fileSystem().readText(outputsFile()).split('\n')) ?? [];

/** Whether kafka-lab itself has written the content with this digest. */
export function isOwnOutput(digest: string): boolean {
  return ownOutputs().includes(digest);
}

/** A failure does not matter: a forgotten output only gets a backup that it does not need. */
export function rememberOwnOutput(digest: string): void {
  unlessFailed(() => {
    makeFolder(userFolder());
    replaceText(outputsFile(), [...new Set([digest, ...ownOutputs()])].slice(0, maxRememberedOutputs).join('\n'));
  });
}
