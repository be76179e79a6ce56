import { describe, expect, test } from 'vitest';
import { noLeader } from '../../../src/sim/model/cluster';
import {
  electForNewPartition,
  electForReassignmentInZooKeeper,
  electForShutdownInZooKeeper,
  electInKraft,
  electInZooKeeper,
  electPreferredInZooKeeper,
  isElectionNeeded,
} from '../../../src/sim/rules/election';
import { only, partition, withoutReasons } from './examples';

// Each row has a name, the partition's differences from `partition()`, the online brokers, and the result.

describe('both modes', () => {
  test.each([
    [[1, 2, 3], { leader: 3, isr: [3, 1, 2] }],
    [[1, 2], { leader: 1, isr: [1, 2] }],
    [[], { leader: noLeader, isr: [] }],
  ])('a new partition on 3, 1, 2 with the online brokers %j', (online, expected) => {
    expect(electForNewPartition([3, 1, 2], only(online))).toEqual(expected);
  });

  test.each([
    ['preferred', 1, [1, 2], false],
    ['preferred', 2, [1, 2], true],
    ['unclean', 2, [1, 2], false],
    ['unclean', 2, [1], true],
    ['unclean', noLeader, [1, 2], true],
  ] as const)(
    'a %s election with leader %i and the online brokers %j is needed: %s',
    (type, leader, online, expected) => {
      expect(isElectionNeeded(partition({ leader }), type, only(online))).toBe(expected);
    },
  );
});

describe('KRaft', () => {
  const clean = (leader: number) => ({ leader, unclean: false });
  const unclean = (leader: number) => ({ leader, unclean: true });
  const empty = { leader: noLeader, isr: [] };

  test.each([
    ['a healthy leader stays', { leader: 2 }, [1, 2, 3], clean(2)],
    ['the order of the replicas decides', { isr: [3, 2, 1] }, [2, 3], clean(2)],
    ['a replica outside the ISR is skipped', { isr: [1, 3] }, [2, 3], clean(3)],
    ['no in-sync replica is online', { isr: [1] }, [2, 3], clean(noLeader)],
    ['the ELR waits while the ISR has a member', { isr: [1], elr: [2] }, [2, 3], clean(noLeader)],
    ['the ELR follows an empty ISR', { ...empty, elr: [1, 3] }, [2, 3], clean(3)],
    ['the last leader waits for the ELR', { ...empty, elr: [1], lastKnownElr: [3] }, [2, 3], clean(noLeader)],
    ['the last leader follows an empty ELR', { ...empty, lastKnownElr: [3] }, [2, 3], unclean(3)],
    ['the last leader is offline', { ...empty, lastKnownElr: [3] }, [2], clean(noLeader)],
    ['the last leader is not known', { ...empty, lastKnownElr: [2, 3] }, [2, 3], clean(noLeader)],
  ])('online election: %s', (_, state, online, expected) => {
    expect(withoutReasons(electInKraft(partition(state), 'online', only(online), true))).toEqual(expected);
  });

  test('without ELR, the last leader has no special right', () => {
    expect(
      withoutReasons(electInKraft(partition({ ...empty, lastKnownElr: [3] }), 'online', only([3]), false)),
    ).toEqual(clean(noLeader));
  });

  test.each([
    ['the first replica takes over', { leader: 2 }, [1, 2, 3], clean(1)],
    ['the first replica is out of sync', { leader: 3, isr: [2, 3] }, [1, 2, 3], clean(3)],
    ['the first replica is offline', { leader: 3 }, [2, 3], clean(3)],
    ['it is never unclean', { leader: noLeader, isr: [3] }, [1, 2], clean(noLeader)],
  ])('preferred election: %s', (_, state, online, expected) => {
    expect(withoutReasons(electInKraft(partition(state), 'preferred', only(online), true))).toEqual(expected);
  });

  test.each([
    ['an in-sync replica comes first', { isr: [1, 3] }, [2, 3], clean(3)],
    ['the last leader comes next', { ...empty, lastKnownElr: [3] }, [2, 3], unclean(3)],
    ['then the first online replica', { isr: [1] }, [2, 3], unclean(2)],
    ['no replica is online', { isr: [1] }, [], clean(noLeader)],
  ])('unclean election: %s', (_, state, online, expected) => {
    expect(withoutReasons(electInKraft(partition(state), 'unclean', only(online), true))).toEqual(expected);
  });
});

