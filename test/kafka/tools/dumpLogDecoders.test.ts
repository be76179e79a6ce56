import { expect, test } from 'vitest';
import type { LogRecord } from '../../../src/base/protocol/records';
import { coordinatorContent, remoteLogContent, shareTypes } from '../../../src/kafka/tools/dump-log/internalRecords';
import { metadataText } from '../../../src/kafka/tools/dump-log/metadataTexts';
import { scalaTransactionContent, transactionType } from '../../../src/kafka/tools/dump-log/transactionTexts';
import { dumpRules } from '../../../src/kafka/tools/dump-log/versions';
import { transactionValue } from '../../../src/sim/coordinators/transactionLog';

// The expected texts come from the real kafka-dump-log, for log files with these records. No recording has them.

const bytes = (hex: string | null) => (hex === null ? null : Buffer.from(hex, 'hex'));
const record = (key: string | null, value: string | null): LogRecord => ({
  offset: 0,
  timestampMs: 0,
  key: bytes(key),
  value: bytes(value),
  headers: [],
});
/** A key of __transaction_state in hex: type 0, and the transactional id "a". */
const idKey = '0000000161';
/** A key of __share_group_state in hex: type 1, the group "g", a topic id, and partition 2. */
const shareKey = `0001000167${'11'.repeat(16)}00000002`;
const skipped = 'Error at offset 0, skipping. ';

test('the tombstone of a transactional id', () => {
  expect(scalaTransactionContent(record(idKey, null), dumpRules['2.8'])).toEqual({
    key: 'transaction_metadata::transactionalId=a',
    payload: '<DELETE>',
  });
  expect(coordinatorContent(record(idKey, null), [transactionType], dumpRules['4.3'])).toEqual({
    key: '{"type":"0","data":{"transactionalId":"a"}}',
    payload: '<DELETE>',
  });
});

test('before 4.0, the partitions of a transaction have the order of a Scala set', () => {
  const partitions = [0, 1, 2, 4, 17].flatMap((partition) => ['pay', 'audit'].map((topic) => ({ topic, partition })));
  const transaction = { transactionalId: 'a', producerId: 7, producerEpoch: 1, timeoutMs: 5, startMs: 4, partitions };
  const value = Buffer.from(transactionValue({ ...transaction, state: 'Ongoing' }, /* isFlexible */ false)).toString(
    'hex',
  );
  expect(scalaTransactionContent(record(idKey, value), dumpRules['3.9']).payload).toBe(
    'producerId:7,producerEpoch:1,state=Ongoing,partitions=[audit-0,pay-4,audit-4,pay-2,audit-1,audit-17,audit-2,' +
      'pay-0,pay-1,pay-17],txnLastUpdateTimestamp=4,txnTimeoutMs=5',
  );
});

const unreadableKey = "Could not read record with version 0 from key's buffer due to: ";
test.each([
  [idKey, '0007', [transactionType], 'Found an unknown record version 7 for 0 type'],
  [idKey, '00', [transactionType], "Could not read version from value's buffer."],
  [idKey, '000000', [transactionType], "Could not read record with version 0 from value's buffer due to: null."],
  ['00000005', '', shareTypes, `${unreadableKey}Error reading byte array of 5 byte(s): only 0 byte(s) available.`],
  ['0000ffff', '', shareTypes, `${unreadableKey}non-nullable field groupId was serialized as null.`],
  [shareKey, '0003', shareTypes, 'Found an unknown record version 3 for 1 type'],
])("a coordinator's decoder skips the key %s with the value %s", (key, value, types, reason) => {
  expect(coordinatorContent(record(key, value), types, dumpRules['4.3'])).toEqual({ key: skipped + reason });
});

test.each([
  ['c3a941', 'Value for frame version was too large.'],
  [
    null,
    'Cannot invoke "java.nio.ByteBuffer.remaining()" because the return value of ' +
      '"org.apache.kafka.common.record.internal.Record.value()" is null',
  ],
])('the decoder for remote logs skips the value %s', (value, reason) => {
  expect(remoteLogContent(record(null, value), dumpRules['4.3'])).toEqual({ payload: skipped + reason });
});

const unknownFrame = 'Could not deserialize metadata record due to unknown frame version 97';
test.each([
  ['2.8', '61', `${unknownFrame}(only frame version 0 is supported)`],
  ['2.8', '', 'null'],
  ['3.9', '61', `${unknownFrame}(only frame version 1 is supported)`],
  ['4.3', '616263646566', `${unknownFrame}(only frame version 1 is supported)`],
  ['4.3', '', 'Error while reading frame version'],
  ['4.3', '01', 'Error while reading type'],
  ['4.3', '010200', 'Failed to deserialize record with type 2'],
])('in %s, the decoder of metadata skips the value "%s"', (release, value, reason) => {
  expect(metadataText(bytes(value), 0, dumpRules[release])).toBe(`Error at 0, skipping. ${reason}`);
});
