import type { JavaException } from '../../base/jvm/exception';
import { parseJson } from '../../base/jvm/jackson';
import {
  JsonMappingError,
  type JsonMessageStyle,
  jsonField,
  jsonFields,
  jsonInt,
  jsonItems,
  jsonString,
} from '../../base/jvm/kafkaJson';
import { duplicatesIn } from '../../base/protocol/duplicates';
import { partitionText, type TopicPartition } from '../../base/protocol/topicPartition';
import { jacksonReleases } from '../parsing/toolVersion';
import { runtimeException, unreadableFile } from './javaExceptions';
import { adminOperationException, Thrown } from './thrown';
import type { ToolCall } from './tool';

/** Messages about a file that the tool cannot use. */
export interface ElectionFileTexts {
  readonly invalidJson: string;
  readonly noPartitions: string;
  readonly duplicates: (partitions: readonly string[]) => string;
  /** Whether a RuntimeException wraps the error for an unreadable file, and a JsonMappingException (since 3.9). */
  readonly wrapsReadErrorsInRuntimeException: boolean;
  /** Whether errors about JSON values have the wording of Kafka's Scala code or of its Java code. */
  readonly jsonErrorWording: JsonMessageStyle;
}

/**
 * Reads a file like {"partitions":[{"topic":"t","partition":0}]} (parseReplicaElectionData of the election tools).
 * @throws Thrown with the real tool's Java exception, if the file is unreadable or invalid
 */
export function readElectionFile(context: ToolCall, path: string, texts: ElectionFileTexts): readonly TopicPartition[] {
  const { profile } = context;
  const wrapped = (thrown: JavaException) =>
    new Thrown(texts.wrapsReadErrorsInRuntimeException ? runtimeException(thrown) : thrown);
  const text = context.readFile(path);
  if (text === undefined) throw wrapped(unreadableFile(path));
  const root = parseJson(text, jacksonReleases[profile.toolVersion]);
  if (!root.ok) throw adminOperationException(profile, texts.invalidJson);
  try {
    const list = jsonFields(root.value).get('partitions');
    if (!list) throw adminOperationException(profile, texts.noPartitions);
    const partitions = jsonItems(list).map((item) => {
      const fields = jsonFields(item);
      return {
        topic: jsonString(jsonField(fields, 'topic')),
        partition: jsonInt(jsonField(fields, 'partition'), texts.jsonErrorWording),
      };
    });
    const duplicates = [...duplicatesIn(partitions.map(partitionText))];
    if (duplicates.length > 0) throw adminOperationException(profile, texts.duplicates(duplicates));
    return partitions;
  } catch (error) {
    if (!(error instanceof JsonMappingError)) throw error;
    throw wrapped({ exception: 'com.fasterxml.jackson.databind.JsonMappingException', message: error.message });
  }
}
