import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { profiles } from '../../../src/base/profiles/profiles';
import type { ApiName, Request, Response } from '../../../src/base/protocol/messages';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { createTopic } from '../../../src/kafka/clients/admin/topics';
import { AdminClient } from '../../../src/kafka/clients/adminClient';
import { orThrow } from '../../../src/kafka/tools/thrown';
import type { Refusal } from '../../../src/sim/cluster/nodes';
import type { ClusterNode, Partition } from '../../../src/sim/model/cluster';
import type { Turn } from '../../../src/sim/model/turn';
import { createCluster } from '../../../src/storage/files/createCluster';
import { ClusterSession } from '../../../src/storage/sessions/clusterSession';
import { openStore } from '../../../src/storage/store/sqliteStore';

const addresses = [9092, 9093, 9094, 9095, 9096].map((port) => `localhost:${port}`).join();

/** The real time never moves in these tests. */
const wallClock = () => 0;
/** Discards a log line or a warning. */
const ignoreLine = () => undefined;

/** A cluster with a manual clock, in a temporary folder. In KRaft mode it also has three controllers. */
export class TestCluster {
  private readonly folder = mkdtempSync(join(tmpdir(), 'reassignment-'));
  private readonly path = join(this.folder, 'cluster.db');
  readonly session: ClusterSession;
  /** An admin client that uses any running broker. */
  readonly admin: AdminClient;

  constructor(
    profile: ProfileId,
    brokers = 4,
    seed = 1n,
    brokerConfigs: Readonly<Record<string, string>> = {},
    dynamicQuorum = false,
  ) {
    const { path } = this;
    const controllers = profiles[profile].mode === 'kraft' ? 3 : 0;
    createCluster(
      path,
      {
        profile: profiles[profile],
        brokers,
        controllers,
        combined: false,
        dynamicQuorum,
        seed,
        clock: 'manual',
        startMs: 1_767_225_600_000, // 2026-01-01T00:00:00Z
        brokerConfigs,
        words: ['test'],
      },
      wallClock,
    );
    this.session = new ClusterSession(openStore(path), wallClock);
    const environment = commandEnvironment(this.session, ['test'], ignoreLine);
    const client = orThrow(AdminClient.create(environment, { bootstrapServers: addresses, properties: new Map() }));
    this.admin = client;
  }

  /** Creates a topic. Each assignment lists the replicas of one partition. */
  create(topic: string, ...assignments: readonly (readonly number[])[]): void {
    this.createWith(topic, {}, assignments);
  }

  createWith(
    topic: string,
    configs: Readonly<Record<string, string>>,
    assignments: readonly (readonly number[])[],
  ): void {
    const { errorCode, errorMessage } = atOnce(
      createTopic(this.admin, {
        name: topic,
        partitions: undefined,
        replicationFactor: undefined,
        assignments,
        configs: new Map(Object.entries(configs)),
      }),
    );
    if (errorCode !== 'NONE') throw new Error(errorMessage ?? errorCode);
  }

  /** Runs an action as a separate command, which can be undone. */
  command<T>(words: readonly string[], action: (session: ClusterSession) => T): T {
    const session = new ClusterSession(openStore(this.path), wallClock, ignoreLine, words);
    try {
      return action(session);
    } finally {
      session.close();
    }
  }

  /** Sends a request to any broker and returns the answer. */
  ask<A extends ApiName>(apiKey: A, request: Request<A>): Response<A> {
    return atOnce(this.admin.call('test', apiKey, request));
  }

  /** Reassigns partition 0, or cancels that if `replicas` is null. Returns the error as "NAME: message", or ''. */
  reassign(topic: string, replicas: readonly number[] | null, allowsReplicationFactorChange = true): string {
    const { responses } = this.ask('AlterPartitionReassignments', {
      allowReplicationFactorChange: allowsReplicationFactorChange,
      topics: [{ name: topic, partitions: [{ partitionIndex: 0, replicas }] }],
    });
    const { errorCode, errorMessage } = responses[0]!.partitions[0]!;
    return errorCode === 'NONE' ? '' : `${errorCode}: ${errorMessage ?? ''}`;
  }

  /** Applies an action such as `killNode` to a node. If the action is refused, nothing reports that. */
  applyToNode(id: number, action: (turn: Turn, applyToNode: ClusterNode) => Refusal | undefined): void {
    this.session.change({ kind: 'command', words: ['test'] }, (turn) => action(turn, turn.node(id)!));
  }

  partition(topic: string): Partition {
    return this.session.read((view) => view.partition(view.topic(topic)!, 0)!);
  }

  /** The state of partition 0, as "2,3,1 +3 -1 isr 1,2 leader 1". + marks adding replicas, and - removing replicas. */
  state(topic: string): string {
    const { replicas, addingReplicas: adding, removingReplicas: removing, isr, leader } = this.partition(topic);
    return [
      replicas.join(),
      ...(adding.length > 0 ? [`+${adding.join()}`] : []),
      ...(removing.length > 0 ? [`-${removing.join()}`] : []),
      `isr ${isr.join()} leader ${leader}`,
    ].join(' ');
  }

  remove(): void {
    this.session.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
