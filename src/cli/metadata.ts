import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { type MetadataLogOptions, printMetadataFiles, printMetadataLog } from '../features/views/metadata';
import { formatOption, nodeId, wholeNumber } from './arguments';
import { example } from './help';

/**
 * `kafka-lab metadata`. `log` prints the records of __cluster_metadata, newest last. The real tool for this is
 * kafka-dump-log --cluster-metadata-decoder. `files` lists a node's files of this log, as `ls` would on a real node.
 */
export function addMetadataCommand(program: Command, context: CliContext): void {
  const metadata = program
    .command('metadata')
    .description('show the metadata log of the KRaft quorum')
    .addHelpText('after', example('kafka-lab metadata log'));
  metadata
    .command('log')
    .purpose('reads')
    .description('print the records of __cluster_metadata, newest last')
    .option('--from <offset>', 'start at this offset', wholeNumber(0))
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab metadata log --from 40'))
    .action((options: MetadataLogOptions) => printMetadataLog(context, options));
  metadata
    .command('files')
    .purpose('reads', { on: 'node' })
    .argument('<id>', 'id of a broker or controller', nodeId)
    .description('list the metadata files of a node for kafka-dump-log and kafka-metadata-shell, newest last')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab metadata files 1'))
    .action((id: number, options: FormatOption) => printMetadataFiles(context, id, options));
}
