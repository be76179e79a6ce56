import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ApiName, Request, Response } from '../../../src/base/protocol/messages';
import type { FetchPartition } from '../../../src/base/protocol/messages/fetch';
import { Brokers } from '../../../src/sim/broker/brokers';
import type { Answer } from '../../../src/sim/broker/handler';
import { killNode, pauseNode } from '../../../src/sim/cluster/nodes';
import type { ClusterView } from '../../../src/sim/model/turn';
import { tablesThatDifferFromReplay } from '../../../src/storage/store/rebuild';
import { batchOf, produceTo } from '../../features/common/wire/requests';
import { TestCluster } from '../cluster/testCluster';

const cause = { kind: 'command', words: ['test'] } as const;
// The special timestamps of ListOffsets.
const latest = -1;
const earliest = -2;

let lab: TestCluster;
let brokers: Brokers;
beforeEach(() => {
  lab = new TestCluster('4.3-kraft', 3);
  brokers = new Brokers(lab.session, cause);
  lab.create('t', [1, 2, 3]);
});
afterEach(() => lab.remove());

function ask<A extends ApiName>(broker: number, apiKey: A, request: Request<A>, apiVersion = 9): Answer<Response<A>> {
  const connection = brokers.connect({ host: 'localhost', port: 9091 + broker })!;
  const deadlineMs = lab.session.view.nowMs + 60_000;
  const header = { apiKey, apiVersion, clientId: 'c', correlationId: 1, deadlineMs };
  return brokers.answer(connection, header, request, (response) => response);
}

function answered<T>(answer: Answer<T>): T {
  if (answer.kind !== 'response') throw new Error(answer.kind);
  return answer.value;
}

function setFault(kind: 'slow-follower' | 'stepwise', target: string, isOn: boolean): void {
  lab.session.change(cause, (turn) =>
    turn.emit({ type: 'FaultRecord', kind, target, sinceMs: isOn ? turn.nowMs : null }),
  );
}

const produce = (broker: number, value: string, acks: -1 | 1 = 1) =>
  ask(broker, 'Produce', produceTo(batchOf([value], lab.session.view.nowMs), acks, 30_000));

function fetch(broker: number, asked: Partial<FetchPartition>) {
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 << 20, ...asked }];
  const request = { maxWaitMs: 0, minBytes: 1, topics: [{ topic: 't', partitions }] };
  return answered(ask(broker, 'Fetch', request)).responses[0]!.partitions[0]!;
}

function listOffsets(broker: number, timestamp: number, apiVersion = 9, currentLeaderEpoch?: number) {
  const partitions = [
    { partitionIndex: 0, timestamp, ...(currentLeaderEpoch !== undefined && { currentLeaderEpoch }) },
  ];
  const request = { replicaId: -1, isolationLevel: 'read_uncommitted', topics: [{ name: 't', partitions }] } as const;
  return answered(ask(broker, 'ListOffsets', request, apiVersion)).topics[0]!.partitions[0]!;
}

function epochEnd(broker: number, leaderEpoch: number, currentLeaderEpoch?: number) {
  const partitions = [{ partition: 0, leaderEpoch, ...(currentLeaderEpoch !== undefined && { currentLeaderEpoch }) }];
  const request = { replicaId: -1, topics: [{ topic: 't', partitions }] };
  return answered(ask(broker, 'OffsetForLeaderEpoch', request)).topics[0]!.partitions[0]!;
}

/** Makes broker 2 the leader with two records. Broker 3 is in sync, has only the first record, and does not fetch. */
function failOverToBroker2(): void {
  produce(1, 'a', -1);
  setFault('slow-follower', '3', true);
  produce(1, 'b');
  lab.applyToNode(1, killNode);
  lab.session.advance(10_000);
  expect(lab.partition('t')).toMatchObject({ leader: 2, isr: [2, 3] });
}

describe('a new leader before its followers have fetched', () => {
  test('returns no records between its high watermark and its log end', () => {
    failOverToBroker2();
    expect(fetch(2, { fetchOffset: 1 })).toMatchObject({
      errorCode: 'NONE',
      highWatermark: 1,
      records: new Uint8Array(),
    });
    expect(fetch(2, { fetchOffset: 2 })).toMatchObject({ errorCode: 'NONE', records: new Uint8Array() });
    expect(fetch(2, { fetchOffset: 3 })).toMatchObject({ errorCode: 'OFFSET_OUT_OF_RANGE', highWatermark: -1 });
  });

  test('does not return its end offset until the high watermark reaches the start of its epoch', () => {
    failOverToBroker2();
    expect(listOffsets(2, latest)).toMatchObject({ errorCode: 'OFFSET_NOT_AVAILABLE' });
    // ListOffsets has the error OFFSET_NOT_AVAILABLE only since version 5.
    expect(listOffsets(2, latest, 4)).toMatchObject({ errorCode: 'LEADER_NOT_AVAILABLE' });
    expect(listOffsets(2, earliest)).toMatchObject({ errorCode: 'NONE', offset: 0, leaderEpoch: 0 });
    // The lookup by time finds only records that consumers can read.
    expect(listOffsets(2, 0)).toMatchObject({ errorCode: 'NONE', offset: 0 });
    expect(listOffsets(2, lab.session.view.nowMs)).toMatchObject({ errorCode: 'OFFSET_NOT_AVAILABLE' });
    setFault('slow-follower', '3', false);
    lab.session.advance(1000);
    const { leaderEpoch } = lab.partition('t');
    expect(listOffsets(2, latest)).toMatchObject({ errorCode: 'NONE', offset: 2, leaderEpoch });
    expect(listOffsets(2, lab.session.view.nowMs)).toMatchObject({ errorCode: 'NONE', offset: -1 });
  });
});

