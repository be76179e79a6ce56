import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';
import { succeeds } from '../../src/base/unlessFailed';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../src/sim/cluster/nodes';
import type { ZooKeeperChange } from '../../src/sim/model/actions';
import type { ClusterNode } from '../../src/sim/model/cluster';
import type { Turn } from '../../src/sim/model/turn';
import { RefusedOperation } from '../../src/sim/operations/operation';
import { changeZooKeeper } from '../../src/sim/operations/zooKeeper';
import { createCluster } from '../../src/storage/files/createCluster';
import { simulatedStartMs } from '../../src/storage/sessions/clock';
import { ClusterSession } from '../../src/storage/sessions/clusterSession';
import { openStore } from '../../src/storage/store/sqliteStore';
import { ask } from '../ask';

/**
 * An action of a user, a fault, or a move of the clock. `topic: 2` means the topic "t2". `node` is an index into the
 * list of nodes, modulo its length. `replicas: null` cancels a reassignment.
 */
export type Action =
  | { readonly kind: 'create'; readonly topic: number; readonly partitions: number; readonly replicationFactor: number }
  | { readonly kind: 'grow'; readonly topic: number; readonly by: number }
  | { readonly kind: 'delete'; readonly topic: number }
  | {
      readonly kind: 'config';
      readonly topic: number;
      readonly name: 'min.insync.replicas' | 'unclean.leader.election.enable';
      readonly on: boolean;
    }
  | { readonly kind: 'elect'; readonly type: 'preferred' | 'unclean' }
  | { readonly kind: 'reassign'; readonly topic: number; readonly replicas: readonly number[] | null }
  | { readonly kind: 'stop' | 'kill' | 'start' | 'pause' | 'resume'; readonly node: number }
  | { readonly kind: 'zookeeper'; readonly change: ZooKeeperChange }
  | { readonly kind: 'advance'; readonly ms: number };

const topicNumber = fc.nat({ max: 5 });

/** Random sequences of actions. */
export const actions: fc.Arbitrary<readonly Action[]> = fc.array(
  fc.oneof(
    {
      weight: 3,
      arbitrary: fc.record({
        kind: fc.constant('create' as const),
        topic: topicNumber,
        partitions: fc.integer({ min: 1, max: 4 }),
        replicationFactor: fc.integer({ min: 1, max: 4 }),
      }),
    },
    {
      weight: 1,
      arbitrary: fc.record({
        kind: fc.constant('grow' as const),
        topic: topicNumber,
        by: fc.integer({ min: 1, max: 3 }),
      }),
    },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete' as const), topic: topicNumber }) },
    {
      weight: 2,
      arbitrary: fc.record({
        kind: fc.constant('config' as const),
        topic: topicNumber,
        name: fc.constantFrom('min.insync.replicas' as const, 'unclean.leader.election.enable' as const),
        on: fc.boolean(),
      }),
    },
    {
      weight: 2,
      arbitrary: fc.record({
        kind: fc.constant('elect' as const),
        type: fc.constantFrom('preferred' as const, 'unclean' as const),
      }),
    },
    {
      weight: 2,
      arbitrary: fc.record({
        kind: fc.constant('reassign' as const),
        topic: topicNumber,
        replicas: fc.option(fc.uniqueArray(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 4 })),
      }),
    },
    {
      weight: 8,
      arbitrary: fc.record({
        kind: fc.constantFrom('stop' as const, 'kill' as const, 'start' as const, 'pause' as const, 'resume' as const),
        node: fc.nat({ max: 9 }),
      }),
    },
    {
      weight: 3,
      arbitrary: fc.record({
        kind: fc.constant('zookeeper' as const),
        change: fc.constantFrom<ZooKeeperChange>('stop', 'kill', 'pause', 'lose-disk', 'start', 'start', 'resume'),
      }),
    },
    {
      weight: 5,
      arbitrary: fc.record({
        kind: fc.constant('advance' as const),
        ms: fc.constantFrom(0, 400, 1500, 9_000, 20_000, 400_000),
      }),
    },
  ),
  { minLength: 5, maxLength: 40 },
);

/** Random arguments for `withCluster`. */
export const clusters = fc.record({
  profile: fc.constantFrom(...(Object.keys(profiles) as ProfileId[])),
  brokers: fc.integer({ min: 1, max: 5 }),
  seed: fc.nat(),
});

