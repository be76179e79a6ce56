import { expect, onTestFinished, test } from 'vitest';
import { stopNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

test('only a broker that leads a partition enters the controlled shutdown before it is fenced', () => {
  const lab = new TestCluster('4.3-kraft', 3);
  onTestFinished(() => lab.remove());
  lab.create('t', [1, 2, 3]);
  for (const id of [3, 1]) lab.applyToNode(id, stopNode);
  const changes = lab.session.read((view) =>
    Array.from(view.history(['BrokerRegistrationChangeRecord']), ({ record }) => record),
  );
  const entered = changes.filter(
    (each) => each.type === 'BrokerRegistrationChangeRecord' && each.inControlledShutdown && !each.fenced,
  );
  expect(entered).toMatchObject([{ brokerId: 1 }]);
});
