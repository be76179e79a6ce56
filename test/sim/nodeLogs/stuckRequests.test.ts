import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../process/sandbox';

// The texts and their order are those of Kafka 2.8.2, 3.9.2 and 4.3.1, with a frozen follower and a frozen controller.

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9094';
const kafkaLab = (commands: string) => commands.split('; ').map((each) => sandbox.run(`kafka-lab ${each}`).stdout);
const linesWith = (text: string) => sandbox.run(['kafka-lab', 'log', '3', '--grep', text]).stdout.match(/.+/g) ?? [];
const createTopic = (words: string) => sandbox.run(`kafka-topics ${server} --create --topic ${words}`);

function prepare(profile: string, replicas: string): void {
  kafkaLab(`init --seed 7 --clock manual --profile ${profile}`);
  createTopic(`parcels --replica-assignment ${replicas}`);
}

describe('a leader without an answer from the controller', () => {
  const writeAndWait = 'produce parcels one --acks 1; clock advance 2m';

  test.each([
    ['2.8-zk', 'fault cut 1 3', ''],
    ['3.9-zk', 'fault cut 1 3', ', lastCaughtUpTimeMs: 1767225600000'],
    ['4.3-kraft', 'controller kill 101 102; fault pause 1', ', lastCaughtUpTimeMs: 1767225600000'],
    ['4.3-kraft', 'controller kill 101 102; fault slow-follower 1', ', lastCaughtUpTimeMs: 1767225600000'],
  ])('%s: logs its request once after "%s"', (profile, faults, caughtUp) => {
    prepare(profile, '3:1');
    kafkaLab(`${faults}; ${writeAndWait}; ${writeAndWait}`);
    expect(linesWith('Shrinking ISR')).toEqual([
      '[2026-01-01 00:00:30,000] INFO [Partition parcels-0 broker=3] Shrinking ISR from 3,1 to 3. ' +
        'Leader: (highWatermark: 0, endOffset: 1). ' +
        `Out of sync replicas: (brokerId: 1, endOffset: 0${caughtUp}). (kafka.cluster.Partition)`,
    ]);
  });

  test.each([
    ['that has all records', '3:1', 'clock advance 2m'],
    ['that fetches', '3:2', writeAndWait],
  ])('keeps a follower %s', (_, replicas, commands) => {
    prepare('2.8-zk', replicas);
    expect(kafkaLab(`fault cut 1 3; ${commands}; log 3`).at(-1)).not.toContain('Shrinking ISR');
  });

  test('logs only the result when the answer comes', () => {
    prepare('4.3-kraft', '3:1');
    kafkaLab(`controller kill 101 102; fault slow-follower 1; ${writeAndWait}; controller start 101; clock advance 1m`);
    expect(linesWith('Shrinking ISR')).toEqual([expect.stringContaining('00:00:30,000')]);
    expect(linesWith('ISR updated to 3 ')).toHaveLength(1);
  });

  test('logs a new request after the follower has caught up in between', () => {
    prepare('2.8-zk', '3:1');
    kafkaLab(`fault cut 1 3; ${writeAndWait}; fault clear; clock advance 1m; fault slow-follower 1; ${writeAndWait}`);
    expect(linesWith('Shrinking ISR')).toHaveLength(2);
  });
});

describe('a coordinator that cannot store an assignment', () => {
  const during = 'during SyncGroup (member: M)';
  const storing = 'when storing group assignment';

  test.each([
    ['2.8-zk', 'fault slow-follower 2', `error ${storing} ${during})`],
    ['3.9-zk', 'fault slow-follower 2', `Error REBALANCE_IN_PROGRESS ${storing} ${during})`],
    ['3.9-zk', 'broker stop 2', `Error COORDINATOR_NOT_AVAILABLE ${storing} ${during})`],
    ['4.3-kraft', 'fault slow-follower 2', `Error COORDINATOR_NOT_AVAILABLE ${storing}${during}.).`],
  ])('%s: gives that reason for the next rebalance after "%s"', (profile, fault, reason) => {
    prepare(profile, '3:1');
    createTopic('__consumer_offsets --replica-assignment 3:2 --config min.insync.replicas=2');
    const consume = `kafka-console-consumer ${server} --topic parcels --group couriers --timeout-ms 12000`;
    kafkaLab(fault);
    sandbox.run(consume);
    const lines = linesWith('couriers').map((line) => line.replace(/member: [\w-]+/, 'member: M'));
    const failure = lines.findIndex((line) => line.includes(storing));
    expect(lines.slice(failure - 2, failure + 2)).toEqual(
      ['generation 1', 'Assignment received', `(reason: ${reason} (`, 'Stabilized group couriers generation 2'].map(
        (text) => expect.stringContaining(text),
      ),
    );
    expect(sandbox.run(['kafka-lab', 'explain', '--line', lines[failure]]).stdout).toContain('cannot store');
  });
});
