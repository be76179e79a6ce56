import { describe, expect, test } from 'vitest';
import { noChange } from '../../src/features/views/description/forecast';
import { isLong } from '../long';
import { seed } from '../seed';
import { Probe } from './claims/probe';
import { fixedWalk, type Walk, walkOf } from './claims/walks';
import { omissionsOf, type Statement, statementOf } from './omissions/judge';

/** KAFKA_LAB_SEED=n KAFKA_LAB_WALKS=1 repeats walk n. */
const count = Number(process.env.KAFKA_LAB_WALKS ?? (isLong ? 600 : 8));

async function afterWalk(walk: Walk, action: (cluster: Probe, statement: Statement) => Promise<void>): Promise<void> {
  const cluster = new Probe(walk.judged);
  try {
    for (const line of walk.lines) await cluster.run(line);
    await action(cluster, await statementOf(cluster));
  } finally {
    cluster.remove();
  }
}

const withoutForecast = (statement: Statement): Statement => ({ ...statement, forecast: noChange });
const minIsr = '--config min.insync.replicas=2';
const allowUnclean =
  'kafka-configs --bootstrap-server localhost:9094 --alter --topic t --add-config unclean.leader.election.enable=true';
const throttleLeader =
  'kafka-configs --bootstrap-server localhost:9094 --alter --broker 1 --add-config leader.replication.throttled.rate=1';

describe('the judge finds a known omission, and none in the present screens', () => {
  test.each<[string, Walk, (statement: Statement) => Statement, readonly string[]]>([
    [
      'consumers get nothing new',
      fixedWalk('--profile 4.3-kraft', `1:2:3 ${minIsr}`, 'broker stop 2 3'),
      (statement) => ({ ...statement, effects: new Map([['t-0', 'refused']]) }),
      ['effect: t-0 is refused, but reader is old'],
    ],
    [
      'an outage in six seconds',
      fixedWalk(
        '--profile 3.9-kraft',
        `1:2:3 ${minIsr}`,
        'fault slow-follower 3, produce t a1 --acks 1, clock advance 60s, fault cut 1 controllers, clock advance 3s',
      ),
      withoutForecast,
      ['forecast: t-0 is refused-and-unread after 6000 ms'],
    ],
    [
      'an unclean election that loses records',
      fixedWalk(
        '--profile 3.9-kraft',
        '1:2',
        `broker stop 2, produce t a1, broker stop 1, broker start 2, ${allowUnclean}`,
      ),
      withoutForecast,
      [expect.stringContaining('t-0 is under-replicated after'), expect.stringContaining('t-0 loses records after')],
    ],
    [
      'a throttled follower that is in sync when retention has deleted what it lacks',
      fixedWalk(
        '--profile 3.9-kraft',
        '1:2 --config retention.ms=200000 --config leader.replication.throttled.replicas=*',
        `${throttleLeader}, broker stop 2, produce t a1, broker start 2, clock advance 30s`,
      ),
      withoutForecast,
      [expect.stringContaining('t-0 is healthy after')],
    ],
    [
      'a first line that counts the smaller outage',
      fixedWalk('--profile 3.9-zk', '2,3,3', 'broker stop 2, broker kill 3'),
      (statement) => ({ ...statement, status: `Offline: 1 of 3 partitions.\n${statement.status}` }),
      [expect.stringContaining('explain does not begin with'), 'first line: 3 partitions fail'],
    ],
    [
      'a group that cannot read',
      fixedWalk(
        '--profile 2.8-zk --broker-config min.insync.replicas=3',
        '1:2 --config min.insync.replicas=1',
        'produce t a1, broker stop 3',
      ),
      (statement) => {
        const [status, explain] = [statement.status, statement.explain].map((text) => text.replace(/, but .*/, '.'));
        return { ...statement, status: status!, explain: explain! };
      },
      ['first line: group g cannot read'],
    ],
    [
      'the empty disk and the paused replica',
      fixedWalk(
        '--profile 2.8-zk',
        '2:3',
        'produce t a1, fault pause 3, clock advance 40s, broker stop 2, fault lose-disk 2',
      ),
      (statement) => ({
        ...statement,
        explain: statement.explain.replace(', empty disk', '').replace('paused', 'frozen'),
      }),
      ['replica: broker 2 is "empty disk"', 'replica: broker 3 is "paused"'],
    ],
    [
      'a step that nothing explains',
      fixedWalk('--profile 3.9-zk --brokers 4', '1:2', 'fault slow-follower 4, broker stop 2'),
      (statement) => ({ ...statement, explain: `${statement.explain}    $ kafka-lab fault clear\n` }),
      ['fix: nothing explains 4 in "kafka-lab fault clear"'],
    ],
  ])('%s', (_, walk, falsify, findings) =>
    afterWalk(walk, async (cluster, statement) => {
      expect(await omissionsOf(cluster, statement)).toEqual([]);
      expect(await omissionsOf(cluster, falsify(statement))).toEqual(findings);
    }),
  );
});

/** In the first, the topic for offsets would start below its minimum. In the second, a node has given up its start. */
const walksWithFindings = [31345, 31394];

// Each walk is a test, so that one long run shows all its findings.
test.each([...walksWithFindings, ...Array.from({ length: count }, (_, index) => seed + index)])(
  'the screens leave nothing out after walk %i',
  (number) => {
    const walk = walkOf(number);
    return afterWalk(walk, async (cluster, statement) => {
      const story = [...walk.lines, statement.status, statement.explain].join('\n');
      expect(await omissionsOf(cluster, statement), story).toEqual([]);
    });
  },
);
