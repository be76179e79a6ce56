import { factsByRelease } from '../../../base/profiles/releases';
import type { ArgparseArgument, ArgparseParser } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { serverOrControllerGroup } from '../sharedOptions';

const dryRun = {
  flags: ['--dry-run'],
  action: 'store-true',
  help: 'True if we should print what would be done, but not do it.',
} as const;

const unregister = {
  flags: ['--unregister'],
  action: 'store-true',
  help: 'If set, also unregister the controller after successfully removing it from the voter set.',
} as const;

const parserOf = (commandConfigHelp: string, ...removalOptions: readonly ArgparseArgument[]): ArgparseParser => ({
  defaultHelp: true, // The help text of each argument ends in "(default: x)".
  description: 'This tool describes kraft metadata quorum status.',
  arguments: [serverOrControllerGroup('Kafka controllers'), { flags: ['--command-config'], help: commandConfigHelp }],
  commands: {
    parsers: [
      {
        name: 'describe',
        help: 'Describe the metadata quorum info',
        arguments: [
          {
            title: 'Status',
            arguments: [
              {
                flags: ['--status'],
                action: 'store-true',
                help:
                  'A short summary of the quorum status and the other provides detailed information about the ' +
                  'status of replication.',
              },
            ],
          },
          {
            title: 'Replication',
            arguments: [
              {
                flags: ['--replication'],
                action: 'store-true',
                help: 'Detailed information about the status of replication',
              },
              { flags: ['--human-readable'], action: 'store-true', help: 'Human-readable output' },
            ],
          },
        ],
      },
      { name: 'add-controller', help: 'Add a controller to the KRaft controller cluster', arguments: [dryRun] },
      {
        name: 'remove-controller',
        help: 'Remove a controller from the KRaft controller cluster',
        arguments: [
          {
            flags: ['--controller-id', '-i'],
            type: 'Integer',
            required: true,
            help: 'The id of the controller to remove.',
          },
          {
            flags: ['--controller-directory-id', '-d'],
            required: true,
            help: 'The directory ID of the controller to remove.',
          },
          dryRun,
          ...removalOptions,
        ],
      },
    ],
  },
});

const commandConfig = 'Property file containing configs to be passed to Admin Client.';
const addControllerNote = 'For add-controller, the file is used to specify the controller properties as well.';
const commandConfig41 = `${commandConfig} ${addControllerNote}`;

interface MetadataQuorumVersion {
  readonly parser: ArgparseParser;
  /** An unknown directory id, as in a static quorum, is printed as null. If false, the field is omitted. */
  readonly showsUnknownDirectory: boolean;
  /** The end of the error about a missing --command-config file. */
  readonly missingFileText: string;
  /** The text between the verb and "KRaft controller" in the output of remove-controller. */
  readonly gapAfterVerb: string;
}

/**
 * Differences between the releases of kafka-metadata-quorum. The entry '2.8' describes the releases before 4.1. Kafka
 * 2.8 does not have this tool, but every table must start with '2.8'.
 */
export const versions = factsByRelease<MetadataQuorumVersion>({
  '2.8': {
    parser: parserOf(commandConfig),
    showsUnknownDirectory: true,
    missingFileText: 'does not exists!',
    gapAfterVerb: '  ',
  },
  '4.1': {
    parser: parserOf(commandConfig41),
    showsUnknownDirectory: false,
  },
  '4.4': { parser: parserOf(commandConfig41, unregister), missingFileText: 'does not exist.', gapAfterVerb: ' ' },
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  actions: { describe: 'reads', 'add-controller': 'changes', 'remove-controller': 'changes' },
  effect: 'reads',
  trialOption: 'dry-run',
  targets: ['controller-id'],
};
