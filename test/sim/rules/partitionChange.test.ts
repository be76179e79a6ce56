import { describe, expect, test } from 'vitest';
import { noLeader, type Partition } from '../../../src/sim/model/cluster';
import {
  changeByZooKeeperController,
  changeByZooKeeperLeader,
  changeInKraft,
  type PartitionChangeRules,
  type PartitionTarget,
} from '../../../src/sim/rules/partitionChange';
import { only, partition, withoutReasons } from './examples';

const controllerEpoch = 3;
const record = { type: 'PartitionChangeRecord', topicId: 'id', partitionId: 0, partitionEpoch: 8, controllerEpoch };
const sameEpoch = (fields: object) => ({ ...record, ...fields, leaderEpoch: 5 });
const newEpoch = (fields: object) => ({ ...record, ...fields, leaderEpoch: 6 });

describe('ZooKeeper', () => {
  const unclean = { leader: 2, isr: [2], unclean: true } as const;

  test.each([
    ['a new leader', { leader: 2 }, true, newEpoch({ leader: 2 })],
    ['a smaller ISR', { isr: [1] }, true, newEpoch({ isr: [1] })],
    ['an empty change', {}, true, newEpoch({})],
    ['an unclean leader, which recovers', unclean, true, newEpoch({ ...unclean, recovering: true })],
    ['an unclean leader in a release without recovery', unclean, false, newEpoch(unclean)],
  ])('the controller starts a leader epoch for %s', (_, change, hasRecoveryState, expected) => {
    expect(changeByZooKeeperController(partition(), change, controllerEpoch, hasRecoveryState)).toEqual(expected);
  });

  test.each([
    [false, sameEpoch({ isr: [1, 2] })],
    [true, sameEpoch({ isr: [1, 2], recovering: false })],
  ])('a leader changes the ISR in its epoch (recovering: %s)', (recovering, expected) => {
    expect(changeByZooKeeperLeader(partition({ recovering }), [1, 2], controllerEpoch)).toEqual(expected);
  });
});

