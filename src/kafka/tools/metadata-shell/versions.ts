import { factsByRelease } from '../../../base/profiles/releases';
import type { ArgparseCommand, ArgparseParser, ArgparsePositional } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';

const command = { name: 'command', wordCount: 'any', help: 'The command to run.' } as const;

interface MetadataShellVersion {
  readonly parser: ArgparseParser;
  /** The directory /image (Kafka's MetadataImage) shows the state of the migration from ZooKeeper. */
  readonly showsMigrationState: boolean;
  /** A broker's registration shows its cordoned directories, which get no new replicas. */
  readonly showsCordonedDirectories: boolean;
  /** metadata.version is printed as an Optional, because a MetadataImage may have none. */
  readonly printsMetadataVersionAsOptional: boolean;
  /** An access control entry is a Java record, which prints [] instead of (). */
  readonly printsAclInSquareBrackets: boolean;
  /** The command `tree` throws at an entry that is listed but has no node, such as the default quota. */
  readonly treeFailsOnEmptyNode: boolean;
}

const description = 'The Apache Kafka metadata shell';
const snapshot = { flags: ['--snapshot', '-s'], metavar: 'SNAPSHOT' } as const;

const earlyParser: ArgparseParser = {
  defaultHelp: true, // The help text of each argument ends in "(default: x)".
  description,
  arguments: [{ ...snapshot, help: 'The snapshot file to read.' }],
  positional: command,
};

/**
 * The differences between the releases of kafka-metadata-shell. An entry applies until the next one changes it. So the
 * entry '2.8' is also for releases up to 4.0. In Kafka 2.8 itself, the shell cannot read a metadata log.
 */
export const versions = factsByRelease<MetadataShellVersion>({
  '2.8': {
    parser: earlyParser,
    showsMigrationState: true,
    showsCordonedDirectories: false,
    printsMetadataVersionAsOptional: false,
    printsAclInSquareBrackets: false,
    treeFailsOnEmptyNode: true,
  },
  '4.1': {
    parser: {
      ...earlyParser,
      arguments: [{ ...snapshot, required: true, help: 'The metadata snapshot file to read.' }],
    },
    showsMigrationState: false,
    printsMetadataVersionAsOptional: true,
  },
  '4.3': { showsCordonedDirectories: true, printsAclInSquareBrackets: true, treeFailsOnEmptyNode: false },
});

const pathsArgument = (name: string, wordCount: 'any' | 'at-least-one', help: string): ArgparsePositional => ({
  name,
  wordCount,
  help,
});
const shellCommand = (name: string, help: string, positional?: ArgparsePositional): ArgparseCommand => ({
  name,
  help,
  arguments: [],
  withoutHelp: true, // The command has no option --help.
  ...(positional && { positional }),
});

/** The shell's own commands (Commands.TYPES). */
export const commands: readonly ArgparseCommand[] = [
  shellCommand(
    'cat',
    'Show the contents of metadata files.',
    pathsArgument('targets', 'at-least-one', 'The metadata files to display.'),
  ),
  shellCommand('cd', 'Set the current working directory.', {
    name: 'target',
    wordCount: 'at-most-one',
    help: 'The directory to change to.',
  }),
  shellCommand('exit', 'Exit the metadata shell.'),
  shellCommand(
    'find',
    'Search for nodes in the directory hierarchy.',
    pathsArgument('paths', 'any', 'The paths to start at.'),
  ),
  shellCommand('help', 'Display this help message.'),
  shellCommand('history', 'Print command history.', {
    name: 'numEntriesToShow',
    wordCount: 'at-most-one',
    type: 'Integer',
    help: 'The number of entries to show.',
  }),
  shellCommand('ls', 'List metadata nodes.', pathsArgument('targets', 'any', 'The metadata node paths to list.')),
  shellCommand('man', 'Show the help text for a specific command.', {
    name: 'cmd',
    wordCount: 'one',
    help: 'The command to get help text for.',
  }),
  shellCommand('pwd', 'Print the current working directory.'),
  shellCommand(
    'tree',
    'Show the contents of metadata nodes in a tree structure.',
    pathsArgument('targets', 'at-least-one', 'The metadata nodes to display.'),
  ),
];

/** Commands that can also be given as arguments of the tool. */
export const nonInteractiveCommands: readonly ArgparseCommand[] = commands.filter(({ name }) =>
  ['cat', 'find', 'ls', 'tree'].includes(name),
);

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  // The words after the options are a command of the shell.
  refine: ({ options, strayWords }) => ({
    options,
    verbs: strayWords.slice(0, 1),
    operands: strayWords.slice(1),
    strayWords: [],
  }),
  effect: 'reads',
  isEndless: true,
};
