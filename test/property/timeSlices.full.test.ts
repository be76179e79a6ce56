import fc from 'fast-check';
import { expect, test } from 'vitest';
import { atOnce } from '../../src/base/waiting';
import { commandEnvironment } from '../../src/features/common/command/toolRuns/commandEnvironment';
import { ProducerClient } from '../../src/kafka/clients/producer/producerClient';
import { orThrow } from '../../src/kafka/tools/thrown';
import type { ClusterSession } from '../../src/storage/sessions/clusterSession';
import { history } from '../../src/storage/store/history';
import { ask } from '../ask';
import { isLong } from '../long';
import { actions, clusters, runAction, withCluster } from './walk';

/** The configurations of topics whose logs the brokers clean periodically, by retention or compaction. */
const cleanedTopics: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  aged: { 'segment.ms': '60000', 'retention.ms': '600000' },
  sized: { 'segment.bytes': '1048576', 'segment.ms': '60000', 'retention.bytes': '1' },
  compacted: { 'cleanup.policy': 'compact', 'segment.ms': '60000', 'min.cleanable.dirty.ratio': '0.1' },
};

/** Creates the topics above, and the topic 'lost' for `loseLeaders`. The last argument of `ask` names the cause. */
function createTopics(session: ClusterSession): void {
  const topicDefaults = { numPartitions: 3, replicationFactor: 1, assignments: [], configs: [] };
  const topics = Object.entries(cleanedTopics).map(([name, configs]) => ({
    ...topicDefaults,
    name,
    configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
  }));
  topics.push({ ...topicDefaults, name: 'lost', numPartitions: 9, replicationFactor: 2 });
  ask(session, 'CreateTopics', { topics }, 'create');
}

function produce(session: ClusterSession): void {
  const producer = orThrow(
    ProducerClient.create(
      commandEnvironment(session, ['test'], () => undefined),
      new Map([
        ['bootstrap.servers', 'localhost:9092'],
        ['max.block.ms', '1000'],
        ['delivery.timeout.ms', '3000'],
        ['request.timeout.ms', '1000'],
      ]),
    ),
  );
  for (const topic of Object.keys(cleanedTopics))
    for (const key of ['a', 'b', 'a'])
      atOnce(producer.send({ topic, key: Buffer.from(key), value: Buffer.from('value') }, () => undefined));
  atOnce(producer.flush());
}

/**
 * Leaves the partitions on brokers 2 and 3 without a leader: stops 2, kills 3 (the last in-sync replica), and starts 2
 * again. Then enables unclean elections, so that 2 can lead after the controller's next periodic check.
 */
function loseLeaders(session: ClusterSession): void {
  // `runAction` runs one action on the cluster. Its field `node` is an index into the list of nodes, not an id.
  const change = (kind: 'stop' | 'kill' | 'start' | 'resume', node: number) => runAction(session, { kind, node });
  const indexOf = (id: number) => session.read((view) => view.nodes().findIndex((node) => node.id === id));
  for (const id of [2, 3]) {
    change('resume', indexOf(id));
    change('start', indexOf(id));
  }
  session.advance(60_000);
  change('stop', indexOf(2));
  session.advance(2000);
  change('kill', indexOf(3));
  session.advance(30_000);
  change('start', indexOf(2));
  session.advance(20_000);
  const configs = [{ name: 'unclean.leader.election.enable', configOperation: 'set' as const, value: 'true' }];
  const resources = [{ resourceType: 'broker' as const, resourceName: '', configs }];
  ask(session, 'IncrementalAlterConfigs', { resources, validateOnly: false }, 'config');
}

/** Moves the clock by `ms` in several steps. `slices` has their lengths in ms, and is repeated as often as needed. */
function advance(session: ClusterSession, ms: number, slices: readonly number[]): void {
  let left = ms;
  for (let index = 0; left > 0; index++) {
    const slice = Math.min(left, slices[index % slices.length]!);
    session.advance(slice);
    left -= slice;
  }
}

const slices = fc.array(fc.constantFrom(400, 1500, 10_000, 29_999, 60_000, 299_999, 300_000, 300_001, 1_000_000), {
  minLength: 1,
  maxLength: 4,
});

test('events have the same times, in one step of the clock or in many', () => {
  fc.assert(
    fc.property(clusters, actions, slices, (cluster, steps, sliceLengths) => {
      const historyWith = (moveClock: (session: ClusterSession, ms: number) => void) =>
        withCluster({ ...cluster, brokers: Math.max(3, cluster.brokers) }, (session) => {
          createTopics(session);
          moveClock(session, 70_000);
          produce(session);
          moveClock(session, 70_000);
          produce(session);
          for (const step of steps) {
            if (step.kind === 'advance') moveClock(session, step.ms);
            else runAction(session, step);
          }
          loseLeaders(session);
          moveClock(session, 2_000_000);
          return session.read((view) => [...history(view)]);
        });
      expect(historyWith((session, ms) => advance(session, ms, sliceLengths))).toEqual(
        historyWith((session, ms) => session.advance(ms)),
      );
    }),
    // `isLong` is true in `npm run test:long`.
    { numRuns: isLong ? 500 : 20 },
  );
}, 600_000);
