import { toText } from '../../../base/bytes';
import { isStrayFile } from '../../../base/strayFiles';
import { replaceText } from '../../../host/files/wholeText';
import { currentHost, fileSystem } from '../../../host/host';
import type { SystemError } from '../../../host/interfaces/files';
import { basename, dirname, join } from '../../../host/paths';
import { absolutePath, currentCommand } from '../../../host/process/commandState';
import { namesBelow } from '../../../sim/cluster/disks/paths';
import { kafkaDirs, type SimulatedDir } from '../../../sim/cluster/disks/tree';
import { hasProcess } from '../../../sim/model/liveness';
import { removeKafkaDirs } from '../../../sim/operations/disks';
import { clusterFileIn, formatReceiptPrefix, homeFolderName } from '../../../storage/locations/clusterPaths';
import { kafkaHomeAround } from '../../../storage/locations/kafkaHome';
import { clientLocation } from '../../../storage/sessions/clientPlace';
import { isReplayed, openSessions } from '../../../storage/sessions/openSessions';
import type { ScriptContext } from './scriptContext';

// The computer's `rm` cannot reach a simulated disk. So `format` puts a *marker* into the real directory, and a
// *receipt* beside the cluster's file. A receipt without its marker proves that the user has removed the directory.

/** Not hidden, so that `rm -rf data/*` removes it. */
const markerName = 'kafka-lab.txt';
const markerText =
  'kafka-lab simulates this directory. If you remove this file, kafka-storage format finds it empty.\n';

/** Runs `kafka-storage format`. If the user has removed one of its directories, the simulated disks follow first. */
export function formatMarkedDirs(script: ScriptContext, paths: readonly string[], format: () => void): void {
  const { cli, cause } = script;
  const project = projectFolder(script);
  if (project === undefined) return format();
  // With the tool's own session, one `undo` reverts the removal and the format.
  const session = openSessions().at(-1) ?? cli.open();
  const isGiven = ({ path }: SimulatedDir) => paths.includes(path);
  const removed = session
    .read(kafkaDirs)
    .filter((dir) => !(dir.node && hasProcess(dir.node)) && isRemoved(cli.home, dir));
  // The other nodes lose their directories too, so that the first node to start finds no earlier cluster.
  if (removed.some(isGiven)) session.change(cause, (turn) => removeKafkaDirs(turn, removed));
  const formattedBefore = session.read(kafkaDirs).map(({ path }) => path);
  format();
  for (const dir of session.read(kafkaDirs).filter(isGiven))
    if (!formattedBefore.includes(dir.path)) unlessFileError(() => mark(cli.home, project, dir));
}

/** The only folder that gets markers. A real Kafka or another cluster may own a directory elsewhere. */
function projectFolder({ cli }: ScriptContext): string | undefined {
  const isUsersCommand = currentHost().isInstalled && !currentCommand().isInner && !isReplayed();
  if (!isUsersCommand || clientLocation() !== 'here' || cli.path !== clusterFileIn(cli.home)) return undefined;
  return basename(cli.home) === homeFolderName ? dirname(cli.home) : kafkaHomeAround(currentCommand().folder);
}

function mark(home: string, project: string, dir: SimulatedDir): void {
  const files = fileSystem();
  const folder = withoutLinks(absolutePath(dir.path));
  files.removeIfExists(receiptPath(home, dir));
  if (!namesBelow(files.realPath(project), folder)?.length) return;
  files.makeFolder(folder, { recursive: true });
  if (files.list(folder).some((name) => name !== markerName && !isStrayFile(name))) return;
  const marker = join(folder, markerName);
  if (!files.exists(marker)) files.write(marker, markerText, { ifExists: 'fail' });
  replaceText(receiptPath(home, dir), '');
  files.write(receiptPath(home, dir), `${placeOf(home, dir)}\n${marker}`);
}

function isRemoved(home: string, dir: SimulatedDir): boolean | undefined {
  return unlessFileError(() => {
    const [place, marker] = fileSystem()
      .readText(receiptPath(home, dir))
      .split(/\n(.*)/s);
    return place === placeOf(home, dir) && marker !== undefined && !fileSystem().entryIfExists(marker);
  });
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
