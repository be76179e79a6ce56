import { afterEach, expect, test } from 'vitest';
import { atOnce } from '../../../src/base/waiting';
import { describeConfigs, incrementalAlterConfigs } from '../../../src/kafka/clients/admin/configs';
import { killNode, startNode, stopNode } from '../../../src/sim/cluster/nodes';
import { TestCluster } from '../cluster/testCluster';

let lab: TestCluster;
afterEach(() => lab.remove());

type ResourceType = 'topic' | 'broker';
const minIsr = 'min.insync.replicas';
const unclean = 'unclean.leader.election.enable';

function alter(resourceType: ResourceType, resourceName: string, name: string, value: string | null): void {
  atOnce(incrementalAlterConfigs(lab.admin, { resourceType, resourceName }, [[name, value]]));
}

function described(resourceType: ResourceType, resourceName: string, name: string): string | null | undefined {
  const configs = atOnce(describeConfigs(lab.admin, [{ resourceType, resourceName }], ([result]) => result!.configs));
  return configs.find((each) => each.name === name)?.value;
}

/** Leaves topics a and b without a leader. Broker 2 runs, but only broker 3 has all records. */
function loseLeaders(): void {
  for (const topic of ['a', 'b']) lab.create(topic, [2, 3]);
  lab.applyToNode(2, stopNode);
  lab.applyToNode(3, stopNode);
  lab.applyToNode(2, startNode);
  lab.session.advance(10_000);
  expect(leaders()).toEqual([-1, -1]);
}

const leaders = () => ['a', 'b'].map((topic) => lab.partition(topic).leader);

test.each(['incremental', 'replacing'])("a broker's setting is deleted by the %s request", (request) => {
  lab = new TestCluster('3.9-zk', 1);
  alter('broker', '', 'log.retention.ms', '1000');
  alter('broker', '1', 'log.retention.ms', '2000');
  expect(described('broker', '1', 'log.retention.ms')).toBe('2000');
  if (request === 'incremental') alter('broker', '1', 'log.retention.ms', null);
  else lab.ask('AlterConfigs', { resources: [{ resourceType: 'broker', resourceName: '1', configs: [] }] });
  expect(described('broker', '1', 'log.retention.ms')).toBe('1000');
});

test.each([
  ['broker', '', [2, 2]],
  ['topic', 'a', [2, -1]],
] as const)('with ZooKeeper, unclean elections for %s %j elect %j at once', (type, name, elected) => {
  lab = new TestCluster('3.9-zk', 3);
  loseLeaders();
  alter(type, name, unclean, 'true');
  expect(leaders()).toEqual(elected);
});

test('with KRaft, enabled unclean elections wait, for example until a member of the ELR is unregistered', () => {
  lab = new TestCluster('4.3-kraft', 3);
  loseLeaders();
  alter('topic', 'a', unclean, 'true');
  expect(leaders()).toEqual([-1, -1]);
  lab.ask('UnregisterBroker', { brokerId: 3 });
  expect(leaders()).toEqual([2, -1]);
});

test.each([
  ['topic', 'a', '1', [[], [2]]],
  ['topic', 'a', '2', [[2], [2]]],
  ['broker', '', '1', [[], []]],
] as const)('a minimum ISR for %s %j of %s leaves the ELRs %j', (type, name, value, elrs) => {
  lab = new TestCluster('4.3-kraft', 2);
  for (const topic of ['a', 'b']) lab.createWith(topic, { [minIsr]: '2' }, [[1, 2]]);
  lab.applyToNode(2, stopNode);
  alter(type, name, minIsr, value);
  expect(['a', 'b'].map((topic) => lab.partition(topic).elr)).toEqual(elrs);
});

test('a topic inherits a retention in minutes before one in hours', () => {
  lab = new TestCluster('4.3-kraft', 1, 1n, { 'log.retention.minutes': '5' });
  lab.create('a', [1]);
  expect(described('topic', 'a', 'retention.ms')).toBe('300000');
});

test("a listener's setting has the type of the general setting, so its value is no secret", () => {
  lab = new TestCluster('4.3-kraft', 1);
  alter('broker', '1', 'listener.name.plaintext.max.connections', '500');
  expect(described('broker', '1', 'listener.name.plaintext.max.connections')).toBe('500');
});

test('a replacing request that timed out takes effect when the quorum returns', () => {
  lab = new TestCluster('3.9-kraft', 1);
  const controllers = [101, 102, 103];
  for (const id of controllers) lab.applyToNode(id, killNode);
  const configs = [{ name: 'log.retention.ms', value: '1000' }];
  const resources = [{ resourceType: 'broker', resourceName: '1', configs }] as const;
  expect(() => atOnce(lab.admin.call('alterConfigs', 'AlterConfigs', { resources }, { timeoutMs: 5000 }))).toThrow(
    /timed out/i,
  );
  for (const id of controllers) lab.applyToNode(id, startNode);
  lab.session.advance(15_000);
  expect(described('broker', '1', 'log.retention.ms')).toBe('1000');
});

test('a broker of Kafka 2.8 lists its internal settings from its first dynamic change until it restarts', () => {
  lab = new TestCluster('2.8-zk');
  const listsInternals = (id: string) => described('broker', id, 'process.roles') !== undefined;
  alter('broker', '2', minIsr, '2');
  alter('broker', '2', minIsr, null);
  expect(['1', '2'].map(listsInternals)).toEqual([false, true]);
  alter('broker', '', minIsr, '2');
  alter('broker', '', minIsr, null);
  lab.applyToNode(2, stopNode);
  lab.applyToNode(2, startNode);
  expect(['1', '2'].map(listsInternals)).toEqual([true, false]);
});
