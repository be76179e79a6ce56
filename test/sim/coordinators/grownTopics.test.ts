import { afterEach, describe, expect, test } from 'vitest';
import { coordinatorPartitionOf } from '../../../src/sim/coordinators/internalTopics';
import { Console } from '../../property/console';

let lab: Console;
afterEach(() => lab.remove());

const server = '--bootstrap-server localhost:9092,localhost:9093';

const run = (line: string) => lab.outputOf(line, { input: 'a\n', exitCode: 0 });

// The id "g" belongs to partition 0 of 1, and to partition 1 of 2.
const partitionOf = (type) =>
  lab.withSession((session) => session.read((view) => coordinatorPartitionOf(view, type, 'g')?.partition));
const hasOffsets = async () => /^g +t +0 +\d/m.test(await run(`kafka-consumer-groups ${server} --describe --group g`));

async function restart(ids) {
  await run(`kafka-lab broker stop ${ids}`);
  await run(`kafka-lab broker start ${ids}`);
}

describe.each(['2.8-zk', '4.3-kraft'])('%s, after the internal topics have grown', (profile) => {
  async function grow() {
    lab = new Console();
    const sizes = 'offsets.topic.num.partitions=1 --broker-config transaction.state.log.num.partitions=1';
    await run(`kafka-lab init --profile ${profile} --seed 7 --clock manual --broker-config ${sizes}`);
    await run(`kafka-topics ${server} --create --topic t --replication-factor 3`);
    await run(`kafka-consumer-groups ${server} --reset-offsets --group g --topic t --to-earliest --execute`);
    await run(
      'kafka-producer-perf-test --topic t --num-records 1 --record-size 9 --throughput -1 --transactional-id g ' +
        '--transaction-duration-ms 9 --producer-props bootstrap.servers=localhost:9092',
    );
    for (const topic of ['__consumer_offsets', '__transaction_state'])
      await run(`kafka-topics ${server} --alter --topic ${topic} --partitions 2`);
  }

  test('ids keep their partitions until the brokers restart', async () => {
    await grow();
    await run('kafka-lab fault pause 1');
    await run('kafka-lab fault resume 1');
    expect([partitionOf('group'), partitionOf('transaction'), await hasOffsets()]).toEqual([0, 0, true]);
    await restart('1 2 3');
    expect([partitionOf('group'), partitionOf('transaction'), await hasOffsets()]).toEqual([1, 1, false]);
    expect((await lab.run('kafka-lab verify')).exitCode).toBe(0);
    await run('kafka-lab undo');
    await run('kafka-lab undo');
    expect(await hasOffsets()).toBe(true);
  });

  test('a coordinator keeps the group while the other brokers restart', async () => {
    await grow();
    const { leader } = lab.withSession((session) => session.read((view) => coordinatorPartitionOf(view, 'group', 'g')));
    for (const id of [1, 2, 3]) if (id !== leader) await restart(id);
    expect(await hasOffsets()).toBe(true);
    await run(`kafka-console-consumer ${server} --topic t --group g --max-messages 1`);
    expect(await run(`kafka-lab log ${leader}`)).toContain('Stabilized group g');
    await restart(leader);
    expect(await hasOffsets()).toBe(false);
  });
});
