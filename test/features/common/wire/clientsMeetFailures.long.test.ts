import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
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

/**
 * The command line of a test program for each client library. Each program produces numbers, and consumes them in a
 * group. It prints "written N" for each acknowledged number, and "read N" for each consumed number.
 */
const clients = {
  kafkajs: [process.execPath, program('kafkajs.mjs')],
  platformatic: [installedClientPath('platformatic', 'bin', 'node'), program('platformatic.mjs')],
  librdkafka: [installedClientPath('librdkafka', 'bin', 'python'), program('librdkafka.py')],
  'kafka-clients-2.8.2': java('kafka-clients-2.8.2', program('Clients.java')),
  'kafka-clients-4.3.1': java('kafka-clients-4.3.1', program('Clients.java')),
} as const;

const names = Object.keys(clients) as (keyof typeof clients)[];
const isThere = (name: string) => name === 'kafkajs' || isInstalled(name);
const missing = names.filter((name) => !isThere(name));

interface Ledger {
  readonly data: { readonly records: readonly { readonly fate: string; readonly value: string }[] };
}

// The cluster and the clients run in their own network namespace, so that they can use Kafka's usual ports.
const skipReason = whyNoNamespace();

describe.skipIf(skipReason !== undefined)(
  `real clients while leaders move${skipReason === undefined ? '' : `: ${skipReason}`}`,
  () => {
    test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
      '%s: each acknowledged record exists once, and its group has read it',
      async (profile) => {
        const served = await ServedNamespace.start(profile, {
          'broker.session.timeout.ms': '3000',
          'zookeeper.session.timeout.ms': '4000',
          'offsets.topic.num.partitions': '5',
          'group.initial.rebalance.delay.ms': '0',
        });
        try {
          const chosen = names.filter(isThere);
          for (const name of chosen)
            served.tool(
              `kafka-topics --bootstrap-server ${servers} --create --topic ${name} --replica-assignment 1:2:3,2:3:1`,
            );
          const running = new Map(
            chosen.map((name) => [name, served.run(clients[name][0], [...clients[name].slice(1), servers, name])]),
          );
          // A client that hangs is ended, so that the test fails with its output.
          setTimeout(() => running.forEach((each) => void each.kill()), 300_000).unref();
          /** Waits until each client has got this many more acknowledgements. */
          const waitForWrites = async (more: number) => {
            const before = new Map(
              chosen.map((name) => [name, numbersPrintedAfter(running.get(name)!, 'written').length]),
            );
            for (const [name, each] of running)
              for (
                const wanted = before.get(name)! + more;
                numbersPrintedAfter(each, 'written').length < wanted;
                await sleep(50)
              )
                expect(await Promise.race([each.ended, sleep(0, 'runs')]), `${name}: ${lastOutputOf(each)}`).toBe(
                  'runs',
                );
          };
          await waitForWrites(20);
          served.tool('kafka-lab broker kill 1');
          await waitForWrites(20);
          await served.startBroker(1);
          await waitForWrites(50);
          served.tool(
            `kafka-leader-election --bootstrap-server ${servers} --election-type preferred --all-topic-partitions`,
          );
          await waitForWrites(20);
          served.tool('kafka-lab broker stop 2');
          await waitForWrites(20);
          await served.startBroker(2);
          // Broker 3 now leads one partition and follows in the other. It stays frozen for longer than its session.
          served.tool('kafka-lab fault pause 3');
          await sleep(6000);
          served.tool('kafka-lab fault resume 3');
          await waitForWrites(20);
          for (const each of running.values()) each.endInput();
          for (const [name, each] of running) {
            expect(await each.ended, `${name}: ${lastOutputOf(each)}`).toBe(0);
            const written = numbersPrintedAfter(each, 'written').toSorted((a, b) => a - b);
            const { data } = JSON.parse(served.tool(`kafka-lab ledger ${name} --format json`)) as Ledger;
            const kept = data.records.filter(({ fate }) => fate === 'committed').map(({ value }) => Number(value));
            expect(
              kept.toSorted((a, b) => a - b),
              name,
            ).toEqual(written);
            expect(sortedDistinct(numbersPrintedAfter(each, 'read')), name).toEqual(written);
          }
        } finally {
          await served.close();
        }
      },
      400_000,
    );
    test('all client libraries are installed', () => {
      expect(missing, 'Run test/features/common/wire/installClients.sh').toEqual([]);
    });
  },
);
