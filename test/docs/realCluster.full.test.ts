import { describe, expect, onTestFinished, test } from 'vitest';
import { builtPackage } from '../builtPackage.mjs';
import { countRecords, create, producerCommand, Reader, readBusyTopic, withoutWarnings } from './realClusterPage';

const { createCluster } = builtPackage();

/** A simulated broker has no process, no folder and no log file. Here its id is its process id. */
const standIns = `
pgrep() { ps -p "$ID" > /dev/null && echo "$ID"; }
ps() { kafka-lab assert "broker $2 running" > /dev/null 2>&1 && echo "$2 java"; }
kill() { if [ "$1" = -KILL ]; then kafka-lab broker kill "$2"; else kafka-lab broker stop "$PID"; fi > /dev/null; }`;
const writeLog = 'mkdir -p "logs/broker-$ID"; kafka-lab log "$ID" > "$LOG"';

async function newReader(profile) {
  const brokerConfig = { 'auto.leader.rebalance.enable': false };
  const cluster = await createCluster({ profile, brokers: 5, seed: 7, throwOnFailure: false, brokerConfig });
  onTestFinished(cluster.close);
  await cluster.shell('for id in 1 2 3 4 5; do kafka-lab broker config $id > server-$id.properties; done');
  await cluster.run('kafka-lab replication catch-up 45s');
  const load = { isOn: false, producers: 0 };
  // The clock moves only during a script, so a producer for each script writes all the time.
  const underLoad = (
    script,
  ) => `${producerCommand} --throughput 5 --value-prefix ${++load.producers} >> written.json 2> /dev/null &
writer=$!
sleep 1
${script}
builtin kill $writer; wait $writer`;
  const reader = new Reader(async (typed) => {
    const script = typed
      .replace(reader.blocks.readLog, (block) => `${writeLog}\n${block}`)
      .replace(reader.blocks.hasData, 'has_data() { true; }');
    const text = `exec 2>&1\n${standIns}\n${load.isOn ? underLoad(script) : script}`;
    return withoutWarnings((await cluster.shell(text, { timeoutMs: 150_000 })).stdout);
  });
  return { cluster, reader, load };
}

