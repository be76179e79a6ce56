import { expect, test } from 'vitest';
import { zeroUuid } from '../../src/protocol/fields';
import { decodeMetadataRecord, encodeMetadataRecord } from '../../src/protocol/metadataRecords';

test.each([0, 1, -1, undefined])('the change of a partition keeps the leader %s', (leader) => {
  const fields = { partitionId: 0, topicId: zeroUuid, leader };
  const bytes = encodeMetadataRecord({ type: 'PartitionChangeRecord', version: 2, fields });
  expect(decodeMetadataRecord(bytes)?.fields.leader).toBe(leader);
});
