import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { profiles } from '../../../../src/base/profiles/profiles';
import type { MessageFields } from '../../../../src/base/protocol/flexibleMessage';
import { MetadataImage } from '../../../../src/base/protocol/metadataImage';
import { decodeRecords } from '../../../../src/base/protocol/records';
import { metadataText } from '../../../../src/kafka/tools/dump-log/metadataTexts';
import { dumpRules } from '../../../../src/kafka/tools/dump-log/versions';
import { imageRecords } from '../../../../src/sim/cluster/kraft/imageRecords';
import { snapshotBatches } from '../../../../src/sim/cluster/kraft/snapshotBatches';

/** Arbitrary data for a snapshot's header and footer. */
const frame = { epoch: 3, timeMs: 9, lastContainedMs: 8 };

/**
 * A real node's records in the format of kafka-dump-log, for each paragraph of the file. The first paragraph is a
 * comment without records. Then come the metadata log (only for 4.3) and the snapshot of that log.
 */
function recorded(profile: string): readonly (readonly string[])[] {
  const text = readFileSync(join(import.meta.dirname, 'recorded', `${profile}.txt`), 'utf8');
  return text.split('\n\n').map((part) => part.split('\n').filter((line) => line.startsWith('{')));
}

/** Parses a printed record. The type "TOPIC_RECORD" becomes "TopicRecord". Binary fields are decoded from Base64. */
function readRecord(line: string) {
  const { type, data } = JSON.parse(line) as { type: string; data: MessageFields };
  const name = type.toLowerCase().replaceAll(/(?:^|_)([a-z])/g, (_, letter: string) => letter.toUpperCase());
  const bytes = ['salt', 'storedKey', 'serverKey'].filter((field) => field in data);
  const decoded = bytes.map((field) => [field, Buffer.from(String(data[field]), 'base64')]);
  return { type: name, fields: { ...data, ...Object.fromEntries(decoded) } as MessageFields };
}

/** Sorts configuration records by resource, because their order is random. */
function withSortedConfigs(lines: readonly string[]): readonly string[] {
  const resourceOf = (line: string) => /"CONFIG_RECORD".*"resourceType":\d+,"resourceName":"[^"]*"/.exec(line)?.[0];
  const configs = lines
    .filter(resourceOf)
    .sort((a, b) => (resourceOf(a)! < resourceOf(b)! ? -1 : Number(resourceOf(a)! > resourceOf(b)!)));
  return lines.map((line) => (resourceOf(line) ? configs.shift()! : line));
}

/** The simulated snapshot of a log's records, in the format of kafka-dump-log. */
function snapshotOf(profile: ProfileId, log: readonly string[]): readonly string[] {
  const image = new MetadataImage();
  for (const line of log) image.replay(readRecord(line));
  const [header, batch, footer, ...more] = snapshotBatches(frame, imageRecords(image, profiles[profile]));
  expect([header?.isControl, footer?.isControl, more]).toEqual([true, true, []]);
  return Array.from(decodeRecords(batch!), ({ value, offset }) => metadataText(value, offset, dumpRules['4.3']));
}

test("a snapshot has the same records as a real node's, in the same order", () => {
  const [, log = [], snapshot = []] = recorded('4.3-kraft');
  expect(withSortedConfigs(snapshotOf('4.3-kraft', log))).toEqual(withSortedConfigs(snapshot));
});

test('a snapshot of 3.9 has the same records as a real one, including the migration state', () => {
  const [, snapshot = []] = recorded('3.9-kraft');
  // The recording of 3.9 has no log, so make one from the snapshot. The descending order of types puts topics before
  // their partitions.
  const kind = (line: string) => line.slice(0, line.indexOf(','));
  const log = [...snapshot].sort((a, b) => (kind(a) > kind(b) ? -1 : Number(kind(a) < kind(b))));
  expect(withSortedConfigs(snapshotOf('3.9-kraft', log))).toEqual(withSortedConfigs(snapshot));
});

test('a snapshot that is too large for one batch has several', () => {
  const value = 'x'.repeat(8000);
  const records = Array.from({ length: 2100 }, (_, index) => {
    return {
      type: 'ConfigRecord',
      version: 0,
      fields: { resourceType: 2, resourceName: 't', name: `${index}`, value },
    };
  });
  const batches = [...snapshotBatches(frame, records)];
  // Kafka writes records in lists of 1024, and never splits a list. The first and last batch are header and footer.
  expect(batches.map(({ recordCount }) => recordCount)).toEqual([1, 1024, 1024, 52, 1]);
  expect(batches.map(({ baseOffset }) => baseOffset)).toEqual([0, 1, 1025, 2049, 2101]);
});
