import type { ProfileId } from '../../../src/base/profiles/profile';
import { encodeSubscription } from '../../../src/base/protocol/consumerProtocol';
import type { ErrorCode } from '../../../src/base/protocol/errors';
import type { ApiName, Request, Response } from '../../../src/base/protocol/messages';
import type { JoinGroupRequest, JoinGroupResponse } from '../../../src/base/protocol/messages/groups';
import { Brokers } from '../../../src/sim/broker/brokers';
import type { Answer } from '../../../src/sim/broker/handler';
import { coordinatorPartitionOf } from '../../../src/sim/coordinators/internalTopics';
import { TestCluster } from '../cluster/testCluster';

/** An API version that is higher than every real one, so the broker behaves as for the newest version. */
const latest = 99;

/** A request, with its answer once it exists. */
export class Sent<A extends ApiName> {
  constructor(
    private readonly lab: TestCluster,
    private answer: Answer<Response<A>>,
  ) {}

  /** The response, or undefined while the coordinator waits. */
  get response(): Response<A> | undefined {
    while (this.answer.kind === 'waiting') {
      const { isReady, untilMs, resume } = this.answer;
      if (this.lab.session.view.nowMs < untilMs && !this.lab.session.read(isReady)) return undefined;
      this.answer = resume();
    }
    if (this.answer.kind !== 'response') throw new Error(this.answer.kind);
    return this.answer.value;
  }
}

/** A cluster of three brokers with topic t, and the coordinator of group g. */
export class GroupCluster {
  readonly lab: TestCluster;

  constructor(profile: ProfileId, configs: Readonly<Record<string, string>> = {}) {
    this.lab = new TestCluster(profile, /* brokers */ 3, /* seed */ 1n, configs);
    this.lab.create('t', [1, 2, 3]);
    // The first request creates the topic __consumer_offsets. The second one finds the coordinator.
    for (let round = 0; round < 2; round++)
      this.lab.ask('FindCoordinator', { keyType: 'group', coordinatorKeys: ['g'] });
  }

  /** The broker id of a group's coordinator, or -1 if there is none. */
  coordinator(group = 'g'): number {
    return this.lab.session.read((view) => coordinatorPartitionOf(view, 'group', group)?.leader ?? -1);
  }

  send<A extends ApiName>(apiKey: A, request: Request<A>, apiVersion = latest, broker = this.coordinator()): Sent<A> {
    const brokers = new Brokers(this.lab.session, { kind: 'command', words: ['a test'] });
    const connection = brokers.connect({ host: 'localhost', port: 9091 + broker })!;
    const header = { apiKey, apiVersion, clientId: 'c', correlationId: 1, deadlineMs: Number.POSITIVE_INFINITY };
    return new Sent(
      this.lab,
      brokers.answer(connection, header, request, (response) => response),
    );
  }

  /** Sends a request that the coordinator must answer at once. */
  ask<A extends ApiName>(apiKey: A, request: Request<A>, apiVersion = latest): Response<A> {
    const { response } = this.send(apiKey, request, apiVersion);
    if (!response) throw new Error(`${apiKey} waits`);
    return response;
  }

  joinRequest(memberId: string, changes: Partial<JoinGroupRequest> = {}): JoinGroupRequest {
    return {
      groupId: 'g',
      memberId,
      groupInstanceId: null,
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 60_000,
      protocolType: 'consumer',
      protocols: protocolsOf(['range']),
      ...changes,
    };
  }

  join(memberId: string, changes: Partial<JoinGroupRequest> = {}, apiVersion = latest): JoinGroupResponse {
    return this.ask('JoinGroup', this.joinRequest(memberId, changes), apiVersion);
  }

  /**
   * Lets `count` members join and sync one after the other. The first one is the group's leader. Afterwards the
   * generation is `count`. Returns the member ids.
   */
  joinMembers(count = 1, changes: Partial<JoinGroupRequest> = {}): readonly string[] {
    const names: string[] = [];
    for (let round = 0; round < count; round++) {
      const { memberId } = this.join('', changes);
      const joining = [memberId, ...names].map((name) => this.send('JoinGroup', this.joinRequest(name, changes)));
      names.push(memberId);
      const synced = names.map((name) => this.sync(name, names.length, changes));
      if ([...joining, ...synced].some((each) => each.response?.errorCode !== 'NONE')) throw new Error('not settled');
    }
    return names;
  }

  sync(memberId: string, generationId: number, { protocolType = 'consumer', protocols = protocolsOf(['range']) } = {}) {
    const [protocol] = protocols;
    // An empty ConsumerProtocolAssignment: version 3, no partitions, null as user data.
    const assignment = Uint8Array.of(0, 3, 0, 0, 0, 0, 255, 255, 255, 255);
    return this.send('SyncGroup', {
      groupId: 'g',
      generationId,
      memberId,
      protocolType,
      protocolName: protocol?.name ?? '',
      assignments: [{ memberId, assignment }],
    });
  }

  heartbeat(memberId: string, generationId: number, groupInstanceId: string | null = null): ErrorCode {
    return this.ask('Heartbeat', { groupId: 'g', generationId, memberId, groupInstanceId }).errorCode;
  }

  /** Commits an offset of t-0. */
  commit(offset: number, memberId = '', generation = -1, apiVersion = 8): Sent<'OffsetCommit'> {
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: '' }];
    const topics = [{ name: 't', partitions }];
    const request = { groupId: 'g', memberId, generationIdOrMemberEpoch: generation, topics };
    return this.send('OffsetCommit', request, apiVersion);
  }

  /** The committed offset of t-0 from the coordinator, or the error. */
  committed(requireStable = false): number | ErrorCode {
    const groups = [{ groupId: 'g', topics: [{ name: 't', partitionIndexes: [0] }] }];
    const { committedOffset, errorCode } = this.ask('OffsetFetch', { groups, requireStable }).groups[0]!.topics[0]!
      .partitions[0]!;
    return errorCode === 'NONE' ? committedOffset : errorCode;
  }

  state(): string {
    return this.ask('DescribeGroups', { groups: ['g'] }).groups[0]!.groupState;
  }

  /** Makes the next replica the coordinator, while the old one keeps running. */
  moveCoordinator(): void {
    const { topic, partition, replicas } = this.lab.session.read((view) => coordinatorPartitionOf(view, 'group', 'g')!);
    const partitions = [{ partitionIndex: partition, replicas: replicas.slice(1) }];
    this.lab.ask('AlterPartitionReassignments', { timeoutMs: 1000, topics: [{ name: topic, partitions }] });
  }

  /** Stops or resumes the fetches of the two brokers that are not the coordinator. */
  slowDown(isSlow = true): void {
    const sinceMs = isSlow ? this.lab.session.view.nowMs : null;
    this.lab.session.change({ kind: 'command', words: ['test'] }, (turn) => {
      for (const id of [1, 2, 3].filter((each) => each !== this.coordinator()))
        turn.emit({ type: 'FaultRecord', kind: 'slow-follower', target: String(id), sinceMs });
    });
  }

  remove(): void {
    this.lab.remove();
  }
}

/** The protocols that consumers of topic t send. */
export function protocolsOf(names: readonly string[], topics = ['t']): JoinGroupRequest['protocols'] {
  const subscription = { topics, userData: null, ownedPartitions: [], generation: null };
  return names.map((name) => ({ name, metadata: encodeSubscription(subscription, /* version */ 3) }));
}

/** The error of the only partition in an answer to OffsetCommit. */
export function errorOf(sent: Sent<'OffsetCommit'>): ErrorCode | undefined {
  return sent.response?.topics[0]?.partitions[0]?.errorCode;
}
