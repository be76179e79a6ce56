import { connect, createServer, type Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  blocksOf,
  countRecords,
  create,
  producerCommand,
  Reader,
  readBusyTopic,
  untilEmpty,
  withoutWarnings,
  write,
} from '../docs/realClusterPage';
import { launcherText } from '../process/sandbox';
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

const ids = [1, 2, 3, 4, 5];

/** With ZooKeeper, the controller reaches each broker through a relay of its own. */
const controlSettings = (id: number) => `control.plane.listener.name=CONTROL
listeners=PLAINTEXT://localhost:${9091 + id},CONTROL://127.0.0.1:${19091 + id}
advertised.listeners=PLAINTEXT://localhost:${9091 + id},CONTROL://127.0.0.1:${29091 + id}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROL:PLAINTEXT
`;

/** Opens the relay of a broker, and returns a function that closes it. */
function openRelay(id: number): () => void {
  const sockets = new Set<Socket>();
  const server = createServer((client) => {
    const broker = connect(19091 + id, '127.0.0.1');
    for (const socket of [client, broker]) {
      sockets.add(socket.on('error', () => undefined));
      socket.on('close', () => [client, broker].map((each) => each.destroy()));
    }
    client.pipe(broker).pipe(client);
  }).listen(29091 + id, '127.0.0.1');
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}

const kafkaLab = `KAFKA_LAB_HOME=copy ${launcherText}`;
const copyAndRehearse = (source: string, words: string) =>
  `${kafkaLab} init --force --like ${source} && ${kafkaLab} rehearse ${words}; echo "exit $?"`;

