import type { Message } from '../../base/text/phrase';
import { shellQuote } from '../../base/text/shell';
import { unlessFailed } from '../../base/unlessFailed';
import { currentHost, fileSystem } from '../host';
import type { FileStatus } from '../interfaces/files';
import { dirname } from '../paths';
import { currentCommand } from '../process/commandState';
import { ClusterFileError } from './fileErrors';

/** The suffixes of SQLite's journals, which follow the name of the database file. */
export const journalSuffixes = ['-wal', '-shm', '-journal'] as const;

const stickyBit = 0o1000;

/** The user of a process, and the folders of other users that this user trusts. */
export interface ProcessUser {
  readonly uid: number;
  /** The user who became root by sudo. */
  readonly sudoUid?: number;
  /**
   * The owner and permissions of kafka-lab's own program file. If this field is set, users who can change that file are
   * trusted, because they control kafka-lab anyway. `currentUser` does not set it. A caller adds it to check a folder
   * of kafka-lab's own package.
   */
  readonly programFile?: Pick<FileStatus, 'uid' | 'gid' | 'mode'>;
  /** Absolute paths that the user trusts, including everything below them. */
  readonly trustedPaths: readonly string[];
}

/**
 * Why a file or folder must not be used: another user created it or can change it. This works like git's
 * safe.directory. Root can change any file anyway, so root's files are accepted. So are those of the user who became
 * root by sudo, and the paths in KAFKA_LAB_TRUST.
 * @returns one line that says what to do; undefined if the path is safe or cannot be read
 */
export function whyUntrusted(path: string, user: ProcessUser | undefined = currentUser()): Message | undefined {
  // In a folder with the sticky bit, such as /tmp, other users can add files but not change ours.
  return checkPath(path, user, (stats) => stats.isDirectory() && (stats.mode & stickyBit) !== 0);
}

/**
 * Why a folder must not be put into PATH: another user could add a command to it, or replace the folder or one of its
 * parents. The result has the same form as that of `whyUntrusted`.
 */
export function whyCommandsUntrusted(
  folder: string,
  user: ProcessUser | undefined = currentUser(),
): Message | undefined {
  let reason = checkPath(folder, user, () => false);
  for (let parent = dirname(folder); reason === undefined; parent = dirname(parent)) {
    reason = whyUntrusted(parent, user);
    if (parent === dirname(parent)) break;
  }
  return reason;
}

/** @param isWriteAccessHarmless whether it is harmless if other users can write to this file or folder */
function checkPath(
  path: string,
  user: ProcessUser | undefined,
  isWriteAccessHarmless: (stats: FileStatus) => boolean,
): Message | undefined {
  if (user === undefined || isTrusted(path, user)) return undefined;
  let entry: FileStatus | undefined;
  let target: FileStatus;
  try {
    // Journals usually do not exist, and an exception for each of them would slow down every command.
    entry = fileSystem().entryIfExists(path);
    if (!entry) return undefined;
    target = entry.isSymbolicLink() ? fileSystem().status(path) : entry;
  } catch {
    return undefined;
  }
  for (const { uid } of [entry, target])
    if (uid !== user.uid && uid !== 0 && uid !== user.sudoUid && uid !== user.programFile?.uid)
      return ['{0} belongs to another user (uid {1}) and is not used; {2}', path, uid, trustHint(path)];
  if (!isWriteAccessHarmless(target) && isWritableByOthers(target, user))
    return [
      '{0} is not used, because other users can write to it; remove that permission: chmod go-w {1}, or {2}',
      path,
      shellQuote(path),
      trustHint(path),
    ];
  return undefined;
}

/**
 * @param home the folder of the user's own cluster, such as .kafka-lab. A lab's cluster is in a subfolder of it
 * @throws ClusterFileError when the cluster's file, its folder, or a file that SQLite would use as its journal must not
 * be used
 */
export function requireTrusted(cluster: string, home?: string): void {
  const reason = whyClusterUntrusted(cluster, home);
  if (reason !== undefined) throw new ClusterFileError(reason);
}

/**
 * A mount, such as a shared folder of a virtual machine, can show one owner and one mode for all files.
 * @param created a file or folder that this process has just created, without write permission for others
 * @throws ClusterFileError if the next command would refuse it
 */
export function requireKeptRights(created: string, folder: string): void {
  if (whyUntrusted(created) === undefined) return;
  throw new ClusterFileError([
    '{0} is on a disk that lets other users write to every new file. Use a folder on another disk, or {1}',
    folder,
    trustHint(folder),
  ]);
}

function trustHint(path: string): Message {
  return ['if you trust it: export KAFKA_LAB_TRUST={0}', shellQuote(path)];
}

/** Why a cluster must not be used or created here (see requireTrusted); undefined if it is safe. */
function whyClusterUntrusted(cluster: string, home = dirname(cluster)): Message | undefined {
  const paths = [home];
  for (let folder = dirname(cluster); folder.length > home.length; folder = dirname(folder)) paths.push(folder);
  for (const file of new Set([cluster, resolveLink(cluster)]))
    paths.push(dirname(file), file, ...journalSuffixes.map((suffix) => file + suffix));
  for (const path of new Set(paths)) {
    const reason = whyUntrusted(path);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** SQLite follows a symbolic link, and puts its journals beside the target. */
function resolveLink(path: string): string {
  const target = () => (fileSystem().entryIfExists(path)?.isSymbolicLink() ? fileSystem().realPath(path) : path);
  return unlessFailed(target) ?? path;
}

function isTrusted(path: string, { trustedPaths }: ProcessUser): boolean {
  return trustedPaths.some((each) => path === each || path.startsWith(each.endsWith('/') ? each : `${each}/`));
}

function isWritableByOthers({ mode, gid }: FileStatus, { uid, sudoUid, programFile }: ProcessUser): boolean {
  // On systems with a umask of 002, each user has a private group whose id is the user's id.
  const isOwnGroup = gid === uid || gid === sudoUid;
  // 0o002 lets everyone write. 0o020 lets the file's group write.
  const unsafeBits = isOwnGroup ? 0o002 : 0o022;
  // Write permissions that the program file also gives are accepted.
  const acceptedBits = programFile === undefined ? 0 : programFile.mode & (programFile.gid === gid ? 0o022 : 0o002);
  return (mode & unsafeBits & ~acceptedBits) !== 0 && fileSystem().showsTrueModes;
}

/** The user of this process; undefined on systems without file owners. */
export function currentUser(): ProcessUser | undefined {
  const { user, paths } = currentHost();
  const uid = user.id;
  if (uid === undefined) return undefined;
  const { SUDO_UID, KAFKA_LAB_TRUST = '' } = currentCommand().environment;
  return {
    uid,
    ...(uid === 0 && SUDO_UID && { sudoUid: Number(SUDO_UID) }),
    trustedPaths: KAFKA_LAB_TRUST.split(':')
      .filter((path) => paths.isAbsolute(path))
      .map((path) => paths.resolve(path)),
  };
}
