import { parseCommandLine } from '../../parsing/commandLine';
import { defaultOptions, text } from '../../parsing/joptOption';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import type { ToolProfile } from '../../parsing/toolVersion';

export interface DeleteRecordsOptions {
  readonly bootstrapServer: string;
  readonly commandConfig: string | undefined;
  /** Path of a file like {"version":1,"partitions":[{"topic":"t","partition":0,"offset":3}]}. */
  readonly offsetJsonFile: string;
}

const options = [
  ...defaultOptions,
  text('bootstrap-server', 'server(s) to use for bootstrapping', 'REQUIRED: brokers to connect to.'),
  text('command-config', 'command config property file path', 'Properties file for the admin client.'),
  text(
    'offset-json-file',
    'Offset json file path',
    'REQUIRED: JSON file with the first offset to keep of each ' +
      'partition:\n{"version":1,"partitions":[{"topic":"t",\n "partition":0,"offset":3}]}',
  ),
] as const;

/** Reads the arguments of kafka-delete-records (DeleteRecordsCommandOptions), the same in all versions. */
export function parseDeleteRecordsOptions(
  argv: readonly string[],
  profile: ToolProfile,
): ParseOutcome<DeleteRecordsOptions> {
  return parseCommandLine(argv, profile, {
    options,
    read: (line): DeleteRecordsOptions => {
      line.exitIfHelpOrVersion(
        'This tool helps to delete records of the given partitions down to the specified offset.',
      );
      line.require('bootstrap-server', 'offset-json-file');
      const connection = {
        commandConfig: line.text('command-config'),
        bootstrapServer: line.text('bootstrap-server')!,
      };
      line.endOptionChecks(); // Later exceptions count as errors of the command, not of its options.
      return { ...connection, offsetJsonFile: line.text('offset-json-file')! };
    },
  });
}

export const syntax: ToolSyntax = {
  grammar: () => options,
  effect: 'changes',
};
