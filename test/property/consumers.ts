import type { ProfileId } from '../../src/base/profiles/profile';
import { decodeAssignment } from '../../src/base/protocol/consumerProtocol';
import { BatchBuilder } from '../../src/base/protocol/records';
import type { TopicPartition } from '../../src/base/protocol/topicPartition';
import { atOnce } from '../../src/base/waiting';
import { commandEnvironment } from '../../src/features/common/command/toolRuns/commandEnvironment';
import { ConsumerClient } from '../../src/kafka/clients/consumer/consumerClient';
import { orThrow } from '../../src/kafka/tools/thrown';
import { findGroup } from '../../src/sim/coordinators/groups';
import { appendBatch } from '../../src/sim/log/append';
import { TestCluster } from '../sim/cluster/testCluster';

const addresses = 'localhost:9092,localhost:9093,localhost:9094';

/** Consumers of one group in one process. Each is polled separately. */
export class Consumers {
  readonly lab: TestCluster;
  private readonly members = new Map<string, ConsumerClient>();
  /** The offset after the last record that any consumer has read, by "topic-partition". */
  private readonly read = new Map<string, number>();
  /** For each consumer, the calls of its rebalance listener, such as "+0,1" and "-1" for partitions 0 and 1. */
  readonly rebalances: Record<string, string[]> = {};
  readonly logLines: string[] = [];

  /** @param topics for each of the topics t0, t1, ...: the replicas of each partition */
  constructor(profile: ProfileId, topics: readonly (readonly (readonly number[])[])[]) {
    this.lab = new TestCluster(profile, 3);
    for (const [index, assignments] of topics.entries()) this.lab.create(`t${index}`, ...assignments);
  }

  /** Starts a consumer of the topics t0, t1, ... */
  start(name: string, topics: readonly string[], settings: Readonly<Record<string, string>> = {}): void {
    // The consumers are polled in turn, so they do not wait for other clients.
    const host = Object.assign(this.lab.session, { waitForOtherProcesses: () => false });
    const environment = commandEnvironment(host, ['test'], (line) => this.logLines.push(line));
    const properties = new Map(
      Object.entries({
        'bootstrap.servers': addresses,
        'group.id': 'g',
        'client.id': name,
        'auto.offset.reset': 'earliest',
        'auto.commit.interval.ms': '100',
        ...settings,
      }),
    );
    const client = orThrow(ConsumerClient.create(environment, properties, { kind: 'topics', topics }));
    this.members.set(name, client);
    this.rebalances[name] = [];
    const note = (sign: string) => (partitions: readonly TopicPartition[]) =>
      this.rebalances[name]!.push(sign + partitions.map(({ partition }) => partition).join());
    client.listener = { revoked: note('-'), assigned: note('+') };
  }

  get names(): readonly string[] {
    return [...this.members.keys()];
  }

  /** Polls one consumer. Returns the number of records. */
  poll(name: string): number {
    const member = this.members.get(name);
    let count = 0;
    for (;;) {
      const record = member && atOnce(member.poll(50));
      if (!record) return count;
      count++;
      const place = `${record.topic}-${record.partition}`;
      this.read.set(place, Math.max(this.read.get(place) ?? 0, record.offset + 1));
    }
  }

  /** Polls all consumers eight times, so that a rebalance can finish. */
  settle(): void {
    for (let round = 0; round < 8; round++) for (const name of this.names) this.poll(name);
  }

  close(name: string): void {
    const member = this.members.get(name);
    if (member) atOnce(member.close());
    this.members.delete(name);
  }

  /** Stops a consumer without leaving the group. */
  kill(name: string): void {
    this.members.delete(name);
    const { session } = this.lab;
    const ids = session.read((view) => {
      const members = view.groupMetadata('g')?.members ?? [];
      return members.filter(({ clientId }) => clientId === name).map(({ memberId }) => memberId);
    });
    // Mark the members as no longer running in this process, so that their sessions can expire.
    for (const id of ids) session.runningMembers.trackMember(id, false);
  }

  produce(topic: string, partition: number, count: number): void {
    this.lab.session.change({ kind: 'command', words: ['test'] }, (turn) => {
      const builder = new BatchBuilder(Number.MAX_SAFE_INTEGER);
      for (let index = 0; index < count; index++) builder.add(turn.nowMs, null, Buffer.from(String(index)));
      const { recordCount, baseTimestampMs, maxTimestampMs } = builder;
      const noProducerId = { producerId: -1, producerEpoch: -1, baseSequence: -1 };
      const kind = { isTransactional: false, control: 'none', records: builder.records() } as const;
      const batch = { recordCount, baseTimestampMs, maxTimestampMs, ...noProducerId, ...kind };
      const acksAll = -1;
      appendBatch(turn, turn.partition(turn.topic(topic)!, partition)!, acksAll, batch);
    });
  }

  /** The partitions of each client id, as the coordinator reports them. */
  assignment(): ReadonlyMap<string, readonly string[]> {
    return this.lab.session.read((view) => {
      const group = findGroup(view, 'g');
      // Members with the protocol of KIP-848 (group.protocol=consumer).
      const modern = [...(group?.consumer?.members.values() ?? [])].map(({ metadata: about, assigned, revoking }) => {
        const named = [...assigned, ...revoking].flatMap(({ topicId, partition }) => {
          const found = view.partitionById(topicId, partition);
          return found ? [`${found.topic}-${partition}`] : [];
        });
        return [about.clientId, named] as const;
      });
      const classic = (group?.metadata?.members ?? []).map(({ clientId, assignment }) => {
        const named = decodeAssignment(assignment).map(({ topic, partition }) => `${topic}-${partition}`);
        return [clientId, named] as const;
      });
      return new Map([...modern, ...classic]);
    });
  }

  /** Committed offsets of records that no consumer has read. */
  committedTooFar(): readonly string[] {
    return this.lab.session.read((view) =>
      [...(findGroup(view, 'g')?.offsets ?? [])].flatMap(([place, { offset }]) =>
        offset > (this.read.get(place) ?? 0) ? [`${place} is committed at ${offset}`] : [],
      ),
    );
  }

  remove(): void {
    this.lab.remove();
  }
}
