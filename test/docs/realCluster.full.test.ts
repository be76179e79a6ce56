import { createRequire } from 'node:module';
import { describe, expect, onTestFinished, test } from 'vitest';
import { consumerCommand, countRecords, producerCommand, Reader } from './realClusterPage';

const { createCluster } = createRequire(import.meta.url)('kafka-lab');

/** A simulated broker has no process and no log file. Here its id is its process id. */
const standIns = `
pgrep() { ps -p "$ID" > /dev/null && echo "$ID"; }
ps() { kafka-lab assert "broker $2 running" > /dev/null 2>&1 && echo "$2 java"; }
kill() { kafka-lab broker stop "$1" > /dev/null; }
writeLog() { mkdir -p logs/broker-$1; kafka-lab log $1 > logs/broker-$1/server.log; }
[ -z "$ID" ] || writeLog "$ID"`;

async function newReader(profile) {
  const brokerConfig = { 'auto.leader.rebalance.enable': false };
  const cluster = await createCluster({ profile, seed: 7, clock: 'script', brokerConfig });
  onTestFinished(cluster.close);
  await cluster.shell('for id in 1 2 3; do kafka-lab broker config $id > server-$id.properties; done');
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
  const reader = new Reader(profile, async (script) => {
    const id = /^ID=\d/m.exec(script)?.[0] ?? '';
    const text = `exec 2>&1\n${id}\n${standIns}\n${load.isOn ? underLoad(script) : script}`;
    return (await cluster.shell(text, { timeoutMs: 150_000 })).stdout;
  });
  return { cluster, reader, load };
}

describe.each(['4.3-kraft', '2.8-zk'])('the guide for a real cluster, on %s', (profile) => {
  test('a topic without a replica to spare prevents the stop', async () => {
    const { reader } = await newReader(profile);
    await reader.meetRiskyTopic('1:2', 'at-min-isr');
    await reader.meetRiskyTopic('1', 'under-min-isr');
  });

  test('a look that fails prevents the stop and the election', async () => {
    const { cluster, reader } = await newReader(profile);
    const { findProcess, stopInKraft, stopInZooKeeper, findDisplaced, electPreferred } = reader.blocks;
    const blocks = [findProcess, stopInKraft, stopInZooKeeper, findDisplaced, electPreferred];
    const output = await reader.type('SERVERS=localhost:9999', 'ID=1', ...blocks);
    expect(output.match(/^THE LOOK FAILED$/gm)).toHaveLength(8);
    expect(output).not.toMatch(/^(?:none|gone)$/m);
    expect(await cluster.run("kafka-lab assert 'brokers running 1,2,3'")).toMatchObject({ exitCode: 0 });
  });

  test('a broker that still catches up prevents the next stop', async () => {
    const { reader, load } = await newReader(profile);
    await reader.createBusyTopic();
    load.isOn = true;
    expect(await reader.tryToStop(1)).toMatch(/^gone$/m);
    await reader.type('FILE=server-1.properties', reader.blocks.start, 'sleep 15');
    expect(await reader.tryToStop(2)).not.toMatch(/^gone$/m);
  });

  test('a restart of all brokers, an election and a new setting lose no acknowledged record', async () => {
    const { cluster, reader, load } = await newReader(profile);
    await reader.createBusyTopic();
    load.isOn = true;
    for (const id of [1, 2, 3]) expect(await reader.restart(id)).toContain('Topic: orders');
    await reader.giveLeadershipBack();
    await reader.changeSetting();
    load.isOn = false;
    const counts = countRecords(await reader.type('cat written.json'), await reader.type(consumerCommand));
    expect(counts.acknowledged).toBeGreaterThan(3 * 45 * 5);
    expect(counts.lost).toBe(0);
    expect(counts.exceptions.filter((name) => name !== 'NotLeaderOrFollowerException')).toEqual([]);
    expect(await cluster.run("kafka-lab assert 'happened outage none'")).toMatchObject({ exitCode: 0 });
  });

  test('the start of the last replica ends an outage without a loss', async () => {
    await (await newReader(profile)).reader.endOutageSafely();
  });

  test('the unclean election ends an outage, and loses a record', async () => {
    await (await newReader(profile)).reader.endOutageUncleanly();
  });
});
