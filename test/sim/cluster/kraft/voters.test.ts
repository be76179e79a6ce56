import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { atOnce } from '../../../../src/base/waiting';
import { updateFeatures } from '../../../../src/kafka/clients/admin/features';
import { addRaftVoter, removeRaftVoter } from '../../../../src/kafka/clients/admin/quorum';
import { describeQuorum } from '../../../../src/sim/cluster/kraft/describeQuorum';
import { addController } from '../../../../src/sim/cluster/newController';
import { killNode } from '../../../../src/sim/cluster/nodes';
import { tablesThatDifferFromReplay } from '../../../../src/storage/store/rebuild';
import { TestCluster } from '../testCluster';

let lab: TestCluster;
const recreateWithDynamicQuorum = (profile: '3.9-kraft' | '4.3-kraft') => {
  lab.remove();
  const [brokerCount, seed, brokerConfigs, dynamicQuorum] = [1, 1n, {}, true];
  lab = new TestCluster(profile, brokerCount, seed, brokerConfigs, dynamicQuorum);
};
beforeEach(() => {
  lab = new TestCluster('4.3-kraft', 1);
});
afterEach(() => lab.remove());

/** Adds a controller node. Returns its id, or a refusal. */
const add = () => lab.session.change({ kind: 'command', words: ['test'] }, addController);
const directoryOf = (id: number) => lab.session.read((view) => view.node(id)!.directoryId);
const quorum = () =>
  lab.session.read((view) => {
    const { leaderId, voters, observers } = describeQuorum(view);
    const ids = (states: typeof voters) => states.map(({ replicaId }) => replicaId).join();
    return `leader ${leaderId}, voters ${ids(voters)}, observers ${ids(observers)}`;
  });

describe('voters of a dynamic quorum (KIP-853)', () => {
  it('cannot change while kraft.version is 0', () => {
    expect(add()).toMatchObject({ ok: false });
  });

  it('can be added and removed, also the leader, and count for majorities', () => {
    const validateOnly = false;
    atOnce(updateFeatures(lab.admin, [{ name: 'kraft.version', level: 1, type: 'upgrade' }], validateOnly));
    expect(add().value).toBe(104);
    expect(quorum()).toBe('leader 101, voters 101,102,103, observers 1,104');
    atOnce(addRaftVoter(lab.admin, 104, directoryOf(104), [{ name: 'CONTROLLER', host: 'localhost', port: 19095 }]));
    expect(quorum()).toBe('leader 101, voters 101,102,103,104, observers 1');
    atOnce(removeRaftVoter(lab.admin, 101, directoryOf(101)));
    expect(quorum()).toBe('leader 102, voters 102,103,104, observers 1,101');
    lab.applyToNode(103, killNode);
    lab.session.advance(10_000);
    expect(lab.session.read((view) => view.controller.quorum.hasMajority(view))).toBe(true);
    lab.applyToNode(104, killNode);
    expect(lab.session.read((view) => view.controller.quorum.hasMajority(view))).toBe(false);
    expect(lab.session.read((view) => tablesThatDifferFromReplay(view))).toEqual([]);
  });

  it.each(['3.9-kraft', '4.3-kraft'] as const)(
    'can change without an upgrade if the cluster was created with a dynamic quorum (%s)',
    (profile) => {
      recreateWithDynamicQuorum(profile);
      expect(add().value).toBe(104);
      atOnce(removeRaftVoter(lab.admin, 103, directoryOf(103)));
      expect(quorum()).toBe('leader 101, voters 101,102, observers 1,103,104');
      const properties = [1, 101, 104].map((id) => lab.session.read((view) => view.node(id)!.properties));
      for (const each of properties) expect(each['controller.quorum.voters']).toBeUndefined();
      expect(properties[0]!['controller.quorum.bootstrap.servers']).toBe(
        'localhost:19092,localhost:19093,localhost:19094',
      );
    },
  );
});
