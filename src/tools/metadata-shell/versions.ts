import type { ArgparseCommand, ArgparseParser, ArgparsePositional } from '../../parsing/argparseParser';
import { factsByRelease } from '../../profiles/releases';

const command = { name: 'command', takes: 'any', help: 'The command to run.' } as const;

interface MetadataShellVersion {
  readonly parser: ArgparseParser;
  /** The directory /image (Kafka's MetadataImage) shows the state of the migration from ZooKeeper. */
  readonly showsMigrationState: boolean;
  /** A broker's registration shows its cordoned directories, which get no new replicas. */
  readonly showsCordonedDirectories: boolean;
  /** metadata.version is printed as an Optional, because a MetadataImage may have none. */
  readonly wrapsMetadataVersion: boolean;
  /** An access control entry is a Java record, which prints [] instead of (). */
  readonly isAclJavaRecord: boolean;
  /** The command `tree` throws at an entry that is listed but has no node, such as the default quota. */
  readonly treeFailsOnEmptyNode: boolean;
}

const description = 'The Apache Kafka metadata shell';
const snapshot = { flags: ['--snapshot', '-s'], metavar: 'SNAPSHOT' } as const;

const earlyParser: ArgparseParser = {
  defaultHelp: true,
  description,
  arguments: [{ ...snapshot, help: 'The snapshot file to read.' }],
  positional: command,
};

/**
 * The differences between the releases of kafka-metadata-shell. An entry applies until the next one changes it. So the
 * entry '2.8' is also for releases up to 4.0. The shell of 2.8 itself cannot read a log.
 */
export const versions = factsByRelease<MetadataShellVersion>({
  '2.8': {
    parser: earlyParser,
    showsMigrationState: true,
    showsCordonedDirectories: false,
    wrapsMetadataVersion: false,
    isAclJavaRecord: false,
    treeFailsOnEmptyNode: true,
  },
  '4.1': {
    parser: {
      ...earlyParser,
      arguments: [{ ...snapshot, required: true, help: 'The metadata snapshot file to read.' }],
    },
    showsMigrationState: false,
    wrapsMetadataVersion: true,
  },
  '4.3': { showsCordonedDirectories: true, isAclJavaRecord: true, treeFailsOnEmptyNode: false },
});

/** A positional argument. 'any' means zero or more words, and 'some' means at least one. */
const paths = (name: string, takes: 'any' | 'some', help: string): ArgparsePositional => ({ name, takes, help });
const define = (name: string, help: string, positional?: ArgparsePositional): ArgparseCommand => ({
  name,
  help,
  arguments: [],
  withoutHelp: true,
  ...(positional && { positional }),
});

/** The shell's own commands (Commands.TYPES). */
export const commands: readonly ArgparseCommand[] = [
  define('cat', 'Show the contents of metadata files.', paths('targets', 'some', 'The metadata files to display.')),
  define('cd', 'Set the current working directory.', {
    name: 'target',
    takes: 'optional',
    help: 'The directory to change to.',
  }),
  define('exit', 'Exit the metadata shell.'),
  define('find', 'Search for nodes in the directory hierarchy.', paths('paths', 'any', 'The paths to start at.')),
  define('help', 'Display this help message.'),
  define('history', 'Print command history.', {
    name: 'numEntriesToShow',
    takes: 'optional',
    type: 'Integer',
    help: 'The number of entries to show.',
  }),
  define('ls', 'List metadata nodes.', paths('targets', 'any', 'The metadata node paths to list.')),
  define('man', 'Show the help text for a specific command.', {
    name: 'cmd',
    takes: 'one',
    help: 'The command to get help text for.',
  }),
  define('pwd', 'Print the current working directory.'),
  define(
    'tree',
    'Show the contents of metadata nodes in a tree structure.',
    paths('targets', 'some', 'The metadata nodes to display.'),
  ),
];

/** Commands that can also be given as arguments of the tool. */
export const nonInteractiveCommands: readonly ArgparseCommand[] = commands.filter(({ name }) =>
  ['cat', 'find', 'ls', 'tree'].includes(name),
);
