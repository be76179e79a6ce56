import { type Command, Option } from 'commander';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import type { LogOptions } from '../features/views/logs';
import { logFiles } from '../sim/nodeLogs/templates';
import { logLevels } from '../sim/nodeLogs/texts';
import { formatOption, wholeNumber } from './arguments';
import { example } from './help';

/** `kafka-lab log`: the log files of a node, in the format of its release. */
export function addLogCommand(program: Command, context: CliContext): void {
  program
    .command('log')
    .purpose('reads', { on: 'node' })
    .argument('[node]', 'id of a broker or controller', wholeNumber(0))
    .description("print a node's server.log; for a KRaft controller also its controller.log")
    .addOption(new Option('--file <name>', 'print only this file').choices(logFiles))
    .addOption(new Option('-f, --follow', 'keep running and print new lines').conflicts('format'))
    .option('-n, --last <n>', 'only the last n lines', wholeNumber(0))
    .addOption(new Option('--level <level>', 'only lines of this level or a higher one').choices(logLevels))
    .option('--grep <text>', 'only lines that contain this text')
    .addOption(
      new Option('--dir <folder>', 'write the files of all nodes into FOLDER/ID').conflicts([
        'follow',
        'last',
        'format',
      ]),
    )
    .addOption(formatOption())
    .addHelpText(
      'after',
      example(
        'kafka-lab log 2',
        'kafka-lab log 1 --level WARN',
        'kafka-lab log 1 --file state-change.log --last 5',
        'kafka-lab log --dir logs',
      ),
    )
    .action(async (id: number | undefined, options: LogOptions) => {
      const { printLog, writeLogs } = await import('../features/views/logs');
      if (options.dir !== undefined) writeLogs(context, id, options.dir, options);
      else if (id !== undefined) await printLog(context, id, options);
      else throw new CliUsageError(['name a node, such as kafka-lab log 1, or a folder with --dir']);
    });
}
