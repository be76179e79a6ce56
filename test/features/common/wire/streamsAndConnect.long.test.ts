import { appendFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import {
  installedClientPath,
  isInstalled,
  java,
  lastOutputOf,
  numbersPrintedAfter,
  program,
  servers,
  sortedDistinct,
} from './clients';
import { ServedNamespace, whyNoNamespace } from './namespace';

const profiles = ['2.8-zk', '4.3-kraft'] as const;
const configs = {
  'broker.session.timeout.ms': '3000',
  'zookeeper.session.timeout.ms': '4000',
  'offsets.topic.num.partitions': '5',
  'transaction.state.log.num.partitions': '5',
  'group.initial.rebalance.delay.ms': '0',
};
const missingClients = ['streams', 'connect', 'kafka-clients-4.3.1'].filter((name) => !isInstalled(name));
const skipReason =
  whyNoNamespace() ??
  (missingClients.length > 0 ? `without ${missingClients}: test/features/common/wire/installClients.sh` : undefined);

/** Kills and restarts one broker, stops and restarts another, and elects the preferred leaders. */
async function moveLeaders(served: ServedNamespace): Promise<void> {
  served.tool('kafka-lab broker kill 1');
  await sleep(8000);
  await served.startBroker(1);
  await sleep(5000);
  served.tool(`kafka-leader-election --bootstrap-server ${servers} --election-type preferred --all-topic-partitions`);
  await sleep(2000);
  served.tool('kafka-lab broker stop 2');
  await sleep(4000);
  await served.startBroker(2);
  await sleep(4000);
}

/** The numbers in a topic that read_committed consumers see. */
function committed(served: ServedNamespace, topic: string): readonly number[] {
  const { data } = JSON.parse(served.tool(`kafka-lab ledger ${topic} --format json`)) as {
    data: { records: { fate: string; value: string }[] };
  };
  return data.records.filter(({ fate }) => fate === 'committed').map(({ value }) => Number(value));
}

describe.skipIf(skipReason !== undefined)(
  `applications while leaders move${skipReason ? `: ${skipReason}` : ''}`,
  () => {
    test.each(profiles)(
      '%s: Kafka Streams copies each record exactly once',
      async (profile) => {
        const served = await ServedNamespace.start(profile, configs);
        try {
          const create = `kafka-topics --bootstrap-server ${servers} --create --replica-assignment 1:2:3,2:3:1 --topic`;
          for (const topic of ['from', 'to']) served.tool(`${create} ${topic}`);
          const [command, ...words] = java('streams', program('Streams.java'), servers, 'from', 'to', served.folder);
          const streamsApp = served.run(command, words);
          const [client, ...others] = java('kafka-clients-4.3.1', program('Clients.java'), servers, 'from');
          const writer = served.run(client, others);
          const outputs = () => [writer, streamsApp, served.server].map(lastOutputOf).join('\n\n');
          const hasBegun = () =>
            numbersPrintedAfter(writer, 'written').length >= 20 && committed(served, 'to').length > 0;
          await vi.waitFor(() => expect(hasBegun(), outputs()).toBe(true), { timeout: 150_000, interval: 200 });
          await moveLeaders(served);
          writer.endInput();
          // The program never ends if a write has failed, or if its consumer misses a record.
          expect(await Promise.race([writer.ended, sleep(150_000, 'late')]), outputs()).toBe(0);
          const written = sortedDistinct(numbersPrintedAfter(writer, 'written'));
          for (let waited = 0; waited < 120 && committed(served, 'to').length < written.length; waited++)
            await sleep(500);
          streamsApp.endInput();
          await streamsApp.ended;
          expect(
            committed(served, 'to').toSorted((a, b) => a - b),
            lastOutputOf(streamsApp),
          ).toEqual(written);
        } catch (error) {
          console.log(`The cluster and the programs' output are in ${served.keepEvidence()}`);
          throw error;
        } finally {
          await served.close();
        }
      },
      400_000,
    );

    test.each(profiles)(
      '%s: Kafka Connect copies each line from file to file',
      async (profile) => {
        const served = await ServedNamespace.start(profile, configs);
        try {
          const pathOf = (name: string) => join(served.folder, name);
          mkdirSync(pathOf('plugins'));
          symlinkSync(installedClientPath('connect', 'lib'), pathOf('plugins/file'));
          const topics = ['offset', 'config', 'status'].flatMap((kind) => [
            `${kind}.storage.topic=connect-${kind}`,
            `${kind}.storage.replication.factor=3`,
          ]);
          const converter = 'org.apache.kafka.connect.storage.StringConverter';
          const settings = [
            `bootstrap.servers=${servers}`,
            'group.id=connect',
            `key.converter=${converter}`,
            `value.converter=${converter}`,
            ...topics,
            'offset.flush.interval.ms=500',
            'listeners=http://localhost:8083',
            `plugin.path=${pathOf('plugins')}`,
            'plugin.discovery=only_scan',
          ];
          writeFileSync(pathOf('worker.properties'), settings.join('\n'));
          writeFileSync(pathOf('in'), '');
          writeFileSync(pathOf('out'), '');
          const main = 'org.apache.kafka.connect.cli.ConnectDistributed';
          const quiet = '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn';
          const [command, ...words] = java('connect', quiet, main, pathOf('worker.properties'));
          const worker = served.run(command, words);
          const connectors = served.run(process.execPath, [
            program('connectors.mjs'),
            pathOf('in'),
            pathOf('out'),
            'lines',
          ]);
          expect(
            await Promise.race([connectors.ended, worker.ended, sleep(120_000, 'late')]),
            lastOutputOf(worker),
          ).toBe(0);
          let last = 0;
          const writing = setInterval(() => appendFileSync(pathOf('in'), `${++last}\n`), 50);
          await moveLeaders(served);
          clearInterval(writing);
          const lines = () => readFileSync(pathOf('out'), 'utf8').trim().split('\n').map(Number);
          const all = Array.from({ length: last }, (_, index) => index + 1);
          for (let waited = 0; waited < 120 && sortedDistinct(lines()).length < last; waited++) await sleep(500);
          worker.kill();
          await worker.ended;
          expect(sortedDistinct(lines()), lastOutputOf(worker)).toEqual(all);
        } finally {
          await served.close();
        }
      },
      400_000,
    );
  },
);
