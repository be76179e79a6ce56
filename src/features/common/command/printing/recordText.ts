import { BinaryReader, BufferUnderflow } from '../../../../base/protocol/binary';
import type { LogRecord } from '../../../../base/protocol/records';
import { partitionText } from '../../../../base/protocol/topicPartition';
import { unlessThrown } from '../../../../base/unlessFailed';
import { decodeGroupRecord } from '../../../../sim/coordinators/groupRecords';
import { offsetsTopic, transactionsTopic } from '../../../../sim/model/topicNames';

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

/** A record for people. */
export interface RecordText {
  /** Kafka's own records are binary, so this is a summary of them, such as "billing orders-0=3". */
  readonly value: string | null;
  /** The group or the transactional id that a record of Kafka's own topics belongs to. */
  readonly owner?: string;
}

export function recordText(topic: string, { key, value }: Pick<LogRecord, 'key' | 'value'>): RecordText {
  const decoded = key && topic === offsetsTopic ? decodeGroupRecord(key, value) : undefined;
  if (decoded?.kind === 'offset')
    return {
      owner: decoded.group,
      value: `${decoded.group} ${partitionText(decoded)}=${decoded.value?.offset ?? null}`,
    };
  if (decoded) return { owner: decoded.group, value: `${decoded.group} ${decoded.kind}${value ? '' : '=null'}` };
  const owner = key && topic === transactionsTopic ? transactionalIdIn(key) : null;
  if (owner !== null) return { owner, value: `${owner} transaction${value ? '' : '=null'}` };
  return { value: value && utf8.decode(value) };
}

function transactionalIdIn(key: Uint8Array): string | null {
  const reader = new BinaryReader(key);
  return unlessThrown(BufferUnderflow, () => (reader.int16() === 0 ? reader.text() : null)) ?? null;
}
