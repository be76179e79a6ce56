import { afterEach, describe, expect, test } from 'vitest';
import { atOnce } from '../../../../src/base/waiting';
import { incrementalAlterConfigs } from '../../../../src/kafka/clients/admin/configs';
import { readMetadataLog } from '../../../../src/sim/cluster/kraft/readMetadataLog';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

let lab: TestCluster | undefined;
afterEach(() => lab?.remove());

function labOf(profile: '3.9-kraft' | '4.3-kraft'): TestCluster {
  lab = new TestCluster(profile, 3);
  return lab;
}

const topicT = { resourceType: 'topic', resourceName: 't' } as const;
const log = ({ session }: TestCluster) => session.read((view) => [...readMetadataLog(view)]);
/** How often broker 1 has registered. */
const registrations = (lab: TestCluster) =>
  log(lab).filter(({ type, fields }) => type === 'RegisterBrokerRecord' && fields.brokerId === 1).length;

describe.each(['3.9-kraft', '4.3-kraft'] as const)('brokers of %s', (profile) => {
  test('a broker that restarts within its session waits until the session expires before it registers', () => {
    const lab = labOf(profile);
    lab.create('t', [1, 2, 3]);
    lab.applyToNode(1, killNode);
    lab.session.advance(2000);
    lab.applyToNode(1, startNode);
    // The session expires 9000 ms after the kill (broker.session.timeout.ms).
    lab.session.advance(6999);
    expect([lab.partition('t').leader, registrations(lab)]).toEqual([1, 1]);
    lab.session.advance(1);
    expect([lab.partition('t').leader, registrations(lab)]).toEqual([2, 2]);
  });

  test('a heartbeat unfences a broker that was frozen, without a new registration', () => {
    const lab = labOf(profile);
    lab.create('t', [1, 2, 3]);
    lab.applyToNode(1, pauseNode);
    lab.session.advance(20_000);
    lab.applyToNode(1, resumeNode);
    lab.session.advance(1000);
    expect([[...lab.partition('t').isr].sort(), registrations(lab)]).toEqual([[1, 2, 3], 1]);
  });

  test('a stopping broker announces its shutdown, loses the leadership of its partitions, and is then fenced', () => {
    const lab = labOf(profile);
    lab.create('t', [1, 2, 3]);
    const before = log(lab).length;
    lab.applyToNode(1, stopNode);
    // In the field `fenced`, 0 means "no change" and 1 means "fenced".
    expect(
      log(lab)
        .slice(before)
        .map(({ type, fields }) => `${type} ${fields.fenced ?? ''}`.trim()),
    ).toEqual(['BrokerRegistrationChangeRecord 0', 'PartitionChangeRecord', 'BrokerRegistrationChangeRecord 1']);
  });

  test('a stopping broker that leads no partition is fenced at once', () => {
    const lab = labOf(profile);
    lab.create('t', [1, 2, 3]);
    const before = log(lab).length;
    lab.applyToNode(3, stopNode);
    expect(
      log(lab)
        .slice(before)
        .map(({ type }) => type),
    ).toEqual(['PartitionChangeRecord', 'BrokerRegistrationChangeRecord']);
  });

  test('an unregistered running broker stays out of the cluster until it restarts', () => {
    const lab = labOf(profile);
    lab.create('t', [1, 2, 3]);
    expect(lab.ask('UnregisterBroker', { brokerId: 1 }).errorCode).toBe('NONE');
    lab.session.advance(60_000);
    expect(lab.partition('t').isr).toEqual([2, 3]);
    expect(lab.ask('UnregisterBroker', { brokerId: 1 }).errorCode).toBe('BROKER_ID_NOT_REGISTERED');
    lab.applyToNode(1, killNode);
    lab.applyToNode(1, startNode);
    lab.session.advance(10_000);
    expect([...lab.partition('t').isr].sort()).toEqual([1, 2, 3]);
  });

  test("a broker's epoch is the offset of its registration in the metadata log", () => {
    const lab = labOf(profile);
    lab.create('t', [1, 2, 3]);
    for (const id of [1, 2]) {
      lab.session.advance(7300);
      lab.applyToNode(id, killNode);
      lab.session.advance(12_700);
      lab.applyToNode(id, startNode);
    }
    lab.applyToNode(101, killNode);
    lab.session.advance(30_000);
    const offsets = log(lab).map(({ offset }) => offset);
    expect(offsets).toEqual([...new Set(offsets)].sort((a, b) => a - b));
    for (const { type, offset, fields } of log(lab))
      if (type === 'RegisterBrokerRecord') expect(fields.brokerEpoch).toBe(offset);
  });
});

