import { toText } from '../../../../base/bytes';
import { isStrayFile } from '../../../../base/strayFiles';
import { replaceText } from '../../../../host/files/wholeText';
import { currentHost, fileSystem } from '../../../../host/host';
import type { SystemError } from '../../../../host/interfaces/files';
import { basename, dirname, join } from '../../../../host/paths';
import { absolutePath } from '../../../../host/process/commandState';
import { namesBelow } from '../../../../sim/cluster/disks/paths';
import { kafkaDirs, type SimulatedDir } from '../../../../sim/cluster/disks/tree';
import type { CommandCause } from '../../../../sim/model/causes';
import { hasProcess } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { isZooKeeperStopped } from '../../../../sim/model/zooKeeperState';
import { clusterFileIn, formatReceiptPrefix, homeFolderName } from '../../../../storage/locations/clusterPaths';
import { kafkaHomeAround } from '../../../../storage/locations/kafkaHome';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { isReplayed, openSessions } from '../../../../storage/sessions/openSessions';
import type { CliContext } from '../context';
import { simulatedDirs } from '../scripts/simulatedDirs';
import { hasCurrentDataDir, removeDirs } from './removeDirs';

// The computer's `rm` cannot reach a simulated disk. So the command that creates a directory puts a *marker* into the
// real one, and a *receipt* beside the cluster's file. A receipt without its marker proves that the user has removed
// the directory.

/** Not hidden, so that `rm -rf data/*` removes it. */
const markerName = 'kafka-lab.txt';
const markerText = 'kafka-lab simulates this directory. If you remove this file, the simulated records are gone too.\n';

/** Ends the first line of a receipt. A marker from before 2.0.0 lacks it, and has promised that only a format looks. */
const forStarts = ' starts';

/** Runs `kafka-storage format`. If the user has removed one of its directories, the simulated disks follow first. */
export function formatMarkedDirs(
  cli: CliContext,
  cause: CommandCause,
  paths: readonly string[],
  format: () => void,
): void {
  const project = projectFolder(cli);
  if (project === undefined) return format();
  // With the tool's own session, one `undo` reverts the removal and the format.
  const session = openSessions(cli.invocation).at(-1) ?? cli.open();
  const isGiven = ({ path }: SimulatedDir) => paths.includes(path);
  followRemovals(session, cause, isGiven, (dir) => proofOfRemoval(cli.home, dir) !== undefined);
  const formattedBefore = session.read(kafkaDirs).map(({ path }) => path);
  format();
  for (const dir of session.read(kafkaDirs).filter(isGiven))
    if (!formattedBefore.includes(dir.path)) mark(cli.home, project, dir, absolutePath(dir.path));
}

/** Call it after the start of ZooKeeper or of its broker, which create their directories by themselves. */
export function markCreatedDirs(cli: CliContext, session: ClusterSession, paths: readonly string[]): void {
  const project = projectFolder(cli);
  if (project === undefined) return;
  for (const dir of session.read(simulatedDirs))
    if (paths.includes(dir.path)) mark(cli.home, project, dir, absolutePath(dir.path));
}

/**
 * Call it before a start, with the session of that start. If the user has removed a directory that the start needs,
 * the simulated disks follow.
 */
export function noticeRemovedDirs(
  cli: CliContext,
  cause: CommandCause,
  session: ClusterSession,
  isNeeded: (dir: SimulatedDir) => boolean,
): void {
  if (projectFolder(cli) === undefined || !hasReceipts(cli.home)) return;
  followRemovals(session, cause, isNeeded, (dir) => proofOfRemoval(cli.home, dir)?.isForStarts === true);
}

/** Call it when an earlier state has returned. Its disks exist again, so they get their markers back. */
export function renewMarkers(cli: CliContext, session?: ClusterSession): void {
  const project = projectFolder(cli);
  if (project === undefined || !hasReceipts(cli.home)) return;
  for (const dir of session?.read(simulatedDirs) ?? cli.withCluster(cli.path, (own) => own.read(simulatedDirs))) {
    const receipt = readReceipt(cli.home, dir);
    if (receipt) mark(cli.home, project, dir, dirname(receipt.marker));
  }
}