describe.each(['4.3-kraft', '2.8-zk'] as const)(
  'the guide on a real cluster like %s',
  { timeout: 1_800_000 },
  (profile) => {
    const hasZooKeeper = profile.endsWith('-zk');
    let cluster: OperatedCluster;
    const closeRelay = new Map<number, () => void>();
    const reader = new Reader(async (script) => {
      const { output } = await cluster.shell(script);
      console.log(`$ ${script.split('\n').at(-1)}\n${output.slice(-1500)}`);
      return withoutWarnings(output);
    });

    beforeAll(async () => {
      cluster = new OperatedCluster(profile);
      if (hasZooKeeper) for (const id of ids) closeRelay.set(id, openRelay(id));
      const ownSettings = (id: number) =>
        `log.dirs=${cluster.folder}/data-${id}\n${hasZooKeeper ? controlSettings(id) : ''}`;
      await cluster.start(ids.map((id) => brokerFile(profile, id) + settings + ownSettings(id)));
    }, 600_000);
    afterAll(() => {
      for (const close of closeRelay.values()) close();
      return cluster.close();
    }, 120_000);

    test("the list of nodes has each broker's process, heap and file", async () => {
      const pid = /process (\d+)/.exec(await reader.typeAt(2))![1];
      expect(await reader.type(reader.blocks.listNodes!)).toMatch(
        new RegExp(`^ *${pid} +\\S+\\n-Xmx400M\\n.Kafka ${cluster.folder}/server-2.properties`, 'm'),
      );
    });

    test('a topic without a replica to spare is listed, until it has more', () => reader.giveWeakTopicMoreReplicas());

    test('one replica with a minimum of 2 is listed, and only 2.8 refuses its writes', async () => {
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

    test('a rehearsal finds no harm on a copy of the running cluster, or of its saved text', async () => {
      const commands = blocksOf('docs/guide/your-cluster.md')
        .find((block) => block.includes('> quorum.txt'))!
        .split('\n');
      // Kafka 2.8 lacks these two scripts.
      const offered = commands.filter((line) => !hasZooKeeper || !/get-offsets|metadata-quorum/.test(line));
      const save = offered.map((line) => line.replace('HOST', 'localhost').replace('> ', '> saved/'));
      const noHarm = /^In the simulation, no partition went offline.*^exit 3$/ms;
      expect(await reader.type('mkdir -p saved', ...save, copyAndRehearse('saved/*', 'restart'))).toMatch(noHarm);
      expect(await reader.type(copyAndRehearse('localhost:9092', 'restart'))).toMatch(noHarm);
      const plan = reader.blocks.examplePlan!.replace('2, 1, 3', '1, 2, 4');
      expect(await reader.type(plan, `${kafkaLab} rehearse reassign plan.json`)).toMatch(
        /^In the simulation, the plan completed/,
      );
    });

    test('an older bad line and a new log.dirs are found, and the log shows the reason', async () => {
      const { checkFile, stop, start, readLog } = reader.blocks;
      await reader.signal(4, 'TERM');
      await reader.start(4);
      expect(await reader.typeAt(4, checkFile!)).toMatch(/\nunchanged\n$/);
      const append = (line: string) => `cp -p "$FILE" good.properties; echo ${line} >> "$FILE"`;
      const restore = 'cp -p good.properties "$FILE"';
      expect(await reader.typeAt(4, append('log.dirs=new'), checkFile!, stop!, restore)).toMatch(
        /^(?!.*unchanged).*\nNO: new has no data of broker 4.*\n$/s,
      );
      await reader.signal(4, 'TERM');
      const failedStart = [
        append('log.retention.hours=7d'),
        start!,
        'while compgen -G "pids/broker-4.*"; do sleep 1; done',
      ];
      expect(await reader.typeAt(4, ...failedStart, readLog!, restore)).toMatch(/ERROR .*\n.*Invalid value 7d for/);
      await reader.start(4);
    });

    test.runIf(hasZooKeeper)(
      'a broker that the controller cannot reach lists old ISRs, and an import names it',
      async () => {
        const controller = /"brokerid":(\d)/.exec(
          await reader.type('zookeeper-shell.sh localhost:2181 get /controller'),
        )![1];
        const id = controller === '5' ? 4 : 5;
        const address = `localhost:${9091 + id}`;
        await reader.type(create('old', `1:2:${id}`, 2), write('old', 'one'), untilEmpty(reader.blocks.awaitIsr!));
        const stateOf = 'zookeeper-shell.sh localhost:2181 get /brokers/topics/old/partitions/0/state';
        closeRelay.get(id)!();
        // After a change of leader that it does not hear of, the broker cannot fetch, and leaves the ISR.
        await reader.type(
          reader.blocks.examplePlan!.replace('orders', 'old').replace('2, 1, 3', `2, 1, ${id}`),
          'until kafka reassign-partitions --reassignment-json-file plan.json --execute; do sleep 2; done',
          'until kafka leader-election --election-type preferred --topic old --partition 0; do sleep 2; done',
          `until ${stateOf} | grep -E '"isr":.[12],[12]]'; do sleep 2; done`,
          `SERVERS=${address}`,
          `until kafka topics --describe | grep 'Topic: old.*Isr: 1,2,${id}'; do :; done`,
        );
        for (const source of [address, 'localhost:9092'])
          expect(await reader.type(copyAndRehearse(source, 'lose 3'))).toMatch(
            new RegExp(`\n- These brokers have old metadata.*: ${id}\\.`),
          );
        closeRelay.set(id, openRelay(id));
        await reader.expectLists({});
        await reader.deleteTopic('old');
      },
    );

    test('the tools get the file for TLS or SASL', () => reader.useClientFile());

    test("a topic's name for a broker's setting has no effect, and blocks the next change in 2.8", async () => {
      expect((await reader.useWrongNameForBroker()).startsWith('Completed')).toBe(!hasZooKeeper);
    });

    test.runIf(!hasZooKeeper)('a single broker gets no minimum of its own', async () => {
      const change = '--alter --add-config min.insync.replicas=1';
      expect(await reader.type(`kafka configs --broker 1 ${change}`)).toMatch(/min.insync.replicas cannot be altered/);
      expect(await reader.type(`kafka configs --entity-type brokers --entity-default ${change}`)).toMatch(/^Completed/);
    });

    test('the answers show a broker that has just crashed', () => reader.meetCrashedBroker());

    test.runIf(!hasZooKeeper)('without a majority, the question about the quorum fails', async () => {
      expect(await reader.type(reader.blocks.askQuorum!)).toContain('LeaderId:');
      expect(await reader.type(reader.blocks.askVoters!)).toMatch(/Lag.*LastCaughtUpTimestamp.*\n.*Leader/);
      await reader.signal(2, 'TERM');
      await reader.signal(3, 'KILL', 'sleep 10');
      expect(await reader.type(`${reader.blocks.askQuorum} || echo failed`)).toMatch(/\nfailed\n$/);
      await reader.start(2, 3);
      await reader.expectLists({});
    });

    test.runIf(hasZooKeeper)('without ZooKeeper, the question about it lists no broker', async () => {
      const ask = reader.blocks.askZooKeeper!;
      expect(await reader.type(ask)).toContain('[1, 2, 3, 4, 5]');
      await reader.type(`kill -KILL "$(ls pids | sed -n 's/^zookeeper[.]//p')"`);
      expect(await reader.type(ask)).not.toContain('[1, 2');
      await reader.type('launch zookeeper zookeeper-server-start zookeeper.properties');
      await reader.expectLists({});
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
