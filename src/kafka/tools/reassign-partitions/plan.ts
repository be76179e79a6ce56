import {
  javaHashMapOrder,
  javaIntHashSetOrder,
  javaStringHash,
  javaTopicPartitionOrder,
  topicPartitionHash,
} from '../../../base/jvm/hashOrder';
import { parseJson } from '../../../base/jvm/jackson';
import { jsonField, jsonFields, jsonInt, jsonItems, jsonList, jsonString } from '../../../base/jvm/kafkaJson';
import { parseJavaInt } from '../../../base/jvm/numbers';
import { partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import { javaSplit } from '../../parsing/javaSplit';
import { jacksonReleases } from '../../parsing/toolVersion';
import { requireJsonVersion, wrapJsonErrors } from '../inputFiles';
import { adminOperationException, commandFailed, Thrown } from '../thrown';
import type { ToolCall } from '../tool';
import { duplicates, type Replica } from './partitions';
import { type ReassignVersion, versions } from './versions';

/** The current or the planned replicas of a partition. */
export interface PartitionAssignment extends TopicPartition {
  readonly replicas: readonly number[];
}

/** A replica with its new log directory. */
export interface LogDirMove extends Replica {
  readonly logDir: string;
}

/** The content of a reassignment file. */
export interface Plan {
  /** The new replicas of each partition, in the file's order. */
  readonly targets: readonly PartitionAssignment[];
  /** The replicas for which the file names a log directory other than "any". */
  readonly moves: readonly LogDirMove[];
}

/** In a plan, this name lets the broker choose the log directory. */
export const anyLogDir = 'any';

/** Reads a reassignment file (ReassignPartitionsCommand.parsePartitionReassignmentData). */
export function readPlan({ profile }: ToolCall, text: string): Plan {
  const version = versions[profile.toolVersion];
  const parsed = parseJson(text, jacksonReleases[profile.toolVersion]);
  if (!parsed.ok) {
    const { exception, text: message } = parsed.error;
    throw adminOperationException(profile, message, { exception, message });
  }
  return wrapJsonErrors(() => {
    const fields = jsonFields(parsed.value);
    requireJsonVersion(profile, fields, version.jsonErrorWording);
    const targets: PartitionAssignment[] = [];
    const moves = new Map<string, LogDirMove>();
    const entries = fields.get('partitions');
    for (const entry of entries ? jsonItems(entries) : []) {
      const entryFields = jsonFields(entry);
      const topic = jsonString(jsonField(entryFields, 'topic'));
      const partition = jsonInt(jsonField(entryFields, 'partition'), version.jsonErrorWording);
      const replicas = jsonList(jsonField(entryFields, 'replicas'), version.jsonErrorWording, (id) =>
        jsonInt(id, version.jsonErrorWording),
      );
      const logDirsNode = entryFields.get('log_dirs');
      const logDirs = logDirsNode
        ? jsonList(logDirsNode, version.jsonErrorWording, jsonString)
        : replicas.map(() => anyLogDir);
      if (replicas.length !== logDirs.length) {
        const list = (items: readonly unknown[]) =>
          version.collections === 'scala' ? `List(${items.join(', ')})` : `[${items.join(', ')}]`;
        throw commandFailed(
          profile,
          `Size of replicas list ${list(replicas)} is different from size of log dirs list ${list(logDirs)} for ` +
            `partition ${topic}-${partition}`,
        );
      }
      targets.push({ topic, partition, replicas });
      for (const [index, broker] of replicas.entries()) {
        const logDir = logDirs[index]!;
        if (logDir !== anyLogDir) moves.set(`${topic}-${partition}-${broker}`, { topic, partition, broker, logDir });
      }
    }
    return { targets, moves: [...moves.values()] };
  });
}

/** Reads a reassignment file and checks that it can be executed (parseExecuteAssignmentArgs). */
export function readExecutablePlan(context: ToolCall, text: string): Plan {
  const { profile } = context;
  const version = versions[profile.toolVersion];
  const plan = readPlan(context, text);
  const { targets } = plan;
  if (targets.length === 0) throw commandFailed(profile, 'Partition reassignment list cannot be empty');
  if (targets.some(({ replicas }) => replicas.length === 0))
    throw commandFailed(profile, 'Partition replica list cannot be empty');
  const byName = new Map(targets.map((target) => [partitionText(target), target]));
  const hash = (name: string) => topicPartitionHash(byName.get(name)!.topic, byName.get(name)!.partition);
  const javaOrder = (names: readonly string[]) =>
    javaTopicPartitionOrder(names.map((name) => byName.get(name)!)).map(partitionText);
  // The message lists the duplicates in the order of the tool's set: by `hash` in Scala, by `javaOrder` in Java.
  const repeatedNames = duplicates(version, targets.map(partitionText), hash, javaOrder);
  if (repeatedNames.length > 0)
    throw commandFailed(profile, `Partition reassignment contains duplicate topic partitions: ${repeatedNames.join()}`);
  const invalidTargets = targets
    .map((target) => ({ target, repeatedIds: duplicateBrokers(version, target.replicas) }))
    .filter(({ repeatedIds }) => repeatedIds.length > 0);
  if (invalidTargets.length > 0) {
    const list = invalidTargets
      .map(({ target, repeatedIds }) => `${partitionText(target)} contains multiple entries for ${repeatedIds.join()}`)
      .join('. ');
    throw commandFailed(profile, `Partition replica lists may not contain duplicate entries: ${list}`);
  }
  return plan;
}

/** Reads the topics and the brokers for --generate (parseGenerateAssignmentArgs). */
export function readMoveRequest(
  { profile }: ToolCall,
  text: string,
  brokerList: string,
): { readonly topics: readonly string[]; readonly brokers: readonly number[] } {
  const version = versions[profile.toolVersion];
  const brokers = javaSplit(brokerList, ',').map((id) => {
    const parsed = parseJavaInt(id);
    if (!parsed.ok) throw new Thrown(parsed.error);
    return parsed.value;
  });
  const repeatedIds = duplicateBrokers(version, brokers);
  if (repeatedIds.length > 0)
    throw commandFailed(profile, `Broker list contains duplicate entries: ${version.duplicateList(repeatedIds)}`);
  const topics = readTopics(profile, text);
  const repeatedTopics = duplicates(version, topics, javaStringHash, (names) => javaHashMapOrder(names));
  if (repeatedTopics.length > 0)
    throw commandFailed(
      profile,
      `List of topics to reassign contains duplicate entries: ${version.duplicateList(repeatedTopics)}`,
    );
  return { topics, brokers };
}

function readTopics(profile: ToolCall['profile'], text: string): readonly string[] {
  const version = versions[profile.toolVersion];
  const parsed = parseJson(text, jacksonReleases[profile.toolVersion]);
  if (!parsed.ok) throw adminOperationException(profile, 'The input string is not a valid JSON');
  return wrapJsonErrors(() => {
    const fields = jsonFields(parsed.value);
    requireJsonVersion(profile, fields, version.jsonErrorWording);
    const entries = fields.get('topics');
    return (entries ? jsonItems(entries) : []).map((entry) => jsonString(jsonField(jsonFields(entry), 'topic')));
  });
}

function duplicateBrokers(version: ReassignVersion, ids: readonly number[]): readonly number[] {
  return duplicates(version, ids, /* hash */ (id) => id, javaIntHashSetOrder);
}
