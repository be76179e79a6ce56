import { lstatSync, realpathSync, type Stats, statSync } from 'node:fs';
import { release } from 'node:os';
import { dirname, isAbsolute, resolve } from 'node:path';
import { journalSuffixes } from '../store/clusterFile';
import { ClusterFileError } from '../store/fileErrors';
import { quoted } from '../text/shell';

/** The user of a process, and the folders of other users that this user trusts. */
export interface Who {
  readonly uid: number;
  /** The user who became root by sudo. */
  readonly sudoUid?: number;
  /**
   * The file of the running code. Its owner is already trusted. Users who can change it gain nothing by changing other
   * files.
   */
  readonly running?: Pick<Stats, 'uid' | 'gid' | 'mode'>;
  /** Absolute paths that the user trusts, including everything below them. */
  readonly trusted: readonly string[];
}

/**
 * Why a file or folder must not be used: another user created it or can change it. The model is git's safe.directory.
 * Root can do this anywhere, so root's files are accepted. So are those of the user who became root by sudo, and the
 * paths in KAFKA_LAB_TRUST.
 * @returns one line that says what to do; undefined if the path is safe or cannot be read
 */
export function distrust(path: string, who: Who | undefined = currentUser()): string | undefined {
  // In a folder such as /tmp, other users can add files but not change ours.
  return reasonAgainst(path, who, (stats) => stats.isDirectory() && (stats.mode & 0o1000) !== 0);
}

/**
 * Why the commands in a folder must not be run by name: another user could add one, or replace the folder or one above
 * it. Returns the same as `distrust`.
 */
export function distrustCommands(folder: string, who: Who | undefined = currentUser()): string | undefined {
  let reason = reasonAgainst(folder, who, () => false);
  for (let above = dirname(folder); reason === undefined; above = dirname(above)) {
    reason = distrust(above, who);
    if (above === dirname(above)) break;
  }
  return reason;
}

function reasonAgainst(path: string, who: Who | undefined, isShared: (stats: Stats) => boolean): string | undefined {
  if (who === undefined || isTrusted(path, who)) return undefined;
  let entry: Stats;
  let target: Stats;
  try {
    entry = lstatSync(path);
    target = entry.isSymbolicLink() ? statSync(path) : entry;
  } catch {
    return undefined;
  }
  const consent = `if you trust it: export KAFKA_LAB_TRUST=${quoted(path)}`;
  for (const { uid } of [entry, target])
    if (uid !== who.uid && uid !== 0 && uid !== who.sudoUid && uid !== who.running?.uid)
      return `${path} belongs to another user (uid ${uid}) and is not used; ${consent}`;
  if (!isShared(target) && isWritableByOthers(target, who))
    return (
      `${path} may be written by other users and is not used; take that right away: chmod go-w ${quoted(path)}, ` +
      `or ${consent}`
    );
  return undefined;
}

/**
 * @param home the folder that led to the cluster; the cluster may be further below, like a lab's
 * @throws ClusterFileError when the cluster's file, its folder, or a file that SQLite would use as its journal must not
 * be used
 */
export function requireTrusted(cluster: string, home?: string): void {
  const reason = distrustCluster(cluster, home);
  if (reason !== undefined) throw new ClusterFileError(reason);
}

/** Why a cluster must not be used or created here (see requireTrusted). Returns the same as `distrust`. */
export function distrustCluster(cluster: string, home = dirname(cluster)): string | undefined {
  const places = [home];
  for (let folder = dirname(cluster); folder.length > home.length; folder = dirname(folder)) places.push(folder);
  for (const file of new Set([cluster, whereItLeads(cluster)]))
    places.push(dirname(file), file, ...journalSuffixes.map((suffix) => file + suffix));
  for (const path of new Set(places)) {
    const reason = distrust(path);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** SQLite follows a symbolic link, and puts its journals beside the target. */
function whereItLeads(path: string): string {
  try {
    return lstatSync(path).isSymbolicLink() ? realpathSync(path) : path;
  } catch {
    return path;
  }
}

function isTrusted(path: string, { trusted }: Who): boolean {
  return trusted.some((each) => path === each || path.startsWith(each.endsWith('/') ? each : `${each}/`));
}

function isWritableByOthers({ mode, gid }: Stats, { uid, sudoUid, running }: Who): boolean {
  // On systems with a umask of 002, each user has a group with the same number.
  const isOwnGroup = gid === uid || gid === sudoUid;
  const writers = isOwnGroup ? 0o002 : 0o022;
  const already = running === undefined ? 0 : running.mode & (running.gid === gid ? 0o022 : 0o002);
  // WSL shows Windows drives with all permissions for everyone, but only one person uses them.
  return (mode & writers & ~already) !== 0 && !/microsoft/i.test(release());
}

/** The user of this process; undefined on systems without file owners. */
export function currentUser(): Who | undefined {
  const uid = process.geteuid?.();
  if (uid === undefined) return undefined;
  const { SUDO_UID, KAFKA_LAB_TRUST = '' } = process.env;
  return {
    uid,
    ...(uid === 0 && SUDO_UID && { sudoUid: Number(SUDO_UID) }),
    trusted: KAFKA_LAB_TRUST.split(':')
      .filter((path) => isAbsolute(path))
      .map((path) => resolve(path)),
  };
}
