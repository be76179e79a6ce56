import { uuidText } from '../../base/jvm/uuid';
import type { Profile, ProfileId } from '../../base/profiles/profile';
import { profiles } from '../../base/profiles/profiles';
import type { Message, Phrase } from '../../base/text/phrase';
import { fixedCommand } from '../../base/text/phrase';
import { unlessFailed } from '../../base/unlessFailed';
import { useAndClose } from '../../base/useAndClose';
import { ClusterFileError, withFileErrors } from '../../host/files/fileErrors';
import { requireKeptRights, requireTrusted } from '../../host/files/ownership';
import { fileSystem } from '../../host/host';
import type { SystemError } from '../../host/interfaces/files';
import { dirname, join } from '../../host/paths';
import { addressProblem } from '../../sim/cluster/brokerAddresses';
import { startNewCluster } from '../../sim/cluster/newCluster';
import type { ClusterPlan } from '../../sim/model/clusterPlan';
import { copyRateMeta, defaultCopyRate } from '../../sim/model/copyRate';
import { hostNamesMeta } from '../../sim/model/hostNames';
import { addressConfigs } from '../../sim/model/listeners';
import { zooKeeperStoppedMeta } from '../../sim/model/zooKeeperState';
import type { ClockMode } from '../sessions/clock';
import { ClusterSession } from '../sessions/clusterSession';
import { SeededRandom } from '../sessions/seededRandom';
import { noStretchesYet, stretchesMetaName } from '../sessions/stretches';
import { journalsOf, pathExists, requireReplaceableCluster } from '../store/clusterFile';
import { mergeJournal, withRemovableFile } from '../store/database';
import { newStoreBytes } from '../store/sqliteStore';
import { storedPlan } from '../store/storedRecords';
import { draftName, removeAbandonedDrafts } from './drafts';

export interface NewCluster extends Omit<ClusterPlan, 'directoryIdRandom'> {
  readonly profile: Profile;
  readonly seed: bigint;
  readonly clock: ClockMode;
  /** The time zone in which commands show times, such as "UTC"; default: that of the user. */
  readonly timeZone?: string | undefined;
  /** Further names of this computer, in lower case. */
  readonly hostNames?: readonly string[] | undefined;
  /** Its brokers copy at an unlimited rate, as before 2.0.0. Only the stored plans of that time lack this field. */
  readonly copiesAtOnce?: boolean | undefined;
  /** The command that creates it, as typed. */
  readonly words: readonly string[];
  /** The stored form of a compose file. The caller of `createCluster` starts its containers in `populate`. */
  readonly compose?: string | undefined;
}

type StoredPlan = Omit<NewCluster, 'profile' | 'seed'> & { readonly profile: ProfileId; readonly seed: string };

/**
 * Parses the settings with which a cluster was created, so that it can be created again.
 * @param json the value of `made` in the `meta` table of the cluster's file
 */
export function parseStoredPlan(json: string): NewCluster {
  const plan = JSON.parse(json) as StoredPlan;
  return { copiesAtOnce: true, ...plan, profile: profiles[plan.profile], seed: BigInt(plan.seed) };
}

/**
 * Creates a new cluster's file, with all nodes running and registered. The file is built in memory, written under
 * a temporary name (the draft), and then moved into place. So if two commands without `mayReplace` do this at the same
 * time, one gets an error. A killed command may leave its draft. The next command that creates or removes a cluster in
 * that folder deletes the draft.
 * @param mayReplace whether an existing cluster may be replaced
 * @param populate changes the new cluster before other processes can see it
 * @throws ClusterFileError when an existing cluster may not be replaced, or the folder belongs to another user or is
 * not writable
 */
export function createCluster(
  path: string,
  cluster: NewCluster,
  wallClock: () => number,
  mayReplace = false,
  populate?: (session: ClusterSession) => void,
): void {
  const write = (draft: string): void => {
    writeAndSync(draft, clusterBytes(path, cluster, wallClock, populate));
    requireKeptRights(draft, dirname(path));
  };
  installClusterFile(path, write, mayReplace);
}

