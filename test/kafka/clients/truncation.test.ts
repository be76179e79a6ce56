import { afterEach, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { ConsumerClient } from '../../../src/kafka/clients/consumer/consumerClient';
import { ConsumerFailure } from '../../../src/kafka/clients/consumer/consumerFailure';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { ClusterSession } from '../../../src/storage/sessions/clusterSession';
import { openStore } from '../../../src/storage/store/sqliteStore';
import { Console } from '../../property/console';

const servers = 'localhost:9092,localhost:9093';
let cluster: Console;
let session: ClusterSession;
const log: string[] = [];

afterEach(() => {
  session.close();
  cluster.remove();
  log.length = 0;
});

/** A consumer that has read "kept", "cut1" and "cut2" before an unclean election removes the last two. */
async function readerOfLostRecords(profile: ProfileId, autoOffsetReset: string): Promise<ConsumerClient> {
  cluster = new Console();
  await cluster.ok(
    `kafka-lab init --profile ${profile} --brokers 2 --seed 1 --clock manual`,
    `kafka-topics --bootstrap-server ${servers} --create --topic t --replica-assignment 1:2`,
    'kafka-lab produce t kept --acks all',
    'kafka-lab broker stop 2',
    'kafka-lab produce t cut1 cut2 --acks all',
  );
  const wallClock = () => 0;
  session = new ClusterSession(openStore(cluster.file), wallClock);
  const environment = commandEnvironment(session, ['test'], (line) => log.push(line));
  const properties = new Map([
    ['bootstrap.servers', servers],
    ['auto.offset.reset', autoOffsetReset],
  ]);
  const subscription = { kind: 'partition', topic: 't', partition: 0, offset: 'earliest' } as const;
  const consumer = orThrow(ConsumerClient.create(environment, properties, subscription));
  expect(valuesOf(consumer)).toEqual(['kept', 'cut1', 'cut2']);
  await cluster.ok(
    'kafka-lab broker kill 1',
    'kafka-lab clock advance 30s',
    'kafka-lab broker start 2',
    'kafka-lab clock advance 10s',
    `kafka-leader-election --bootstrap-server ${servers} --election-type unclean --topic t --partition 0`,
    'kafka-lab produce t new1 new2 new3 new4 --acks 1',
  );
  return consumer;
}

function valuesOf(consumer: ConsumerClient): readonly string[] {
  const values: string[] = [];
  for (let record = atOnce(consumer.poll(2000)); record; record = atOnce(consumer.poll(2000)))
    values.push(Buffer.from(record.value!).toString());
  return values;
}

test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
  '%s: a running consumer continues at the first offset where the new leader has different records',
  async (profile) => {
    const consumer = await readerOfLostRecords(profile, 'latest');
    expect(valuesOf(consumer)).toEqual(['new1', 'new2', 'new3', 'new4']);
    expect(log.filter((line) => !line.includes('NetworkClient'))).toEqual([]);
  },
);

test.each([
  [
    '2.8-zk',
    'Detected truncated partitions: [(partition=t-0, fetchOffset=3, fetchEpoch=Optional[1], ' +
      'divergentOffset=1, divergentEpoch=Optional[0])]',
  ],
  [
    '3.9-kraft',
    'Truncated partitions detected with divergent offsets ' +
      "{t-0=OffsetAndMetadata{offset=1, leaderEpoch=0, metadata=''}}",
  ],
] as const)('%s: with auto.offset.reset=none the consumer stops and names the offset', async (profile, message) => {
  const consumer = await readerOfLostRecords(profile, 'none');
  const failure = new ConsumerFailure({
    exception: 'org.apache.kafka.clients.consumer.LogTruncationException',
    message,
  });
  expect(() => valuesOf(consumer)).toThrow(failure);
  expect(log.at(-1)).toContain('Truncation detected for partition t-0 at offset FetchPosition{offset=3, offsetEpoch=');
});
