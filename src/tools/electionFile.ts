import { parseJson } from '../jvm/jackson';
import {
  JsonMappingError,
  type JsonMessageStyle,
  jsonField,
  jsonFields,
  jsonInt,
  jsonItems,
  jsonString,
} from '../jvm/kafkaJson';
import { adminExceptions, jacksonReleases } from '../parsing/toolVersion';
import { repeatedIn } from '../protocol/repeated';
import type { TopicPartition } from '../protocol/topicPartition';
import { Thrown } from './thrown';
import type { ToolContext } from './tool';

/** Messages about a file that the tool cannot use. */
export interface ElectionFileTexts {
  readonly empty: string;
  readonly noPartitions: string;
  readonly duplicates: (partitions: readonly string[]) => string;
  /** Later tools wrap these errors in a RuntimeException. */
  readonly wrapsCauses: boolean;
  readonly json: JsonMessageStyle;
}

/**
 * Reads {"partitions":[{"topic":"t","partition":0}]}: parseReplicaElectionData of the election tools.
 * @throws Thrown
 */
export function readElectionFile(
  context: ToolContext,
  path: string,
  texts: ElectionFileTexts,
): readonly TopicPartition[] {
  const { toolVersion } = context.profile;
  const refuse = (message: string) => new Thrown({ exception: adminExceptions[toolVersion].operation, message });
  const fail = (exception: string, message: string) =>
    new Thrown(
      texts.wrapsCauses
        ? { exception: 'java.lang.RuntimeException', message: `${exception}: ${message}` }
        : { exception, message },
    );
  const text = context.readFile(path);
  if (text === undefined) throw fail('java.io.IOException', `Unable to read file ${path}`);
  const root = parseJson(text, jacksonReleases[toolVersion]);
  if (root.kind === 'error') throw refuse(texts.empty);
  try {
    const list = jsonFields(root.value).get('partitions');
    if (!list) throw refuse(texts.noPartitions);
    const partitions = jsonItems(list).map((item) => {
      const fields = jsonFields(item);
      return {
        topic: jsonString(jsonField(fields, 'topic')),
        partition: jsonInt(jsonField(fields, 'partition'), texts.json),
      };
    });
    const names = partitions.map(({ topic, partition }) => `${topic}-${partition}`);
    const duplicates = [...repeatedIn(names)];
    if (duplicates.length > 0) throw refuse(texts.duplicates(duplicates));
    return partitions;
  } catch (error) {
    if (error instanceof JsonMappingError)
      throw fail('com.fasterxml.jackson.databind.JsonMappingException', error.message);
    throw error;
  }
}