/**
 * Moves a cluster's file into place. At each moment the path has either the old file or the new one.
 * @param write creates the file at a temporary path in the same folder. It is called only if `path` is usable
 * @param mayReplace whether an existing cluster may be replaced
 * @param forceCommand the command to suggest for replacing it
 * @throws ClusterFileError when an existing cluster may not be replaced, or the folder belongs to another user or is
 * not writable
 */
export function installClusterFile(
  path: string,
  write: (draft: string) => void,
  mayReplace: boolean,
  forceCommand = defaultForceCommand,
): void {
  const clusterFolder = dirname(path);
  requireUsablePath(path, mayReplace, forceCommand);
  withFileErrors(path, 'written', () => {
    const newFolders = makeTrustedFolder(clusterFolder);
    removeAbandonedDrafts(clusterFolder);
    const draft = join(clusterFolder, draftName());
    if (pathExists(draft)) throw new ClusterFileError(['{0} already exists. Move it away, then try again', draft]);
    try {
      write(draft);
      moveIntoPlace(draft, path, mayReplace, forceCommand);
    } finally {
      fileSystem().removeIfExists(draft);
      if (!pathExists(path)) for (const folder of newFolders) removeEmptyFolder(folder);
    }
  });
}

/**
 * Checks that a cluster can be created at a path. The owners of the folder and of the files must be trusted. An
 * existing file must be a cluster's file, and not a symbolic link.
 * @param mayReplace whether an existing cluster may be replaced
 * @throws ClusterFileError
 */
export function requireUsablePath(path: string, mayReplace: boolean, forceCommand = defaultForceCommand): void {
  requireTrusted(path);
  if (!withFileErrors(path, 'written', () => pathExists(path))) return;
  requireReplaceableCluster(path);
  if (!mayReplace) throw alreadyExistsError(path, forceCommand);
}

const defaultForceCommand: Phrase = fixedCommand`kafka-lab init --force`;

function alreadyExistsError(path: string, forceCommand: Phrase): ClusterFileError {
  return new ClusterFileError(['There is a cluster already: {0}. Replace it with: {1}', path, forceCommand]);
}

/** Permissions of new folders and files. The umask may remove some of them. */
const folderMode = 0o755;
const fileMode = 0o644;

/**
 * Like `mkdir -p`, but other users cannot write in the new folders. The option `recursive` is not used, because in
 * Node it hangs if the system refuses every new folder, as in /proc.
 * @returns the new folders, innermost first
 */
export function makeFolder(folder: string): readonly string[] {
  if (fileSystem().statusIfExists(folder)?.isDirectory()) return [];
  const newParents = folder === dirname(folder) ? [] : makeFolder(dirname(folder));
  try {
    fileSystem().makeFolder(folder, { mode: folderMode });
    return [folder, ...newParents];
  } catch (error) {
    // Another process may have created it at the same time.
    if (fileSystem().statusIfExists(folder)?.isDirectory()) return newParents;
    // Something else has the folder's name. The path is at fault, but an uncaught EEXIST is reported as our bug.
    throw (error as SystemError).code === 'EEXIST' ? Object.assign(error as Error, { code: 'ENOTDIR' }) : error;
  }
}

/** Like `makeFolder`. @throws ClusterFileError if the next command would refuse a cluster in the new folder */
export function makeTrustedFolder(folder: string): readonly string[] {
  const newFolders = makeFolder(folder);
  try {
    if (newFolders.length > 0) requireKeptRights(folder, newFolders.at(-1)!);
    return newFolders;
  } catch (error) {
    for (const each of newFolders) removeEmptyFolder(each);
    throw error;
  }
}

export function removeEmptyFolder(folder: string): void {
  unlessFailed(() => fileSystem().removeEmptyFolder(folder));
}

function writeAndSync(path: string, bytes: Uint8Array): void {
  useAndClose(fileSystem().open(path, 'create', fileMode), (file) => {
    file.write(bytes);
    file.sync();
  });
}