test("a new leader learns its followers' offsets from their next fetch", () => {
  produce(1, 'a', -1);
  setFault('slow-follower', '3', true);
  produce(1, 'b');
  lab.applyToNode(1, killNode);
  setFault('slow-follower', '3', false);
  const leads = (view: ClusterView) => view.partition(view.topic('t')!, 0)!.leader === 2;
  expect(lab.session.advanceUntil(leads, 20_000)).toBe(true);
  expect(fetch(2, { fetchOffset: 1 })).toMatchObject({ errorCode: 'NONE', highWatermark: 1 });
  const written = produce(2, 'c', -1);
  expect(written.kind).toBe('waiting');
  expect(listOffsets(2, latest)).toMatchObject({ errorCode: 'OFFSET_NOT_AVAILABLE' });
  lab.session.advance(500);
  expect(listOffsets(2, latest)).toMatchObject({ errorCode: 'NONE', offset: 3 });
  expect(written.kind === 'waiting' && lab.session.read(written.isReady)).toBe(true);
  expect(lab.session.read((view) => tablesThatDifferFromReplay(view))).toEqual([]);
});

describe('leader epochs', () => {
  test('a request with a wrong leader epoch is refused', () => {
    failOverToBroker2();
    const { leaderEpoch } = lab.partition('t');
    for (const [wrongEpoch, errorCode] of [
      [leaderEpoch - 1, 'FENCED_LEADER_EPOCH'],
      [leaderEpoch + 1, 'UNKNOWN_LEADER_EPOCH'],
    ] as const) {
      expect(fetch(2, { currentLeaderEpoch: wrongEpoch })).toMatchObject({ errorCode });
      expect(listOffsets(2, earliest, 9, wrongEpoch)).toMatchObject({ errorCode });
      expect(epochEnd(2, 0, wrongEpoch)).toMatchObject({ errorCode });
      // Followers also check the epoch.
      expect(fetch(3, { currentLeaderEpoch: wrongEpoch })).toMatchObject({ errorCode });
    }
    expect(fetch(3, { currentLeaderEpoch: leaderEpoch })).toMatchObject({ errorCode: 'NOT_LEADER_OR_FOLLOWER' });
  });

  test('an epoch ends where the next epoch with records starts', () => {
    failOverToBroker2();
    const { leaderEpoch } = lab.partition('t');
    expect(epochEnd(2, 0)).toMatchObject({ errorCode: 'NONE', leaderEpoch: 0, endOffset: 2 });
    expect(epochEnd(2, leaderEpoch)).toMatchObject({ errorCode: 'NONE', leaderEpoch, endOffset: 2 });
    produce(2, 'c');
    expect(epochEnd(2, 0)).toMatchObject({ leaderEpoch: 0, endOffset: 2 });
    expect(epochEnd(2, leaderEpoch)).toMatchObject({ leaderEpoch, endOffset: 3 });
    const later = epochEnd(2, leaderEpoch + 1);
    expect([later.errorCode, later.leaderEpoch ?? -1, later.endOffset ?? -1]).toEqual(['NONE', -1, -1]);
  });

  test("a fetch with the last epoch finds the offset where the log differs from the leader's", () => {
    failOverToBroker2();
    const { leaderEpoch } = lab.partition('t');
    produce(2, 'c');
    expect(fetch(2, { fetchOffset: 3, lastFetchedEpoch: 0 })).toMatchObject({
      errorCode: 'NONE',
      divergingEpoch: { epoch: 0, endOffset: 2 },
      records: new Uint8Array(),
    });
    expect(fetch(2, { fetchOffset: 2, lastFetchedEpoch: 0 }).divergingEpoch).toBeUndefined();
    expect(fetch(2, { fetchOffset: 2, lastFetchedEpoch: leaderEpoch + 1 }).errorCode).toBe('OFFSET_OUT_OF_RANGE');
  });
});

test('a leader that dies closes the connections of waiting writes, and a frozen leader does not answer', () => {
  setFault('slow-follower', '3', true);
  const answer = produce(1, 'a', -1);
  if (answer.kind !== 'waiting') throw new Error(answer.kind);
  lab.applyToNode(1, pauseNode);
  expect(lab.session.read(answer.isReady)).toBe(false);
  expect(answer.resume()).toMatchObject({ kind: 'waiting', untilMs: Number.POSITIVE_INFINITY });
  lab.applyToNode(1, killNode);
  expect(lab.session.read(answer.isReady)).toBe(true);
  expect(answer.resume()).toEqual({ kind: 'closed' });
});
