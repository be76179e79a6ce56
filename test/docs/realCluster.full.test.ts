import { describe, expect, onTestFinished, test } from 'vitest';
import { builtPackage } from '../builtPackage.mjs';
import { countRecords, producerCommand, Reader, readBusyTopic, withoutWarnings } from './realClusterPage';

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

  test('a topic without a replica to spare is listed, until it has more', async () => {
    await (await newReader(profile)).reader.giveWeakTopicMoreReplicas();
  });

  test('one replica with a minimum of 2 is listed, and only 2.8 refuses its writes', async () => {
    const output = await (await newReader(profile)).reader.meetMinimumAboveReplicas();
    expect(output.includes('NotEnoughReplicasException')).toBe(hasZooKeeper);
  });

  test('the reader learns whether a controller can be elected', async () => {
    const { reader } = await newReader(profile);
    const { askVoters, askZooKeeper } = reader.blocks;
    expect(await reader.type(hasZooKeeper ? askZooKeeper : askVoters)).toMatch(
      hasZooKeeper ? /^\[1, 2, 3, 4, 5]$/m : /Lag.*LastCaughtUpTimestamp.*\n.*Leader.*\n(?:.*Follower.*\n){2}/,
    );
  });

  test('the tools may lack .sh', async () => {
    const { reader } = await newReader(profile);
    expect(
      await reader.type('kafka-topics.sh() { return 127; }', 'SUFFIX=', 'kafka topics --list && echo listed'),
    ).toMatch(/listed\n$/);
  });

  test('the answers show a broker that has just crashed', async () => {
    const { reader } = await newReader(profile);
    await reader.createBusyTopic();
    await reader.meetCrashedBroker();
  });

  test('a restart of the brokers, an election and a new setting lose no acknowledged record', async () => {
    const { cluster, reader, load } = await newReader(profile);
    await reader.createBusyTopic();
    load.isOn = true;
    for (const id of [1, 2, 3]) expect(await reader.restart(id)).toContain('Topic: orders');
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
