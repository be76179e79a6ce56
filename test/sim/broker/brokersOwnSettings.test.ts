import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import type { ApiName, Request, Response } from '../../../src/base/protocol/messages';
import { Brokers } from '../../../src/sim/broker/brokers';
import { killNode } from '../../../src/sim/cluster/nodes';
import { leaderLog } from '../../../src/sim/log/read';
import type { RecordOf } from '../../../src/sim/model/records';
import { history } from '../../../src/storage/store/history';
import { batchOf, produceTo } from '../../features/common/wire/requests';
import { TestCluster } from '../cluster/testCluster';

const cause = { kind: 'command', words: ['test'] } as const;
const allProfiles = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const;

let lab: TestCluster;
let brokers: Brokers;
afterEach(() => lab.remove());

function createCluster(profile: ProfileId): void {
  lab = new TestCluster(profile, 3);
  brokers = new Brokers(lab.session, cause);
}

/** Sets lines of a broker's server.properties. They apply at once, without a restart. */
function configure(id: number, properties: Readonly<Record<string, string>>): void {
  lab.session.change(cause, (turn) =>
    turn.emit({ type: 'NodeConfigRecord', id, properties: { ...turn.node(id)!.properties, ...properties } }),
  );
}

function ask<A extends ApiName>(broker: number, apiKey: A, request: Request<A>): Response<A> {
  const connection = brokers.connect({ host: 'localhost', port: 9091 + broker })!;
  const header = { apiKey, apiVersion: 9, clientId: 'c', correlationId: 1, deadlineMs: lab.session.view.nowMs + 1000 };
  const answer = brokers.answer(connection, header, request, (response) => response);
  if (answer.kind !== 'response') throw new Error(answer.kind);
  return answer.value;
}

function produce(topic: string, values: readonly string[], { acks = -1, timeoutMs = 30_000, leader = 1 } = {}) {
  const request = produceTo(batchOf(values, lab.session.view.nowMs), acks as -1 | 1, timeoutMs);
  const topicData = request.topicData.map((each) => ({ ...each, name: topic }));
  return ask(leader, 'Produce', { ...request, topicData }).responses[0]!.partitionResponses[0]!;
}

describe.each(allProfiles)('%s', (profile) => {
  test('the leader refuses batches that are larger than its own message.max.bytes', () => {
    createCluster(profile);
    lab.create('a', [1, 2]);
    lab.create('b', [2, 1]);
    configure(2, { 'message.max.bytes': '200' });
    const value = 'x'.repeat(300);
    expect(produce('a', [value]).errorCode).toBe('NONE');
    expect(produce('b', [value], { leader: 2 }).errorCode).toBe('MESSAGE_TOO_LARGE');
  });

  test('with acks=all and a timeout of 0 the write happens, and the producer gets REQUEST_TIMED_OUT', () => {
    createCluster(profile);
    lab.create('t', [1, 2, 3]);
    lab.create('alone', [1]);
    produce('t', ['first']);
    expect(produce('t', ['second'], { timeoutMs: 0 })).toMatchObject({ errorCode: 'REQUEST_TIMED_OUT', baseOffset: 1 });
    expect(lab.session.read((view) => leaderLog(view, lab.partition('t')).endOffset)).toBe(2);
    expect(produce('alone', ['first'], { timeoutMs: 0 })).toMatchObject({ errorCode: 'NONE', baseOffset: 0 });
    const acknowledgedOffsets = [...history(lab.session.view, { type: 'AcknowledgeRecord' })].map(
      ({ record }) => (record as RecordOf<'AcknowledgeRecord'>).baseOffset,
    );
    expect(acknowledgedOffsets).toEqual([0, 0]);
  });

  test('the asked broker decides whether a missing topic is created, and with how many partitions', () => {
    createCluster(profile);
    configure(2, { 'auto.create.topics.enable': 'false' });
    configure(3, { 'num.partitions': '5' });
    const topics = () => lab.session.read((view) => [...view.topics()].map(({ name }) => name));
    const askForMetadata = (broker: number, name: string) =>
      ask(broker, 'Metadata', { topics: [{ name }], allowAutoTopicCreation: true });
    askForMetadata(2, 'refused');
    expect(topics()).toEqual([]);
    askForMetadata(3, 'made');
    expect(topics()).toEqual(['made']);
    expect(lab.session.read((view) => view.partitionCount(view.topic('made')!))).toBe(5);
  });
});

test.each([
  ['2.8-zk', 'NOT_ENOUGH_REPLICAS'],
  ['3.9-zk', 'NOT_ENOUGH_REPLICAS'],
  ['3.9-kraft', 'NOT_ENOUGH_REPLICAS'],
  // With ELR (KIP-966) the cluster has a cluster-wide min.insync.replicas, which overrides server.properties.
  ['4.3-kraft', 'NONE'],
] as const)('%s: a leader with min.insync.replicas=2 in its server.properties answers %s', (profile, expected) => {
  createCluster(profile);
  lab.create('a', [1, 3]);
  lab.create('b', [2, 3]);
  configure(2, { 'min.insync.replicas': '2' });
  lab.applyToNode(3, killNode);
  lab.session.advance(60_000);
  expect(produce('a', ['x']).errorCode).toBe('NONE');
  expect(produce('b', ['x'], { leader: 2 }).errorCode).toBe(expected);
});
