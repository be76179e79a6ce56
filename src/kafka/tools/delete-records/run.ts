import { throwableText } from '../../../base/jvm/exception';
import { javaTopicPartitionOrder } from '../../../base/jvm/hashOrder';
import { parseJson } from '../../../base/jvm/jackson';
import { jsonNodeText } from '../../../base/jvm/jacksonText';
import type { JsonNode } from '../../../base/jvm/jsonNode';
import { JsonMappingError, jsonField, jsonFields, jsonItems, jsonString } from '../../../base/jvm/kafkaJson';
import { duplicatesIn } from '../../../base/protocol/duplicates';
import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { type RecordsToDelete, deleteRecords as requestDeletion } from '../../clients/admin/records';
import type { AdminClient } from '../../clients/adminClient';
import { exceptionOf } from '../../clients/exceptions';
import { jacksonReleases } from '../../parsing/toolVersion';
import { openAdmin } from '../adminSession';
import { readTextFile, wrapJsonErrors } from '../inputFiles';
import { runCommand } from '../runCommand';
import { adminOperationException, commandFailed } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolOutput } from '../tool';
import { parseDeleteRecordsOptions } from './options';

/** kafka-delete-records (org.apache.kafka.tools.DeleteRecordsCommand; in 2.8 kafka.admin.DeleteRecordsCommand). */
export const deleteRecords: Tool<BasicContext> = (context) =>
  runCommand(context, parseDeleteRecordsOptions(context.argv, context.profile), function* (options) {
    const admin = openAdmin(context, options.bootstrapServer, options.commandConfig);
    const text = readTextFile(context, options.offsetJsonFile);
    yield* deleteAndPrint(
      context,
      admin,
      wrapJsonErrors(() => readDeletions(context, text)),
    );
  });

function* deleteAndPrint(
  context: ToolOutput,
  admin: AdminClient,
  deletions: readonly RecordsToDelete[],
): Waiting<void> {
  context.out('Executing records delete operation');
  const results = yield* requestDeletion(admin, javaTopicPartitionOrder(deletions));
  context.out('Records delete operation completed:');
  for (const { topic, partition, lowWatermark, ...failure } of results) {
    const outcome =
      failure.errorCode === 'NONE' ? `low_watermark: ${lowWatermark}` : `error: ${throwableText(exceptionOf(failure))}`;
    if (failure.errorCode !== 'NONE') context.reportProblem?.({ thrown: exceptionOf(failure) });
    context.out(`partition: ${topic}-${partition}\t${outcome}`);
  }
}

/**
 * Reads {"partitions":[{"topic":"t","partition":0,"offset":1}],"version":1} (parseOffsetJsonStringWithoutDedup).
 */
function readDeletions({ profile }: ToolCall, text: string): readonly RecordsToDelete[] {
  const parsed = parseJson(text, jacksonReleases[profile.toolVersion]);
  // 'missing' is Jackson's MissingNode, the result for an empty file.
  if (!parsed.ok || parsed.value.kind === 'missing')
    throw adminOperationException(profile, 'The input string is not a valid JSON');
  const root = jsonFields(parsed.value);
  const versionNode = root.get('version');
  const version = versionNode ? jsonInteger(versionNode, 'Integer') : 1;
  if (version !== 1) throw adminOperationException(profile, `Not supported version field value ${version}`);
  const partitions = root.get('partitions');
  if (!partitions) throw adminOperationException(profile, 'Missing partitions field');
  const deletions = jsonItems(partitions).map((item) => {
    const fields = jsonFields(item);
    return {
      topic: jsonString(jsonField(fields, 'topic')),
      partition: jsonInteger(jsonField(fields, 'partition'), 'Integer'),
      beforeOffset: jsonInteger(jsonField(fields, 'offset'), 'Long'),
    };
  });
  const duplicates = [...duplicatesIn(deletions.map(partitionText))];
  if (duplicates.length > 0)
    throw commandFailed(profile, `Offset json file contains duplicate topic partitions: ${duplicates.join()}`);
  return deletions;
}

function jsonInteger(node: JsonNode, javaType: 'Integer' | 'Long'): number {
  if (node.kind === 'number' && node.type !== 'double') return Number(node.text);
  throw new JsonMappingError(`Expected \`${javaType}\` value, received ${jsonNodeText(node)}`);
}
