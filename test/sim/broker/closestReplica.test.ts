import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import type { ApiName, Request, Response } from '../../../src/base/protocol/messages';
import type { PartitionData } from '../../../src/base/protocol/messages/fetch';
import { decodeBatches } from '../../../src/base/protocol/recordBatch';
import { decodeRecords } from '../../../src/base/protocol/records';
import { Brokers } from '../../../src/sim/broker/brokers';
import type { Answer } from '../../../src/sim/broker/handler';
import type { FaultKind } from '../../../src/sim/model/faults';
import { batchOf, produceTo } from '../../features/common/wire/requests';
import { TestCluster } from '../cluster/testCluster';

const cause = { kind: 'command', words: ['test'] } as const;
const allProfiles = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const;
const selector = { 'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector' };
const byRack = { ...selector, 'broker.rack': 'rack-{id}' };

let lab: TestCluster;
let brokers: Brokers;
afterEach(() => lab.remove());

/** Creates topic t with one partition. Broker 1 leads, brokers 2 and 3 follow. By default each has its own rack. */
function startCluster(profile: ProfileId, configs: Readonly<Record<string, string>> = byRack): void {
  lab = new TestCluster(profile, /* brokers */ 3, /* seed */ 1n, configs);
  brokers = new Brokers(lab.session, cause);
  lab.create('t', [1, 2, 3]);
}

function ask<A extends ApiName>(broker: number, apiKey: A, request: Request<A>, apiVersion: number): Response<A> {
  const connection = brokers.connect({ host: 'localhost', port: 9091 + broker })!;
  const deadlineMs = lab.session.view.nowMs + 60_000;
  const header = { apiKey, apiVersion, clientId: 'shop', correlationId: 1, deadlineMs };
  let answer: Answer<Response<A>> = brokers.answer(connection, header, request, (response) => response);
  if (answer.kind === 'waiting' && lab.session.read(answer.isReady)) answer = answer.resume();
  if (answer.kind !== 'response') throw new Error(answer.kind);
  return answer.value;
}

const produce = (value: string) =>
  ask(
    1,
    'Produce',
    produceTo(batchOf([value], lab.session.view.nowMs), /* acks */ 1, /* timeoutMs */ 30_000),
    /* apiVersion */ 9,
  );

function fetch(broker: number, rackId: string, { fetchOffset = 0, apiVersion = 11 } = {}): PartitionData {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }];
  const request = { maxWaitMs: 0, minBytes: 1, rackId, topics: [{ topic: 't', partitions }] };
  return ask(broker, 'Fetch', request, apiVersion).responses[0]!.partitions[0]!;
}

function valuesOf({ records }: PartitionData): readonly string[] {
  return [...decodeBatches(records!)].flatMap((batch) =>
    [...decodeRecords(batch)].map(({ value }) => Buffer.from(value!).toString()),
  );
}

function fault(kind: FaultKind, target: string): void {
  lab.session.change(cause, (turn) => turn.emit({ type: 'FaultRecord', kind, target, sinceMs: turn.nowMs }));
}

describe.each(allProfiles)('%s', (profile) => {
  test('the leader sends a consumer to the follower in its rack, which answers', () => {
    startCluster(profile);
    produce('tea');
    const redirect = fetch(1, 'rack-3');
    expect(redirect).toMatchObject({ errorCode: 'NONE', highWatermark: 1, preferredReadReplica: 3 });
    expect(redirect.records).toHaveLength(0);
    const read = fetch(3, 'rack-3');
    expect(read).toMatchObject({ errorCode: 'NONE', highWatermark: 1 });
    expect(read.preferredReadReplica).toBeUndefined();
    expect(valuesOf(read)).toEqual(['tea']);
  });

  test.each([
    ['the leader is in its rack', 'rack-1', byRack],
    ['no replica is in its rack', 'rack-9', byRack],
    ['it has no rack', '', byRack],
    ['the brokers have no selector', 'rack-3', { 'broker.rack': 'rack-{id}' }],
  ])('a consumer reads from the leader if %s', (_, rack, configs) => {
    startCluster(profile, configs);
    produce('tea');
    expect(valuesOf(fetch(1, rack))).toEqual(['tea']);
  });

  test('followers refuse versions of Fetch that have no rack', () => {
    startCluster(profile);
    expect(fetch(3, 'rack-3', { apiVersion: 10 }).errorCode).toBe('NOT_LEADER_OR_FOLLOWER');
    expect(fetch(1, 'rack-3', { apiVersion: 10 }).preferredReadReplica).toBeUndefined();
  });

  test('a follower answers up to its own high watermark', () => {
    startCluster(profile);
    produce('tea');
    // With this fault, followers no longer fetch automatically. The fault has no target.
    fault('stepwise', '');
    produce('milk');
    expect(fetch(3, 'rack-3')).toMatchObject({ errorCode: 'NONE', highWatermark: 1 });
    expect(valuesOf(fetch(3, 'rack-3'))).toEqual(['tea']);
  });

  test('the leader sends nobody to a follower that lacks the offset', () => {
    startCluster(profile);
    fault('slow-follower', '3');
    produce('tea');
    expect(fetch(1, 'rack-3', { fetchOffset: 1 }).preferredReadReplica).toBeUndefined();
  });
});

test.each([
  ['2.8-zk', 3],
  ['3.9-zk', undefined],
  ['4.3-kraft', undefined],
] as const)(
  '%s: if the follower in the rack is outside the ISR, the preferred read replica is %s',
  (profile, expected) => {
    startCluster(profile);
    fault('slow-follower', '3');
    produce('tea');
    lab.session.advance(60_000);
    expect(lab.partition('t').isr).toEqual([1, 2]);
    expect(fetch(1, 'rack-3').preferredReadReplica).toBe(expected);
  },
);
