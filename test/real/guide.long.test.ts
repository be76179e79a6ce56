import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { consumerCommand, countRecords, producerCommand, Reader } from '../docs/realClusterPage';
import { brokerFile, OperatedCluster } from './operatedCluster';

// npm run test:long -- real-guide: it follows docs/guide/real-cluster.md on real Kafka.

describe.each(['4.3-kraft', '2.8-zk'] as const)(
  'the guide on a real cluster like %s',
  { timeout: 1_800_000 },
  (profile) => {
    let cluster: OperatedCluster;
    // A tool warns of each bootstrap server that does not answer at once.
    const withoutWarnings = (output: string) => output.replaceAll(/^\[.*?\] WARN .*\n/gm, '');
    const reader = new Reader(profile, async (script) => withoutWarnings((await cluster.shell(script)).output));

    beforeAll(async () => {
      cluster = new OperatedCluster(profile);
      // Kafka's own check would give the leadership back at a time that depends on the machine.
      await cluster.start([1, 2, 3].map((id) => `${brokerFile(profile, id)}auto.leader.rebalance.enable=false\n`));
    }, 600_000);
    afterAll(() => cluster.close(), 120_000);

    test('a topic without a replica to spare prevents the stop', async () => {
      await reader.meetRiskyTopic('1:2', 'at-min-isr');
      await reader.meetRiskyTopic('1', 'under-min-isr');
    });

    test('a restart of all brokers, an election and a new setting lose no acknowledged record', async () => {
      await reader.createBusyTopic();
      await reader.type(
        `launch producer ${producerCommand} --throughput 50`,
        'until grep -q send_success logs/producer/server.log; do sleep 1; done',
      );
      for (const id of [1, 2, 3]) await reader.restart(id);
      await reader.giveLeadershipBack();
      await reader.changeSetting();
      await reader.type(`PID=$(ls pids | sed -n 's/^producer[.]//p'); kill "$PID" && gone`);
      const counts = countRecords(
        await reader.type('cat logs/producer/server.log'),
        await reader.type(consumerCommand),
      );
      console.log(profile, counts);
      expect(counts.acknowledged).toBeGreaterThan(1000);
      expect(counts.lost).toBe(0);
      expect(counts.exceptions).not.toContain('NotEnoughReplicasException');
    });

    test('the start of the last replica ends an outage without a loss', () => reader.endOutageSafely());

    test('the unclean election ends an outage, and loses a record', () => reader.endOutageUncleanly());
  },
);
