import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import {
  listSnapshots,
  removeSnapshot,
  returnToSnapshot,
  takeSnapshot,
} from '../features/operations/snapshots/snapshots';
import { isSnapshotName } from '../storage/files/snapshots';
import { formatOption, invalidValue } from './arguments';
import { example } from './help';

/** `kafka-lab snapshot`: saves states of the cluster next to its file, and restores them. */
export function addSnapshotCommand(program: Command, context: CliContext): void {
  const snapshot = program
    .command('snapshot')
    .description('save the cluster under a name, and return to it later')
    .addHelpText('after', example('kafka-lab snapshot save before-the-failure'));
  snapshot
    .command('save')
    .purpose('reads', { on: 'snapshot' })
    .argument('<name>', 'letters, digits, dots, dashes and underscores', snapshotName)
    .description('save the cluster as it is now')
    .option('--force', 'replace a snapshot with this name')
    .addHelpText('after', example('kafka-lab snapshot save healthy'))
    .action((name: string, options: { readonly force?: boolean }) => takeSnapshot(context, name, options));
  snapshot
    .command('restore')
    .purpose('changes', { on: 'snapshot' })
    .argument('<name>', 'a name from kafka-lab snapshot list', snapshotName)
    .description('return to a snapshot; the replaced cluster is kept until the next restore')
    .addHelpText('after', example('kafka-lab snapshot save healthy', 'kafka-lab snapshot restore healthy'))
    .action((name: string) => returnToSnapshot(context, name));
  snapshot
    .command('list')
    .purpose('reads')
    .description('list the snapshots of this cluster')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab snapshot list'))
    .action((options: FormatOption) => listSnapshots(context, options));
  snapshot
    .command('delete')
    .purpose('reads', { on: 'snapshot' })
    .argument('<name>', 'a name from kafka-lab snapshot list', snapshotName)
    .description('delete a snapshot')
    .addHelpText('after', example('kafka-lab snapshot save healthy', 'kafka-lab snapshot delete healthy'))
    .action((name: string) => removeSnapshot(context, name));
}

function snapshotName(text: string): string {
  if (!isSnapshotName(text)) throw invalidValue(['Use letters, digits, dots, dashes and underscores, 100 at most.']);
  return text;
}