describe('ZooKeeper', () => {
  test.each([
    ['the order of the replicas decides', { isr: [3, 2, 1] }, [2, 3], { leader: 2, isr: [3, 2] }],
    ['a replica outside the ISR is skipped', { isr: [1, 3] }, [2, 3], { leader: 3, isr: [3] }],
    ['the partition never had a leader', { isr: [] }, [2, 3], { leader: 2, isr: [2, 3] }],
    ['no replica is online', { isr: [] }, [], undefined],
  ])('offline partition: %s', (_, state, online, expected) => {
    expect(withoutReasons(electInZooKeeper(partition(state), only(online), false))).toEqual(expected);
    expect(withoutReasons(electInZooKeeper(partition(state), only(online), true))).toEqual(expected);
  });

  test.each([
    [false, undefined],
    [true, { leader: 2, isr: [2], unclean: true }],
  ])('no in-sync replica is online, and unclean.leader.election.enable is %s', (allowsUnclean, expected) => {
    expect(withoutReasons(electInZooKeeper(partition({ isr: [1] }), only([2, 3]), allowsUnclean))).toEqual(expected);
  });

  test.each([
    ['the first replica takes over', { leader: 3 }, [1, 2, 3], { leader: 1 }],
    ['the first replica is out of sync', { leader: 3, isr: [2, 3] }, [1, 2, 3], undefined],
    ['the first replica is offline', { leader: 3 }, [2, 3], undefined],
  ])('preferred election: %s', (_, state, online, expected) => {
    expect(withoutReasons(electPreferredInZooKeeper(partition(state), only(online)))).toEqual(expected);
  });

  test.each([
    ['the next replica takes over', { isr: [3, 2, 1] }, [1, 2, 3], { leader: 2, isr: [3, 2] }],
    ['offline replicas leave the ISR too', {}, [1, 3], { leader: 3, isr: [3] }],
    ['it is never unclean', { isr: [1] }, [1, 2, 3], undefined],
  ])('controlled shutdown: %s', (_, state, online, expected) => {
    expect(withoutReasons(electForShutdownInZooKeeper(partition(state), only(online)))).toEqual(expected);
  });

  test.each([
    ['a leader in the target stays', { leader: 2 }, [1, 2, 3], {}],
    ['the order of the target decides', { leader: 1 }, [1, 2, 3], { leader: 3 }],
    ['an offline leader is replaced', { leader: 3 }, [1, 2], { leader: 2 }],
    ['no target replica is in sync', { isr: [1] }, [1, 2, 3], undefined],
  ])('reassignment to 3, 2: %s', (_, state, online, expected) => {
    expect(withoutReasons(electForReassignmentInZooKeeper(partition(state), [3, 2], only(online)))).toEqual(expected);
  });
});

test('ZooKeeper has no unclean election while a member of the ISR runs, even one without a replica', () => {
  const cancelled = { replicas: [2], isr: [1] };
  expect(electInZooKeeper(cancelled, () => true, true)).toBeUndefined();
  expect(electInZooKeeper({ ...cancelled, isr: [1, 3] }, (id) => id !== 3, true)).toBeUndefined();
  expect(withoutReasons(electInZooKeeper(cancelled, (id) => id === 2, true))).toEqual({
    leader: 2,
    isr: [2],
    unclean: true,
  });
});

describe('the reason of an election', () => {
  const replicas = [1, 3, 2];
  const lagging = partition({ replicas, isr: [2, 1] });
  const empty = partition({ replicas, leader: noLeader, isr: [] });
  const online = only([2, 3]);
  const fromIsr = { kind: 'first-in-isr', leader: 2, replicas, candidates: [2], passedOver: [3] };
  const unclean = { kind: 'first-online', leader: 3, replicas, allowedBy: 'setting' };
  const preferred = { kind: 'preferred', leader: 1, replicas };

  test.each([
    ['KRaft, from the ISR', electInKraft(lagging, 'online', online, true), fromIsr],
    ['ZooKeeper, from the ISR', electInZooKeeper(lagging, online, false), fromIsr],
    ['ZooKeeper, a shutdown', electForShutdownInZooKeeper(lagging, only(replicas)), fromIsr],
    [
      'from the ELR',
      electInKraft({ ...empty, elr: [2] }, 'online', online, true),
      { ...fromIsr, kind: 'first-in-elr' },
    ],
    [
      'the last known leader',
      electInKraft({ ...empty, lastKnownElr: [2] }, 'online', online, true),
      { kind: 'last-known-leader', leader: 2, replicas, passedOver: [3] },
    ],
    ['KRaft, unclean', electInKraft({ ...empty, isr: [1] }, 'unclean', online, true), unclean],
    ['ZooKeeper, unclean', electInZooKeeper({ ...empty, isr: [1] }, online, true), unclean],
    ['KRaft, preferred', electInKraft({ ...lagging, leader: 2 }, 'preferred', only(replicas), true), preferred],
    ['ZooKeeper, preferred', electPreferredInZooKeeper({ ...lagging, leader: 2 }, only(replicas)), preferred],
    ['a leader that stays has none', electInKraft(lagging, 'preferred', only(replicas), true), undefined],
  ])('%s', (_, result, expected) => {
    expect(result!.reason).toEqual(expected);
  });
});