describe('KRaft', () => {
  type Row = [name: string, state: Partial<Partition>, target: PartitionTarget, online: number[], expected: unknown];
  const all = [1, 2, 3, 4];
  const leaderless = { isr: [], leader: noLeader, lastKnownElr: [1] };
  const uncleanLeader = (id: number) => ({ leader: id, isr: [id], unclean: true, recovering: true });

  function check(rules: Partial<PartitionChangeRules>) {
    return (...[, state, target, online, expected]: Row) => {
      const change = changeInKraft(partition(state), target, {
        isOnline: only(online),
        hasElr: false,
        minIsr: 2,
        controllerEpoch,
        reassignmentCompletion: 'additions-in-sync',
        shrinkStartsEpoch: false,
        ...rules,
      });
      expect(withoutReasons(change)).toEqual(expected);
    };
  }

  test.each<Row>([
    ['nothing changes', {}, { isr: [1, 2, 3], recovering: false }, all, undefined],
    ['the ISR shrinks', {}, { isr: [1] }, all, sameEpoch({ isr: [1] })],
    ['the leader leaves the ISR', {}, { isr: [2, 3] }, all, newEpoch({ leader: 2, isr: [2, 3] })],
    ['the last member stays in the ISR', { isr: [1] }, { isr: [] }, [], newEpoch({ leader: noLeader })],
    ['no election is unclean by default', { isr: [1], leader: noLeader }, {}, [2, 3], undefined],
    ['an unclean election', { isr: [1] }, { election: 'unclean' }, [2, 3], newEpoch(uncleanLeader(2))],
    ['a preferred election', { leader: 2 }, { election: 'preferred' }, all, newEpoch({ leader: 1 })],
    ['the recovery ends', { recovering: true }, { recovering: false }, all, sameEpoch({ recovering: false })],
    ['old lists are cleared', { elr: [2], lastKnownElr: [3] }, {}, all, sameEpoch({ elr: [], lastKnownElr: [] })],
  ])('without ELR: %s', check({}));

  test.each<Row>([
    ['the ISR falls below its minimum', { isr: [1, 2] }, { isr: [1] }, all, sameEpoch({ isr: [1], elr: [2] })],
    ['the ISR recovers', { isr: [1], elr: [2] }, { isr: [1, 3] }, all, sameEpoch({ isr: [1, 3], elr: [] })],
    ['the ISR becomes empty', { isr: [1], elr: [2] }, { isr: [] }, [], newEpoch({ ...leaderless, elr: [1, 2] })],
    [
      'an eligible replica returns',
      { ...leaderless, elr: [1, 2] },
      {},
      [2],
      newEpoch({ leader: 2, isr: [2], elr: [1], lastKnownElr: [] }),
    ],
    [
      'an eligible replica has crashed',
      { ...leaderless, elr: [1, 2] },
      { uncleanShutdownReplicas: [1] },
      [],
      sameEpoch({ elr: [2] }),
    ],
    ['the last leader returns', leaderless, {}, all, newEpoch({ ...uncleanLeader(1), lastKnownElr: [] })],
    [
      'an unclean election clears the ELR',
      { ...leaderless, elr: [1] },
      { election: 'unclean' },
      [3],
      newEpoch({ ...uncleanLeader(3), elr: [], lastKnownElr: [] }),
    ],
  ])('with ELR: %s', check({ hasElr: true }));

  test.each<Row>([
    ['a shrink starts an epoch', {}, { isr: [1, 2] }, all, newEpoch({ leader: 1, isr: [1, 2] })],
    ['an expansion does not', { isr: [1] }, { isr: [1, 2] }, all, sameEpoch({ isr: [1, 2] })],
    ['a new leader is kept', {}, { isr: [2, 3] }, all, newEpoch({ leader: 2, isr: [2, 3] })],
  ])('during a migration: %s', check({ shrinkStartsEpoch: true }));

  const moving = { replicas: [1, 2, 4, 3], addingReplicas: [4], removingReplicas: [3] };
  const moved = { leader: 1, replicas: [1, 2, 4], addingReplicas: [], removingReplicas: [] };
  const shrinking = { replicas: [1, 2, 3], removingReplicas: [3] };

  test.each<Row>([
    ['it waits for the new replica', {}, moving, all, sameEpoch(moving)],
    ['it ends with a new epoch', moving, { isr: [1, 2, 3, 4] }, all, newEpoch({ ...moved, isr: [1, 2, 4] })],
    ['an old replica may lag', moving, { isr: [1, 3, 4] }, all, newEpoch({ ...moved, isr: [1, 4] })],
    [
      'a removed leader is replaced',
      { ...moving, leader: 3 },
      { isr: [1, 3, 4] },
      all,
      newEpoch({ ...moved, isr: [1, 4] }),
    ],
    ['a removal alone ends at once', {}, shrinking, all, newEpoch({ leader: 1, replicas: [1, 2], isr: [1, 2] })],
    ['fewer replicas must all be in sync', { isr: [1, 3] }, shrinking, all, sameEpoch({ removingReplicas: [3] })],
    [
      'more replicas need no new epoch',
      { replicas: all, addingReplicas: [4] },
      { isr: all },
      all,
      sameEpoch({ isr: all, addingReplicas: [] }),
    ],
  ])('a reassignment: %s', check({}));

  test.each<Row>([
    ['an old replica lags', moving, { isr: [1, 3, 4] }, all, sameEpoch({ isr: [1, 3, 4] })],
    ['no replica lags', moving, { isr: [1, 2, 3, 4] }, all, newEpoch({ ...moved, isr: [1, 2, 4] })],
  ])('a reassignment that needs all replicas: %s', check({ reassignmentCompletion: 'all-in-sync' }));
});
