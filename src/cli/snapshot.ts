import { type Command, InvalidArgumentError } from 'commander';
import {
  deleteSnapshot,
  importedName,
  isSnapshotName,
  restoreSnapshot,
  type Snapshot,
  saveSnapshot,
  snapshotsOf,
} from '../runtime/snapshots';
import { DamagedFileError } from '../store/fileErrors';
import { type FileSummary, readFileSummary } from '../store/fileSummary';
import { printEnvelope } from '../text/envelope';
import { loadPaint } from '../text/paint';
import { shellText } from '../text/shell';
import { tableLines } from '../text/table';
import { timeText } from '../text/timeText';
import { type CliContext, CliRefusal } from './context';
import { example, type FormatOption, formatOption } from './format';

/** `kafka-lab snapshot`: saves states of the cluster next to its file, and restores them. */
export function addSnapshotCommand(program: Command, context: CliContext): void {
  const snapshot = program
    .command('snapshot')
    .description('save the cluster under a name, and return to it later')
    .addHelpText('after', example('kafka-lab snapshot save before-the-failure'));
  snapshot
    .command('save')
    .argument('<name>', 'letters, digits, dots and dashes', snapshotName)
    .description('save the cluster as it is now')
    .option('--force', 'replace a snapshot with this name')
    .addHelpText('after', example('kafka-lab snapshot save healthy'))
    .action((name: string, { force }: { readonly force?: boolean }) => {
      if (name === importedName)
        throw new CliRefusal(`${name} is what kafka-lab reset goes back to: take another name`);
      saveSnapshot(
        context.path,
        name,
        context.wallClock,
        force ? undefined : `kafka-lab snapshot save --force ${name}`,
      );
      context.out(`Kept the cluster as ${name}. Back to it: kafka-lab snapshot restore ${name}`);
    });
  snapshot
    .command('restore')
    .argument('<name>', 'a name from kafka-lab snapshot list', snapshotName)
    .description('return to a snapshot; everything after it is gone')
    .addHelpText('after', example('kafka-lab snapshot save healthy', 'kafka-lab snapshot restore healthy'))
    .action((name: string) => {
      restoreSnapshot(context.path, name, context.wallClock);
      context.out(`The cluster is as it was in ${name}`);
    });
  snapshot
    .command('list')
    .description('list the snapshots of this cluster')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab snapshot list'))
    .action(async ({ format }: FormatOption) => {
      const snapshots = snapshotsOf(context.path).map((each) => ({ ...each, moment: momentOf(each) }));
      if (format === 'json') return printEnvelope(context.print, 'snapshots', snapshots.map(dataOf));
      if (snapshots.length === 0) return context.out('None. Keep one with: kafka-lab snapshot save NAME');
      const paint = await loadPaint(context.colour);
      const rows = snapshots.map(({ name, size, moment }) => [
        name,
        moment ? timeText(moment.nowMs) : 'damaged',
        moment?.profile ?? '-',
        `${(size / 1e6).toFixed(1)} MB`,
        moment ? shellText(moment.lastCommand) : '-',
      ]);
      const head = ['Snapshot', 'Cluster time', 'Profile', 'Size', 'Last change'];
      for (const line of tableLines(paint, head, () => rows, context.columns)) context.out(line);
      return undefined;
    });
  snapshot
    .command('delete')
    .argument('<name>', 'a name from kafka-lab snapshot list', snapshotName)
    .description('delete a snapshot')
    .addHelpText('after', example('kafka-lab snapshot save healthy', 'kafka-lab snapshot delete healthy'))
    .action((name: string) => {
      deleteSnapshot(context.path, name);
      context.out(`Removed snapshot ${name}`);
    });
}

function snapshotName(text: string): string {
  if (!isSnapshotName(text))
    throw new InvalidArgumentError('Use letters, digits, dots, dashes and underscores, 100 at most.');
  return text;
}

/** Undefined if the file is damaged. */
function momentOf({ path }: Snapshot): FileSummary | undefined {
  try {
    return readFileSummary(path);
  } catch (error) {
    if (error instanceof DamagedFileError) return undefined;
    throw error;
  }
}

function dataOf({ name, size, moment }: Snapshot & { readonly moment: FileSummary | undefined }): unknown {
  const summary = moment && { profile: moment.profile, nowMs: moment.nowMs, lastCommand: moment.lastCommand };
  return { name, bytes: size, moment: summary ?? null };
}