test('without ELR the last replica stays in the ISR of a partition without a leader', () => {
  const lab = labOf('3.9-kraft');
  lab.create('t', [1]);
  lab.applyToNode(1, stopNode);
  expect(lab.partition('t')).toMatchObject({ leader: -1, isr: [1], elr: [] });
});

test.each([
  ['3.9-kraft', 1000],
  ['4.3-kraft', 9000],
] as const)('after a clean stop in %s a broker that restarts at once is back after %s ms', (profile, ms) => {
  const lab = labOf(profile);
  lab.create('t', [1, 2]);
  lab.applyToNode(1, stopNode);
  lab.applyToNode(1, startNode);
  lab.session.advance(ms - 1);
  expect([lab.partition('t').isr, registrations(lab)]).toEqual([[2], 1]);
  lab.session.advance(1);
  expect([[...lab.partition('t').isr].sort(), registrations(lab)]).toEqual([[1, 2], 2]);
});

test('after a clean stop in 4.3-kraft, another controller accepts the broker at once', () => {
  const lab = labOf('4.3-kraft');
  lab.create('t', [1, 2]);
  lab.applyToNode(1, stopNode);
  lab.session.advance(1);
  lab.applyToNode(101, stopNode);
  lab.applyToNode(1, startNode);
  lab.session.advance(1000);
  expect(registrations(lab)).toBe(2);
});

test('a shutdown waits until each broker that the controller considers alive knows the new leaders', () => {
  const lab = labOf('3.9-kraft');
  const shutdownWaitMs = () => lab.session.read((view) => view.controller.sessions.shutdownEndMs(view) - view.nowMs);
  expect(shutdownWaitMs()).toBe(0);
  lab.applyToNode(3, killNode);
  lab.session.advance(2000);
  expect(shutdownWaitMs()).toBe(7000);
  lab.session.advance(7000);
  expect(shutdownWaitMs()).toBe(0);
});

test('with ELR the last replica is eligible after a clean stop, and only the last known leader after a crash', () => {
  const lab = labOf('4.3-kraft');
  lab.create('t', [1]);
  lab.applyToNode(1, stopNode);
  expect(lab.partition('t')).toMatchObject({ leader: -1, isr: [], elr: [1], lastKnownElr: [1] });
  lab.applyToNode(1, startNode);
  lab.session.advance(9000);
  expect(lab.partition('t')).toMatchObject({ leader: 1, isr: [1], elr: [], lastKnownElr: [], recovering: false });
  lab.applyToNode(1, killNode);
  lab.session.advance(10_000);
  lab.applyToNode(1, startNode);
  lab.session.advance(5000);
  expect(lab.partition('t')).toMatchObject({ leader: 1, isr: [1], elr: [], lastKnownElr: [] });
});

test('a change of min.insync.replicas clears the ELR', () => {
  const lab = labOf('4.3-kraft');
  lab.create('t', [1, 2]);
  const setMinIsr = (value: string) =>
    atOnce(incrementalAlterConfigs(lab.admin, topicT, [['min.insync.replicas', value]]));
  setMinIsr('2');
  lab.applyToNode(2, stopNode);
  expect(lab.partition('t').elr).toEqual([2]);
  setMinIsr('1');
  expect(lab.partition('t').elr).toEqual([]);
});

test("the effective min.insync.replicas is at most the number of the topic's replicas", () => {
  const lab = labOf('4.3-kraft');
  lab.create('t', [1]);
  atOnce(incrementalAlterConfigs(lab.admin, topicT, [['min.insync.replicas', '3']]));
  lab.applyToNode(1, stopNode);
  lab.applyToNode(1, startNode);
  lab.session.advance(9000);
  expect(lab.partition('t')).toMatchObject({ leader: 1, elr: [] });
});

test('a controller registers after each start of its process, once there is an active controller', () => {
  const lab = labOf('3.9-kraft');
  // The ids of the controllers that registered after the three registrations at the cluster's start.
  const registered = () =>
    log(lab)
      .filter(({ type }) => type === 'RegisterControllerRecord')
      .map(({ fields }) => fields.controllerId)
      .slice(3);
  lab.applyToNode(103, pauseNode);
  lab.applyToNode(103, resumeNode);
  expect(registered()).toEqual([]);
  lab.applyToNode(103, stopNode);
  lab.applyToNode(103, startNode);
  expect(registered()).toEqual([103]);
  for (const id of [101, 102, 103]) lab.applyToNode(id, killNode);
  lab.session.advance(60_000);
  lab.applyToNode(101, startNode);
  expect(registered()).toEqual([103]);
  lab.applyToNode(102, startNode);
  lab.session.advance(10_000);
  expect(registered()).toEqual([103, 101, 102]);
});