describe.each(['4.3-kraft', '2.8-zk'])('the guide for a real cluster, on %s', (profile) => {
  const hasZooKeeper = profile.endsWith('-zk');

  test('a topic without a replica to spare prevents the stop, until it has more', async () => {
    await (await newReader(profile)).reader.giveWeakTopicMoreReplicas();
  });

  test('one replica with a minimum of 2 is not healthy, and only 2.8 refuses its writes', async () => {
    const output = await (await newReader(profile)).reader.meetMinimumAboveReplicas();
    expect(output.includes('NotEnoughReplicasException')).toBe(hasZooKeeper);
  });

  test.each(['broker-api-versions', 'topics', ...(hasZooKeeper ? [] : ['metadata-quorum', 'log-dirs'])])(
    'a failure of kafka-%s prevents the stop and the election',
    async (tool) => {
      const { cluster, reader } = await newReader(profile);
      const { stop, electPreferred } = reader.blocks;
      const failAfterOutput = `kafka-${tool}.sh() { kafka-${tool} "$@"; return 1; }`;
      const output = await reader.typeAt(1, failAfterOutput, stop, electPreferred);
      expect(output).toMatch(/ java\n(?:NO: Cannot .*\n){2}$/);
      expect(await cluster.run("kafka-lab assert 'broker 1 running'")).toMatchObject({ exitCode: 0 });
    },
  );

  test('a broker that advertises a port without a listener prevents a stop', async () => {
    const { reader } = await newReader(profile);
    await reader.type(create('orders', '1:2:3', 2));
    const edit = (change) => `kafka-configs.sh() { kafka-configs "$@" | sed '${change}'; }`;
    const answerWith = (change) => reader.type(edit(change), 'can_stop 1');
    expect(await answerWith('/^  advertised.listeners=/s#=[^ ]*#=A://k:1#')).toMatch(/listeners of broker [2-5]\n$/);
    expect(await answerWith('s/localhost:909\\([2356]\\)/k:909\\1/g')).toMatch(/advertised.listeners of broker 3\n$/);
    expect(await answerWith('s/localhost/k/g')).toMatch(/^yes\n$/m);
  });

  test.runIf(hasZooKeeper)("another broker's higher minimum prevents a stop", async () => {
    const { cluster, reader } = await newReader(profile);
    await cluster.run('kafka-topics --bootstrap-server localhost:9092 --create --topic pay --replica-assignment 2:3');
    await cluster.run(
      'kafka-configs --bootstrap-server localhost:9092 --alter --broker 2 --add-config min.insync.replicas=2',
    );
    expect(await reader.type('can_stop 3')).toMatch(/^NO: pay-0 needs more replicas/m);
  });

  test('an empty list of topics is no yes', async () => {
    const { reader } = await newReader(profile);
    await reader.type(create('single', '2', 1));
    const output = await reader.type('kafka-topics.sh() { true; }', 'can_stop 2; healthy');
    expect(output).toMatch(
      hasZooKeeper ? /^(?:NO: ZooKeeper has other.*\n){2}$/ : /^(?:NO: single-0 is not in.*\n){2}$/,
    );
  });

  test("another broker's offline partition does not prevent a stop", async () => {
    const { reader } = await newReader(profile);
    await reader.type(create('single', '5', 1), create('orders', '1:2:3', 2));
    expect(await reader.signal(5, 'TERM', 'sleep 30', 'can_stop 1')).toMatch(/\nyes\n$/);
  });

  test.runIf(hasZooKeeper).each(['ZOOKEEPER=', 'ZOOKEEPER=localhost:2181/other', 'zookeeper-shell.sh() { true; }'])(
    'after %s, the answer is no',
    async (line) => {
      const { reader } = await newReader(profile);
      expect(await reader.type('healthy', line, 'healthy')).toMatch(/^yes\n(?:.*\n)*NO: Cannot ask ZooKeeper.*\n$/);
    },
  );

  test('the answer names ten partitions, and counts the others', async () => {
    const { reader } = await newReader(profile);
    await reader.type(create('many', Array(12).fill('1').join(), 1));
    expect(await reader.type('can_stop 1')).toMatch(/^(?:NO: many-\d+ needs more replicas.*\n){10}and 2 more\n$/);
  });

  test('the tools may lack .sh', async () => {
    const { reader } = await newReader(profile);
    expect(await reader.type('kafka-topics.sh() { return 127; }', 'SUFFIX=', 'healthy')).toBe('yes\n');
  });

  test('a broker that has just crashed, or still catches up, prevents the next stop', async () => {
    const { reader, load } = await newReader(profile);
    await reader.createBusyTopic();
    await reader.meetCrashedBroker();
    load.isOn = true;
    expect(await reader.typeAt(1, reader.blocks.stop)).toMatch(/^gone$/m);
    await reader.typeAt(1, reader.blocks.start, 'sleep 15');
    expect(await reader.typeAt(2, reader.blocks.stop)).toMatch(/has 2 of 3 in sync.*\n$/);
  });

  test('a restart of the brokers, an election and a new setting lose no acknowledged record', async () => {
    const { cluster, reader, load } = await newReader(profile);
    await reader.createBusyTopic();
    load.isOn = true;
    for (const id of [1, 2, 3]) expect(await reader.restart(id)).toContain('has 2 of 3 in sync');
    await reader.giveLeadershipBack();
    await reader.changeSetting();
    load.isOn = false;
    const counts = countRecords(await reader.type('cat written.json'), await reader.type(readBusyTopic));
    expect(counts.acknowledged).toBeGreaterThan(3 * 45 * 5);
    expect(counts.lost).toBe(0);
    expect(counts.exceptions.filter((name) => name !== 'NotLeaderOrFollowerException')).toEqual([]);
    expect(await cluster.run("kafka-lab assert 'happened outage none'")).toMatchObject({ exitCode: 0 });
  });

  test("a topic's name for a broker's setting has no effect, and blocks the next change in 2.8", async () => {
    const nextChange = await (await newReader(profile)).reader.useWrongNameForBroker();
    expect(nextChange.startsWith('Completed')).toBe(!hasZooKeeper);
  });

  test('the start of the last replica ends an outage without a loss', async () => {
    await (await newReader(profile)).reader.endOutageSafely();
  });

  test('the unclean election takes the best replica, although a stale leader comes first', async () => {
    const { reader } = await newReader(profile);
    await reader.loseLastLeader();
    await reader.electBestReplica();
  });
});

test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'])(
  'the tools of %s get the file for TLS or SASL',
  async (profile) => {
    await (await newReader(profile)).reader.useClientFile();
  },
);

test.each([
  ['controller.quorum.voters=1@localhost:19092', 'NO: Broker 4 names only 1 of 3 controllers.\n'],
  ['num.io.threads=4', 'yes\n'],
])('can_stop for a voter, if a broker has %s', async (setting, answer) => {
  const cluster = await createCluster({ combined: true, seed: 7, throwOnFailure: false });
  onTestFinished(cluster.close);
  const reader = new Reader(async (script) => withoutWarnings((await cluster.shell(`exec 2>&1\n${script}`)).stdout));
  await reader.type(
    `kafka-lab broker config 3 | grep -e '^controller[.]' | grep -v '^${setting.split('=')[0]}=' > 4.properties`,
    `printf '%s\\n' process.roles=broker node.id=4 listeners=PLAINTEXT://localhost:9095 ${setting} \\
      >> 4.properties`,
    'kafka-storage format -c 4.properties -t "$(kafka-cluster cluster-id --bootstrap-server $SERVERS | sed "s/.* //")"',
    'kafka-server-start -daemon 4.properties',
    'sleep 5',
  );
  expect(await reader.type('can_stop 1')).toBe(answer);
  expect(await reader.type('can_stop 4')).toBe('yes\n');
});
