import { printEnvelope } from '../../../base/text/envelope';
import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { tableLines } from '../../../base/text/table';
import { timeText } from '../../../base/text/timeText';
import { unlessThrown } from '../../../base/unlessFailed';
import { DamagedFileError } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { basename, dirname, join } from '../../../host/paths';
import {
  deleteSnapshot,
  importedSnapshotName,
  isWayBackName,
  restoreWithWayBack,
  type Snapshot,
  saveSnapshot,
  snapshotsOf,
} from '../../../storage/files/snapshots';
import { type FileSummary, readFileSummary } from '../../../storage/store/fileSummary';
import { renewMarkers } from '../../common/command/cluster/markedDirs';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { printOtherFolders } from '../../common/command/hints/noCluster';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';

/** `kafka-lab snapshot save` */
export function takeSnapshot(context: CliContext, name: string, { force }: { readonly force?: boolean }): void {
  // `kafka-lab import` saves the first state under this name, so that `kafka-lab reset` can return to it.
  const isSameName = ignoresCaseAt(context.path) ? equalsIgnoringCase : Object.is;
  if (isSameName(name, importedSnapshotName))
    throw new CliRefusal(['The name {0} is reserved for kafka-lab reset. Choose another name', name]);
  if (isWayBackName(name))
    throw new CliRefusal(['The name {0} is reserved for a replaced cluster. Choose another name', name]);
  const forceCommand = suggested`kafka-lab snapshot save --force ${name}`;
  const existing = force ? undefined : snapshotsOf(context.path).find((each) => isSameName(each.name, name));
  if (existing)
    throw new CliRefusal(['Snapshot {0} already exists. Replace it with: {1}', existing.name, forceCommand]);
  // The last argument is the command to suggest if the snapshot exists. Undefined allows replacing the snapshot.
  saveSnapshot(context.path, name, context.wallClock, force ? undefined : forceCommand);
  context.out(
    localized(context, [
      'Saved snapshot {0}. To return to it: {1}',
      name,
      suggested`kafka-lab snapshot restore ${name}`,
    ]),
  );
}

const equalsIgnoringCase = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase();

/** Windows always ignores case. On macOS and Linux it depends on the disk, so look for the file in capitals. */
function ignoresCaseAt(path: string): boolean {
  const files = fileSystem();
  const inCapitals = files.statusIfExists(join(dirname(path), basename(path).toUpperCase()));
  return files.ignoresCase === true || (inCapitals !== undefined && inCapitals.ino === files.statusIfExists(path)?.ino);
}

/** `kafka-lab snapshot restore` */
export function returnToSnapshot(context: CliContext, name: string): void {
  const wayBack = restoreWithWayBack(context.path, name, context.wallClock);
  renewMarkers(context);
  context.out(localized(context, ['Restored snapshot {0}', name]));
  if (wayBack === undefined) return;
  const command = suggested`kafka-lab snapshot restore ${wayBack}`;
  context.out(localized(context, ['To return to the replaced cluster: {0}', command]));
}

/** `kafka-lab snapshot list` */
export async function listSnapshots(context: CliContext, { format }: FormatOption): Promise<void> {
  const snapshots = snapshotsOf(context.path).map((each) => ({ ...each, moment: summaryOf(each) }));
  if (format === 'json') return printEnvelope(context.print, 'snapshots', snapshots.map(snapshotJson));
  const { paint, translate, columns } = await terminalCanvas(context);
  if (snapshots.length === 0) {
    context.out(translate(['No snapshots yet. Save one with: {0}', fixedCommand`kafka-lab snapshot save NAME`]));
    return printOtherFolders(context);
  }
  const rows = snapshots.map(({ name, size, moment: summary }) => [
    name,
    summary ? timeText(summary.nowMs, summary.timeZone) : translate(['damaged']),
    summary?.profile ?? '-',
    `${(size / 1e6).toFixed(1)} MB`,
    summary ? shellText(summary.lastCommand) : '-',
  ]);
  const head: Phrase[] = [['Snapshot'], ['Cluster time'], ['Profile'], ['Size'], ['Last change']];
  for (const line of tableLines(paint, head.map(translate), () => rows, columns)) context.out(line);
}

/** `kafka-lab snapshot delete` */
export function removeSnapshot(context: CliContext, name: string): void {
  deleteSnapshot(context.path, name);
  context.out(localized(context, ['Deleted snapshot {0}', name]));
}

/** The profile, time and last command of a snapshot. Undefined if its file is damaged. */
function summaryOf({ path }: Snapshot): FileSummary | undefined {
  return unlessThrown(DamagedFileError, () => readFileSummary(path));
}

/** A snapshot for `--format json`. `moment` summarizes the saved state. It is null if the file is damaged. */
function snapshotJson({ name, size, moment }: Snapshot & { readonly moment: FileSummary | undefined }): unknown {
  const summary = moment && { profile: moment.profile, nowMs: moment.nowMs, lastCommand: moment.lastCommand };
  return { name, bytes: size, moment: summary ?? null };
}
