import { topicPartitionHash } from '../../../base/jvm/hashOrder';
import { scalaMutableOrder } from '../../../base/jvm/scalaOrder';
import { BinaryReader, BufferUnderflow } from '../../../base/protocol/binary';
import type { LogRecord } from '../../../base/protocol/records';
import { nullPointerException } from '../javaExceptions';
import { Thrown } from '../thrown';
import { type Content, type RecordType, readKeyText } from './internalRecords';
import { type DumpRules, tombstoneText } from './versions';

const stateNames = ['Empty', 'Ongoing', 'PrepareCommit', 'PrepareAbort', 'CompleteCommit', 'CompleteAbort', 'Dead'];

/** The only type of record in __transaction_state. */
export const transactionType: RecordType = {
  highestVersion: 1,
  readKey: (reader) => ({ transactionalId: readKeyText(reader, 'transactionalId') }),
  readValue,
};

/** A TransactionLogValue with Kafka's field names, in Kafka's order. Missing tagged fields are undefined. */
function readValue(reader: BinaryReader, version: number) {
  const isFlexible = version > 0;
  const array = <T>(read: () => T): T[] | null => {
    const length = isFlexible ? reader.unsignedVarint() - 1 : reader.int32();
    const items: T[] = [];
    while (items.length < length) items.push(read());
    return length < 0 ? null : items;
  };
  const readTags = () => {
    const tags = new Map<number, BinaryReader>();
    for (let count = isFlexible ? reader.unsignedVarint() : 0; count > 0; count--)
      tags.set(reader.unsignedVarint(), new BinaryReader(reader.readBytes(reader.unsignedVarint())));
    return tags;
  };
  const producerId = reader.int64();
  const fields = {
    producerEpoch: reader.int16(),
    transactionTimeoutMs: reader.int32(),
    transactionStatus: reader.int8(),
    transactionPartitions: array(() => {
      const topic = isFlexible ? reader.compactText() : (reader.text() ?? '');
      const partitionIds = array(() => reader.int32()) ?? [];
      readTags();
      return { topic, partitionIds };
    }),
    transactionLastUpdateTimestampMs: reader.int64(),
    transactionStartTimestampMs: reader.int64(),
  };
  const tags = readTags();
  const [previousProducerId, nextProducerId] = [tags.get(0)?.int64(), tags.get(1)?.int64()];
  return { producerId, previousProducerId, nextProducerId, ...fields, clientTransactionVersion: tags.get(2)?.int16() };
}

/**
 * A record of __transaction_state before 4.0 (TransactionLog.formatRecordKeyAndValue).
 * @throws Thrown if the key is missing, the data is too short, or the release rejects the version of the key or value
 */
export function scalaTransactionContent(record: LogRecord, rules: DumpRules): Content {
  try {
    return scalaContent(record, rules);
  } catch (error) {
    if (!(error instanceof BufferUnderflow)) throw error;
    throw new Thrown({ exception: 'java.nio.BufferUnderflowException', message: null });
  }
}

function scalaContent({ key, value }: LogRecord, rules: DumpRules): Content {
  if (!key)
    throw new Thrown(nullPointerException('Cannot invoke "java.nio.ByteBuffer.getShort()" because "buffer" is null'));
  const unknownVersion = (version: number, part: string) =>
    new Thrown({
      exception: 'java.lang.IllegalStateException',
      message: `Unknown version ${version} from the transaction log ${part}`,
    });
  const keyReader = new BinaryReader(key);
  const keyVersion = keyReader.int16();
  // With 'strict-text', the tool throws for any key or value whose version is not 0.
  const knowsOnlyVersion0 = rules.transactionFormat === 'strict-text';
  if (keyVersion !== 0) {
    if (knowsOnlyVersion0) throw unknownVersion(keyVersion, 'message');
    return { key: `unknown::version=${keyVersion}` };
  }
  const keyText = `transaction_metadata::transactionalId=${readKeyText(keyReader, 'transactionalId')}`;
  if (!value) return { key: keyText, payload: tombstoneText };
  const reader = new BinaryReader(value);
  const version = reader.int16();
  if (version < 0 || version > (knowsOnlyVersion0 ? 0 : transactionType.highestVersion))
    throw unknownVersion(version, 'message value');
  const data = readValue(reader, version);
  const partitions = scalaMutableOrder(
    (data.transactionPartitions ?? []).flatMap(({ topic, partitionIds }) => partitionIds.map((id) => ({ topic, id }))),
    ({ topic, id }) => topicPartitionHash(topic, id),
  ).map(({ topic, id }) => `${topic}-${id}`);
  return {
    key: keyText,
    payload:
      `producerId:${data.producerId},producerEpoch:${data.producerEpoch},` +
      `state=${stateNames[data.transactionStatus]},partitions=[${partitions.join()}],` +
      `txnLastUpdateTimestamp=${data.transactionLastUpdateTimestampMs},txnTimeoutMs=${data.transactionTimeoutMs}`,
  };
}