const nodeActions: Readonly<Record<string, (turn: Turn, node: ClusterNode) => unknown>> = {
  stop: stopNode,
  kill: killNode,
  start: startNode,
  pause: pauseNode,
  resume: resumeNode,
};

/** Creates a cluster and calls `use`. Deletes the cluster when `use` returns, or when its promise settles. */
export function withCluster<T>(
  cluster: { readonly profile: ProfileId; readonly brokers: number; readonly seed: number },
  use: (session: ClusterSession) => T,
): T {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-property-'));
  const path = join(folder, 'cluster.db');
  const wallClock = () => 0;
  const profile = profiles[cluster.profile];
  createCluster(
    path,
    {
      profile,
      brokers: cluster.brokers,
      controllers: profile.mode === 'kraft' ? 3 : 0,
      combined: false,
      seed: BigInt(cluster.seed),
      clock: 'manual',
      startMs: simulatedStartMs,
      brokerConfigs: {},
      words: ['test'],
    },
    wallClock,
  );
  const session = new ClusterSession(openStore(path), wallClock);
  const end = () => {
    session.close();
    rmSync(folder, { recursive: true, force: true });
  };
  let result: T;
  try {
    result = use(session);
  } catch (error) {
    end();
    throw error;
  }
  if (result instanceof Promise) return result.finally(end) as T;
  end();
  return result;
}

/** Runs one action. The cluster may refuse it. If no controller is available, no request is sent. */
export function runAction(session: ClusterSession, action: Action): void {
  if (action.kind === 'advance') return session.advance(action.ms);
  if (action.kind === 'zookeeper') {
    const cause = { kind: 'command', words: [action.kind, action.change] } as const;
    succeeds(() => session.change(cause, (turn) => changeZooKeeper(turn, action.change)), RefusedOperation);
    return;
  }
  if ('node' in action) {
    session.change({ kind: 'command', words: [action.kind] }, (turn) => {
      const nodes = turn.nodes();
      nodeActions[action.kind]!(turn, nodes[action.node % nodes.length]!);
    });
    return;
  }
  if (!session.read((view) => view.controller.isAvailable(view))) return;
  const command = action.kind;
  switch (action.kind) {
    case 'create':
      ask(
        session,
        'CreateTopics',
        {
          topics: [
            {
              name: `t${action.topic}`,
              numPartitions: action.partitions,
              replicationFactor: action.replicationFactor,
              assignments: [],
              configs: [],
            },
          ],
        },
        command,
      );
      return;
    case 'elect':
      ask(session, 'ElectLeaders', { electionType: action.type, topicPartitions: null }, command);
      return;
    default: {
      const name = `t${action.topic}`;
      const topic = session.read((view) => view.topic(name));
      if (topic)
        changeTopic(
          session,
          name,
          session.read((view) => view.partitionCount(topic)),
          action,
        );
    }
  }
}

function changeTopic(
  session: ClusterSession,
  name: string,
  count: number,
  action: Extract<Action, { kind: 'grow' | 'delete' | 'config' | 'reassign' }>,
): void {
  switch (action.kind) {
    case 'grow':
      ask(
        session,
        'CreatePartitions',
        { topics: [{ name, count: count + action.by, assignments: null }], timeoutMs: 0, validateOnly: false },
        action.kind,
      );
      return;
    case 'delete':
      ask(session, 'DeleteTopics', { topics: [{ name, topicId: '' }], timeoutMs: 0 }, action.kind);
      return;
    case 'config': {
      const minIsr = action.on ? '2' : '1';
      const value = action.name === 'min.insync.replicas' ? minIsr : String(action.on);
      const configs = [{ name: action.name, configOperation: 'set' as const, value }];
      const resources = [{ resourceType: 'topic' as const, resourceName: name, configs }];
      ask(session, 'IncrementalAlterConfigs', { resources, validateOnly: false }, action.kind);
      return;
    }
    case 'reassign': {
      const topics = [{ name, partitions: [{ partitionIndex: 0, replicas: action.replicas }] }];
      ask(session, 'AlterPartitionReassignments', { topics }, action.kind);
      return;
    }
  }
}
