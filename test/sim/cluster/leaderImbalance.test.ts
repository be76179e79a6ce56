import { expect, onTestFinished, test } from 'vitest';
import { startNode, stopNode } from '../../../src/sim/cluster/nodes';
import { TestCluster } from './testCluster';

test.each([
  ['3.9-zk', 'true', 2],
  ['3.9-zk', 'false', 3],
  ['4.3-kraft', 'true', 2],
  ['4.3-kraft', 'false', 3],
] as const)('%s with auto.leader.rebalance.enable=%s: broker %i leads after five minutes', (profile, value, leader) => {
  const lab = new TestCluster(profile, 3, 1n, { 'auto.leader.rebalance.enable': value });
  onTestFinished(() => lab.remove());
  lab.create('t', [2, 3]);
  lab.applyToNode(2, stopNode);
  lab.applyToNode(2, startNode);
  expect(lab.partition('t').leader).toBe(3);
  lab.session.advance(310_000);
  expect(lab.partition('t').leader).toBe(leader);
});

test('the KRaft controller of 3.9 counts the five minutes from the start of the imbalance', () => {
  const lab = new TestCluster('3.9-kraft', 3);
  onTestFinished(() => lab.remove());
  lab.create('t', [2, 3]);
  lab.session.advance(200_000);
  lab.applyToNode(2, stopNode);
  lab.applyToNode(2, startNode);
  lab.session.advance(290_000);
  expect(lab.partition('t').leader).toBe(3);
  lab.session.advance(20_000);
  expect(lab.partition('t').leader).toBe(2);
});
