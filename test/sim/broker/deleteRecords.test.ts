import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Response } from '../../../src/base/protocol/messages';
import { Brokers } from '../../../src/sim/broker/brokers';
import type { Answer } from '../../../src/sim/broker/handler';
import { killNode } from '../../../src/sim/cluster/nodes';
import { batchOf, produceTo } from '../../features/common/wire/requests';
import { TestCluster } from '../cluster/testCluster';

const cause = { kind: 'command', words: ['test'] } as const;

const acksAll = -1;
/** In DeleteRecords, this offset means the high watermark. */
const highWatermark = -1;

let lab: TestCluster;
let brokers: Brokers;
beforeEach(() => {
  lab = new TestCluster('2.8-zk', 3);
  brokers = new Brokers(lab.session, cause);
  lab.create('t', [1, 2, 3]);
  lab.ask('Produce', produceTo(batchOf(['a', 'b'], lab.session.view.nowMs), acksAll, 30_000));
});
afterEach(() => lab.remove());

/** Stops or resumes the fetches of the follower on broker 3. */
const setSlow = (isSlow: boolean) =>
  lab.session.change(cause, (turn) =>
    turn.emit({ type: 'FaultRecord', kind: 'slow-follower', target: '3', sinceMs: isSlow ? turn.nowMs : null }),
  );

function deleteAll(timeoutMs = 30_000): Answer<Response<'DeleteRecords'>> {
  const connection = brokers.connect({ host: 'localhost', port: 9092 })!;
  const deadlineMs = lab.session.view.nowMs + 60_000;
  const header = { apiKey: 'DeleteRecords', apiVersion: 2, clientId: 'c', correlationId: 1, deadlineMs } as const;
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, offset: highWatermark }] }];
  return brokers.answer(connection, header, { topics, timeoutMs }, (response) => response);
}

const result = (answer: Answer<Response<'DeleteRecords'>>) =>
  answer.kind === 'response' ? answer.value.topics[0]!.partitions[0] : answer.kind;

test('DeleteRecords is answered when all running replicas have deleted the records', () => {
  setSlow(true);
  const answer = deleteAll();
  if (answer.kind !== 'waiting') throw new Error(answer.kind);
  expect(lab.session.read(answer.isReady)).toBe(false);
  setSlow(false);
  expect(lab.session.read(answer.isReady)).toBe(true);
  expect(result(answer.resume())).toEqual({ partitionIndex: 0, lowWatermark: 2, errorCode: 'NONE' });
});

test('DeleteRecords waits for a dead broker until its session expires', () => {
  lab.applyToNode(3, killNode);
  const answer = deleteAll();
  if (answer.kind !== 'waiting') throw new Error(answer.kind);
  expect(lab.session.read(answer.isReady)).toBe(false);
  lab.session.advance(20_000);
  expect(lab.session.read(answer.isReady)).toBe(true);
  expect(result(answer.resume())).toEqual({ partitionIndex: 0, lowWatermark: 2, errorCode: 'NONE' });
});

test('after the timeout, DeleteRecords returns the offset of the slowest replica', () => {
  setSlow(true);
  const answer = deleteAll(1000);
  if (answer.kind !== 'waiting') throw new Error(answer.kind);
  expect(answer.untilMs).toBe(lab.session.view.nowMs + 1000);
  lab.session.advance(1000);
  expect(result(answer.resume())).toEqual({ partitionIndex: 0, lowWatermark: 0, errorCode: 'REQUEST_TIMED_OUT' });
});
