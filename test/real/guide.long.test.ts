import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  countRecords,
  create,
  producerCommand,
  Reader,
  readBusyTopic,
  withoutWarnings,
  write,
} from '../docs/realClusterPage';
import { brokerFile, OperatedCluster } from './operatedCluster';

// npm run test:long -- real-guide: it follows docs/guide/real-cluster.md on real Kafka.

const settings = [
  // Kafka's own check would give the leadership back at a time that depends on the machine.
  'auto.leader.rebalance.enable=false',
  // On a busy machine, a tool needs so long to start that a crashed broker would no longer be listed.
  'broker.session.timeout.ms=20000',
  'zookeeper.session.timeout.ms=20000',
  '',
].join('\n');

describe.each(['4.3-kraft', '2.8-zk'] as const)(
  'the guide on a real cluster like %s',
  { timeout: 1_800_000 },
  (profile) => {
    const hasZooKeeper = profile.endsWith('-zk');
    let cluster: OperatedCluster;
    const reader = new Reader(async (script) => {
      const { output } = await cluster.shell(script);
      console.log(`$ ${script.split('\n').at(-1)}\n${output.slice(-1500)}`);
      return withoutWarnings(output);
    });

    beforeAll(async () => {
      cluster = new OperatedCluster(profile);
      await cluster.start([1, 2, 3, 4, 5].map((id) => brokerFile(profile, id) + settings));
    }, 600_000);
    afterAll(() => cluster.close(), 120_000);

    test("the list of nodes has each broker's process, heap and file", async () => {
      const pid = /process (\d+)/.exec(await reader.typeAt(2))![1];
      expect(await reader.type(reader.blocks.listNodes!)).toMatch(
        new RegExp(`^ *${pid} +\\S+\\n-Xmx400M\\n.Kafka ${cluster.folder}/server-2.properties`, 'm'),
      );
    });

    test('a topic without a replica to spare prevents the stop, until it has more', () =>
      reader.giveWeakTopicMoreReplicas());

    test('one replica with a minimum of 2 is not healthy, and only 2.8 refuses its writes', async () => {
      expect((await reader.meetMinimumAboveReplicas()).includes('NotEnoughReplicasException')).toBe(hasZooKeeper);
    });

    test.runIf(!hasZooKeeper)('such a topic refuses writes while it gets more replicas', async () => {
      const { examplePlan, executePlan } = reader.blocks;
      const fill = '--topic growing --num-records 8000 --record-size 5000 --throughput -1';
      await reader.type(create('growing', '2', 2), `kafka producer-perf-test ${fill}`);
      await reader.type(examplePlan!.replace('orders', 'growing'), executePlan!.replace('10000000', '1000'));
      expect(await reader.type(write('growing', 'one'))).toContain('NotEnoughReplicasException');
      await reader.type('kafka reassign-partitions --reassignment-json-file plan.json --cancel');
      await reader.deleteTopic('growing');
    });

    test('a restart of the brokers, an election and a new setting lose no acknowledged record', async () => {
      await reader.createBusyTopic();
      await reader.type(
        `launch producer ${producerCommand} --throughput 50`,
        'until grep -q send_success logs/producer/server.log; do sleep 1; done',
      );
      for (const id of [1, 2, 3]) await reader.restart(id);
      await reader.giveLeadershipBack();
      await reader.changeSetting();
      await reader.type(
        `kill "$(ls pids | sed -n 's/^producer[.]//p')"`,
        "while compgen -G 'pids/producer.*'; do sleep 1; done",
      );
      const counts = countRecords(await reader.type('cat logs/producer/server.log'), await reader.type(readBusyTopic));
      console.log(profile, counts);
      expect(counts.acknowledged).toBeGreaterThan(1000);
      expect(counts.lost).toBe(0);
      expect(counts.exceptions).not.toContain('NotEnoughReplicasException');
    });

    test('the tools get the file for TLS or SASL', () => reader.useClientFile());

    test("a topic's name for a broker's setting has no effect, and blocks the next change in 2.8", async () => {
      expect((await reader.useWrongNameForBroker()).startsWith('Completed')).toBe(!hasZooKeeper);
    });

    test.runIf(!hasZooKeeper)('a single broker gets no minimum of its own', async () => {
      const change = '--alter --add-config min.insync.replicas=1';
      expect(await reader.type(`kafka configs --broker 1 ${change}`)).toMatch(/min.insync.replicas cannot be altered/);
      expect(await reader.type(`kafka configs --entity-type brokers --entity-default ${change}`)).toMatch(/^Completed/);
    });

    test('a broker that has just crashed prevents the next stop', () => reader.meetCrashedBroker());

    test.runIf(!hasZooKeeper)('without a majority, both questions get a no', async () => {
      expect(await reader.type(reader.blocks.askQuorum!)).toContain('LeaderId:');
      await reader.signal(2, 'TERM');
      await reader.signal(3, 'KILL', 'sleep 10');
      expect(await reader.type('{ healthy; can_stop 1; } 2> /dev/null')).toMatch(/^(?:.*-> ERROR.*\nNO: .*\n){2}$/);
      expect(await reader.type(`${reader.blocks.askQuorum} || echo failed`)).toMatch(/\nfailed\n$/);
      await reader.start(2, 3);
      await reader.typeAt(3, reader.blocks.awaitIsr!);
    });

    test.runIf(hasZooKeeper)('without ZooKeeper, both questions get a no', async () => {
      const ask = 'zookeeper-shell.sh localhost:2181 ls /brokers/ids';
      expect(await reader.type(ask)).toContain('[1, 2, 3, 4, 5]');
      await reader.type(`kill -KILL "$(ls pids | sed -n 's/^zookeeper[.]//p')"`);
      expect((await reader.type('healthy & can_stop 1; wait')).match(/^NO: Cannot list the topics/gm)).toHaveLength(2);
      await reader.typeAt(3, 'launch zookeeper zookeeper-server-start zookeeper.properties', reader.blocks.awaitIsr!);
    });

    test('the start of the last replica ends an outage without a loss', () => reader.endOutageSafely());

    test('the unclean election takes the best replica, although a stale leader comes first', async () => {
      await reader.loseLastLeader();
      const compare = (id: number) =>
        reader.type(`TOPIC=cut PARTITION=0 DATA=data-${id} SAFE=safe-${id}`, reader.blocks.copyAndCompare!);
      const [stale, best] = [await compare(4), await compare(5)];
      expect(stale).toMatch(/^copied to .*\nlastOffset: 3\npartitionLeaderEpoch: \d\n$/);
      expect(best).toMatch(/^copied to .*\nlastOffset: 1\npartitionLeaderEpoch: \d+\n$/);
      const epochIn = (output: string) => Number(/Epoch: (\d+)/.exec(output)![1]);
      expect(epochIn(best)).toBeGreaterThan(epochIn(stale));
      await reader.electBestReplica();
    });
  },
);
