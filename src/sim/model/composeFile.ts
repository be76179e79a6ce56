import { lastZooKeeperProfile } from '../../base/profiles/profiles';
import { fixedCommand, type Message, type Phrase } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';

// What is stored about a compose file has no sentences. This file gives the sentence for each stored cause.

/** The files of a project. A stored line counts through all of them, as if they were one file. */
export interface ProjectFiles {
  /** The path of the compose file. */
  readonly file: string;
  /** The files that override it. Each one begins after `lineOffset` lines. */
  readonly overrides?: readonly { readonly file: string; readonly lineOffset: number }[] | undefined;
}

/** The file of a stored line, and the line in that file. */
export function placeOf(files: ProjectFiles, line: number): { readonly file: string; readonly line: number } {
  const override = files.overrides?.findLast(({ lineOffset }) => line > lineOffset);
  return { file: override?.file ?? files.file, line: line - (override?.lineOffset ?? 0) };
}

/** A text about a line. */
export function atLine(files: ProjectFiles, storedLine: number, text: Phrase): Message {
  const { file, line } = placeOf(files, storedLine);
  return ['{0}: {1}', `${file}:${line}`, text];
}

/** What Docker Compose refuses. */
export const refusalKinds = ['unknown-key', 'undefined', 'missing-file'] as const;
/** What has no effect: a key that kafka-lab does not simulate, or a variable that the image does not read. */
export const remarkKinds = ['not-simulated', 'unread-variable'] as const;

/** A line of a compose file that the user should look at. */
export interface Finding {
  readonly kind: (typeof refusalKinds)[number] | (typeof remarkKinds)[number];
  /** Empty at the top level of the file. */
  readonly service: string;
  /** The key, the variable, the file, or the section with the undefined name. */
  readonly name: string;
  readonly line: number;
}

/** Whether Docker Compose refuses the file because of this finding. */
export function isRefusal({ kind }: Finding): boolean {
  return refusalKinds.some((each) => each === kind);
}

export function findingText({ kind, name }: Finding): Message {
  const sentences = {
    'unknown-key': 'Docker Compose refuses the file: it knows no key {0} here',
    undefined: 'Docker Compose refuses the file: {0} is not defined',
    'missing-file': 'Docker Compose refuses the file: there is no file {0}',
    'not-simulated': 'kafka-lab does not simulate {0}',
    'unread-variable': "{0} has no effect. Only Bitnami's image reads KAFKA_CFG_*",
  } as const;
  return [sentences[kind], name];
}

/** The exits at the start that need more explanation than the output of the image's script. */
export const exitCauses = [
  'kafka-4',
  'latest-is-kafka-4',
  'cfg-prefix',
  'controller-on-any',
  'own-cluster-id',
] as const;

/** Each start of a container ends at once: a check fails, or its command is a short job (code 0). */
export interface StartExit {
  readonly code: number;
  readonly cause?: (typeof exitCauses)[number] | undefined;
  /** What the image's script prints. */
  readonly output?: string | undefined;
  /** The Kafka setting that causes the exit. */
  readonly setting?: string | undefined;
  readonly line: number;
  /** Release 1.1.0 stored a sentence and its value in place of `cause`. The value is the image for 'kafka-4'. */
  readonly reason?: readonly string[] | undefined;
}

/** The explanation of an exit for the user. @param initCommand reads the compose file again */
export function exitReason(
  { code, cause, output = '', reason }: StartExit,
  image: string,
  initCommand: string,
): Message {
  if (code === 0) return ['its command has ended'];
  switch (reason?.[1] === image ? 'kafka-4' : cause) {
    case 'kafka-4':
      return kafka4Reason(image);
    case 'latest-is-kafka-4':
      return ['{0}. {1}', kafka4Reason(image), olderImageAdvice(initCommand)];
    case 'cfg-prefix':
      return ["{0} does not read KAFKA_CFG_*. Only Bitnami's image does. Write KAFKA_ in place of KAFKA_CFG_", image];
    case 'controller-on-any':
      return [
        'Kafka 3.9.0 refuses a controller listener on the nonroutable meta-address 0.0.0.0. Leave its host empty',
      ];
    case 'own-cluster-id':
      return ['it formats its storage with a random cluster id. Give all nodes the same KAFKA_KRAFT_CLUSTER_ID'];
    default:
      return ["the image's start script exits: {0}", output];
  }
}

/** Why a broker for ZooKeeper exits with this image. */
export function kafka4Reason(image: string): Message {
  return ['{0} has Kafka 4, which cannot use ZooKeeper. Use the tag 7.9.1 (Confluent) or 3.9', image];
}

/** @param initCommand a command that reads the compose file, without --profile and --force */
export function olderImageAdvice(initCommand: Phrase): Message {
  const options = `--profile ${lastZooKeeperProfile} --force`;
  return ['To start the file with Kafka 3.9: {0}', ['{0} {1}', initCommand, options]];
}

/** `kafka-lab migrate` edits the settings of the nodes, which a compose file would overwrite. */
export const composeMigrationMessage: Message = [
  'kafka-lab cannot migrate a compose file to KRaft. To try a migration, run this in an empty folder: {0}, then {1}',
  shellLine`kafka-lab init --profile ${lastZooKeeperProfile}`,
  'kafka-lab migrate next',
];

/** Why the tools fail in a container with the variable JMX_PORT. */
export function jmxAdvice(container: string): Message {
  return [
    'Kafka holds JMX_PORT, so the tools fail in its container. Use: {0}',
    fixedCommand`docker exec -e JMX_PORT= ${container} ...`,
  ];
}