function moveIntoPlace(draft: string, path: string, mayReplace: boolean, forceCommand: Phrase): void {
  if (mayReplace && pathExists(path)) {
    // The merge comes first, so the existing cluster keeps all changes if the command is killed before the rename.
    withRemovableFile(path, mergeJournal, () => {
      for (const journal of journalsOf(path)) fileSystem().removeIfExists(journal);
      fileSystem().rename(draft, path);
    });
    return;
  }
  // Delete journals that an earlier cluster has left. They are listed before the check for the file, so that they
  // cannot belong to a cluster that another process has just created.
  const journals = journalsOf(path);
  if (!pathExists(path)) for (const journal of journals) fileSystem().removeIfExists(journal);
  try {
    fileSystem().placeNew(draft, path);
  } catch (error) {
    if ((error as SystemError).code !== 'EEXIST') throw error;
    if (!mayReplace) throw alreadyExistsError(path, forceCommand);
    moveIntoPlace(draft, path, mayReplace, forceCommand);
  }
}

function clusterBytes(
  path: string,
  cluster: NewCluster,
  wallClock: () => number,
  populate?: (session: ClusterSession) => void,
): Uint8Array {
  const { profile, copiesAtOnce = false } = cluster;
  const random = SeededRandom.fromSeed(cluster.seed);
  // Only a copy of a real cluster (`kafka-lab init --like`) has `control`. It keeps the cluster id of the original.
  const clusterId = cluster.control?.clusterId ?? profile.clusterId ?? uuidText(random.bytes(16));
  // The large `plannedBrokers` are not stored, because every command reads the stored plan. Only a copy of a real
  // cluster has them, and `kafka-lab reset` restores such a copy from its snapshot.
  const { plannedBrokers: _, ...plan } = storedPlan(cluster);
  const createdMs = wallClock();
  const meta = {
    profile: profile.id,
    clusterId,
    seed: String(cluster.seed),
    chance: random.toText(), // The state of the random generator.
    clockMode: cluster.clock,
    ...(cluster.timeZone !== undefined && { timeZone: cluster.timeZone }),
    ...(cluster.hostNames?.length && { [hostNamesMeta]: cluster.hostNames.join() }),
    ...(cluster.brokers === 0 && 'zookeeper.connect' in profile.serverProperties && { [zooKeeperStoppedMeta]: 'true' }),
    ...(!copiesAtOnce && { [copyRateMeta]: String(defaultCopyRate) }),
    nowMs: String(cluster.startMs),
    wallMs: String(createdMs),
    brokerConfigs: JSON.stringify(plan.brokerConfigs),
    // The settings with which the cluster was created. `parseStoredPlan` reads them.
    made: JSON.stringify({
      ...plan,
      copiesAtOnce,
      profile: profile.id,
      seed: String(cluster.seed),
    } satisfies StoredPlan),
    // Commands alone cannot rebuild a populated cluster, unless its plan has the compose file.
    ...((!populate || cluster.compose !== undefined) && { [stretchesMetaName]: noStretchesYet }),
  };
  return newStoreBytes(path, meta, (store) => {
    // A live clock stands still meanwhile, so that the plan alone decides the times of the first records.
    const session = new ClusterSession(store, () => createdMs);
    session.change({ kind: 'command', words: cluster.words }, (turn) => {
      // A separate generator, so that generating ids here does not change later random choices.
      const directoryIdRandom = SeededRandom.fromSeed(cluster.seed + 1n);
      startNewCluster(turn, { ...cluster, directoryIdRandom });
      if (!addressConfigs.some((name) => name in cluster.brokerConfigs)) return;
      for (const node of turn.nodes()) {
        const problem = addressProblem(turn, node);
        const advice: Message = ['In a setting, {id} and {port} stand for the id and the port of each broker'];
        if (problem)
          throw new ClusterFileError(['Broker {0} cannot start: {1}. {2}', node.id, problem.message, advice]);
      }
    });
    populate?.(session);
  });
}