function followRemovals(
  session: ClusterSession,
  cause: CommandCause,
  isNeeded: (dir: SimulatedDir) => boolean,
  isRemoved: (dir: SimulatedDir) => boolean,
): void {
  const removed = session.read((view) => simulatedDirs(view).filter((dir) => !isInUse(view, dir) && isRemoved(dir)));
  // The other nodes lose their directories too, so that the first node to start finds no earlier cluster.
  if (removed.some(isNeeded)) removeDirs(session, cause, () => ({ removed }));
}

function isInUse(view: ClusterView, dir: SimulatedDir): boolean {
  return dir.node ? hasProcess(dir.node) : hasCurrentDataDir(view, [dir]) && !isZooKeeperStopped(view);
}

/** The only folder that gets markers. A real Kafka or another cluster may own a directory elsewhere. */
function projectFolder(cli: CliContext): string | undefined {
  const isUsersCommand = currentHost().isInstalled && !cli.invocation.isInner && !isReplayed(cli.invocation);
  if (!isUsersCommand || clientLocation() !== 'here' || cli.path !== clusterFileIn(cli.home)) return undefined;
  return basename(cli.home) === homeFolderName ? dirname(cli.home) : kafkaHomeAround(cli.invocation.folder);
}

function mark(home: string, project: string, dir: SimulatedDir, realDir: string): void {
  const files = fileSystem();
  unlessFileError(() => {
    const folder = withoutLinks(realDir);
    files.removeIfExists(receiptPath(home, dir));
    if (!namesBelow(files.realPath(project), folder)?.length) return;
    files.makeFolder(folder, { recursive: true });
    if (files.list(folder).some((name) => name !== markerName && !isStrayFile(name))) return;
    const marker = join(folder, markerName);
    if (!files.exists(marker)) files.write(marker, markerText, { ifExists: 'fail' });
    replaceText(receiptPath(home, dir), '');
    files.write(receiptPath(home, dir), `${placeOf(home, dir)}${forStarts}\n${marker}`);
  });
}

interface Receipt {
  /** The result of `placeOf` when the marker was written. */
  readonly place: string;
  readonly isForStarts: boolean;
  readonly marker: string;
}

function hasReceipts(home: string): boolean {
  const names = unlessFileError(() => fileSystem().list(home)) ?? [];
  return names.some((name) => name.startsWith(formatReceiptPrefix));
}

function readReceipt(home: string, dir: SimulatedDir): Receipt | undefined {
  const [line = '', marker] =
    unlessFileError(() => fileSystem().readText(receiptPath(home, dir)))?.split(/\n(.*)/s) ?? [];
  const isForStarts = line.endsWith(forStarts);
  return marker ? { place: isForStarts ? line.slice(0, -forStarts.length) : line, isForStarts, marker } : undefined;
}

/** The receipt, if it proves that the user has removed the directory. */
function proofOfRemoval(home: string, dir: SimulatedDir): Receipt | undefined {
  const receipt = readReceipt(home, dir);
  const isRemoved = () => receipt?.place === placeOf(home, dir) && !fileSystem().entryIfExists(receipt.marker);
  return unlessFileError(isRemoved) ? receipt : undefined;
}

/** Differs in a cluster that was moved, copied or unpacked again, and after another format. */
function placeOf(home: string, dir: SimulatedDir): string {
  const { ino, birthtimeMs } = fileSystem().status(receiptPath(home, dir));
  return JSON.stringify([fileSystem().realPath(home), ino, birthtimeMs, dir.meta?.clusterId, dir.meta?.directoryId]);
}

function receiptPath(home: string, { path }: SimulatedDir): string {
  const hash = currentHost().algorithms.hash('sha256');
  hash.update(path);
  return join(home, `${formatReceiptPrefix}${toText(hash.digest(), 'hex').slice(0, 16)}`);
}

function withoutLinks(path: string): string {
  if (fileSystem().exists(path) || path === dirname(path)) return fileSystem().realPath(path);
  return join(withoutLinks(dirname(path)), basename(path));
}

/** A directory that cannot be read or written stays only simulated. */
function unlessFileError<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    if ((error as SystemError).code === undefined) throw error;
    return undefined;
  }
}
