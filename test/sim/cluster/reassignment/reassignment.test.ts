import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { atOnce } from '../../../../src/base/waiting';
import { createPartitions, deleteTopics } from '../../../../src/kafka/clients/admin/topics';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

let lab: TestCluster;
afterEach(() => lab.remove());

const all: readonly ProfileId[] = ['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'];
const zooKeeper: readonly ProfileId[] = ['2.8-zk', '3.9-zk'];
const kraft: readonly ProfileId[] = ['3.9-kraft', '4.3-kraft'];

// `lab.state` describes partition 0. '2,3,1 +3 -1' means: the replicas are 2,3,1, broker 3 is being added, and broker 1
// is being removed. `lab.reassign` returns the error, or '' on success. The target null cancels a reassignment.
describe.each(all)('%s', (profile) => {
  test('finishes at once if the new replicas are running', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    expect(lab.reassign('t', [3, 2])).toBe('');
    expect(lab.state('t')).toBe('3,2 isr 2,3 leader 3');
  });

  test('changes neither leader nor ISR if only the order of the replicas changes', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2, 3]);
    lab.reassign('t', [3, 1, 2]);
    expect(lab.state('t')).toBe('3,1,2 isr 1,2,3 leader 1');
  });

  test('waits for a broker that does not answer, and continues when it answers', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [2, 3]);
    expect(lab.state('t')).toBe('2,3,1 +3 -1 isr 1,2 leader 1');
    lab.applyToNode(3, resumeNode);
    expect(lab.state('t')).toBe('2,3 isr 2,3 leader 2');
  });

  test('waits for a leader that does not answer', () => {
    lab = new TestCluster(profile);
    lab.create('t', [2, 1]);
    lab.applyToNode(2, pauseNode);
    lab.reassign('t', [2, 3]);
    expect(lab.state('t')).toBe('2,3,1 +3 -1 isr 2,1 leader 2');
    lab.applyToNode(2, resumeNode);
    expect(lab.state('t')).toBe('2,3 isr 2,3 leader 2');
  });

  test('continues after the expiry of a session and the loss of the leader', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, killNode);
    lab.reassign('t', [2, 3]);
    lab.session.advance(30_000);
    lab.applyToNode(1, stopNode);
    expect(lab.state('t')).toBe('2,3,1 +3 -1 isr 2 leader 2');
    lab.applyToNode(3, startNode);
    lab.session.settle();
    expect(lab.state('t')).toBe('2,3 isr 2,3 leader 2');
  });

  test('can be cancelled', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [3, 2]);
    expect(lab.reassign('t', null)).toBe('');
    expect(lab.state('t')).toBe('2,1 isr 1,2 leader 1'); // the old order is lost
    lab.applyToNode(3, resumeNode);
    lab.session.settle();
    expect(lab.state('t')).toBe('2,1 isr 1,2 leader 2'); // broker 2 is now the preferred leader
    expect(lab.reassign('t', null)).toBe('NO_REASSIGNMENT_IN_PROGRESS: ');
  });

  test('is listed while it runs, and topics without a reassignment are not listed', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.create('u', [1, 2]);
    lab.applyToNode(4, pauseNode);
    lab.reassign('t', [1, 2, 4]);
    const underWay = { partitionIndex: 0, replicas: '1,2,4', addingReplicas: '4', removingReplicas: '' };
    expect(lab.ask('ListPartitionReassignments', {}).topics).toEqual([{ name: 't', partitions: [underWay] }]);
  });
});

describe.each(zooKeeper)('%s, the steps of KafkaController', (profile) => {
  test('the leader epoch grows for new replicas, for a new leader, and for each replica that leaves the ISR', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.reassign('t', [3, 4]);
    const { leader, leaderEpoch, isr, replicas } = lab.partition('t');
    expect({ leader, leaderEpoch, isr, replicas }).toEqual({
      leader: 3,
      leaderEpoch: 1 + 1 + 2,
      isr: [3, 4],
      replicas: [3, 4],
    });
  });

  test('replaces a running reassignment, and removes the replicas that it was adding', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [2, 3]);
    lab.reassign('t', [2, 4]);
    expect(lab.state('t')).toBe('2,4 isr 2,4 leader 2');
  });

  test('continues under a new controller', () => {
    lab = new TestCluster(profile);
    lab.create('t', [2, 3]);
    lab.applyToNode(4, killNode);
    lab.reassign('t', [3, 4]);
    const before = lab.partition('t').leaderEpoch;
    lab.applyToNode(1, stopNode);
    lab.session.advance(0);
    expect(lab.state('t')).toBe('3,4,2 +4 -2 isr 2,3 leader 2');
    expect(lab.partition('t').leaderEpoch).toBe(before + 1);
    lab.session.advance(20_000);
    lab.applyToNode(4, startNode);
    lab.session.settle();
    expect(lab.state('t')).toBe('3,4 isr 3,4 leader 3');
  });

  test('prevents new partitions for its topic', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [2, 3]);
    const [result] = atOnce(createPartitions(lab.admin, [{ name: 't', count: 2, assignments: undefined }]));
    expect(result).toMatchObject({
      errorCode: 'REASSIGNMENT_IN_PROGRESS',
      errorMessage: "A partition reassignment is in progress for the topic 't'.",
    });
  });

  test('delays the deletion of its topic while a new replica is frozen', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [2, 3]);
    atOnce(deleteTopics(lab.admin, ['t']));
    expect(lab.session.read((view) => view.topic('t')?.deleting)).toBe(true);
    lab.applyToNode(3, resumeNode);
    lab.session.settle();
    expect(lab.session.read((view) => view.topic('t'))).toBeUndefined();
  });

  test.each([
    [[], 'Empty replica list specified in partition reassignment.'],
    [[1, 1], 'Duplicate replica ids in partition reassignment replica list: ArrayBuffer(1, 1)'],
    [[-1], 'Invalid broker id in replica list: ArrayBuffer(-1)'],
    [
      [2, 9],
      'Replica assignment has brokers that are not alive. Replica list: ArrayBuffer(9), live broker list: Set(1, 2, ' +
        '3, 4)',
    ],
  ])('refuses %j', (target, message) => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    expect(lab.reassign('t', target)).toBe(`INVALID_REPLICA_ASSIGNMENT: ${message}`);
    expect(lab.reassign('nope', [1])).toBe('UNKNOWN_TOPIC_OR_PARTITION: The partition does not exist.');
  });
});

describe.each(kraft)('%s, the records of ReplicationControlManager', (profile) => {
  test('raises the leader epoch only if a replica leaves', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.reassign('t', [1, 2, 3]);
    expect(lab.partition('t')).toMatchObject({ replicas: [1, 2, 3], leaderEpoch: 0, partitionEpoch: 2 });
    lab.reassign('t', [1, 3]);
    expect(lab.partition('t')).toMatchObject({
      replicas: [1, 3],
      isr: [1, 3],
      leader: 1,
      leaderEpoch: 1,
      partitionEpoch: 3,
    });
  });

  test('calculates the added replicas from all current ones', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [2, 3]);
    lab.reassign('t', [2, 4]);
    expect(lab.state('t')).toBe('2,4 isr 2,4 leader 2');
  });

  // Real clusters of both releases behaved like this.
  test('a new target with the original replicas ends the reassignment in 3.9, but 4.3 needs a cancellation', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, pauseNode);
    lab.reassign('t', [2, 3]);
    lab.reassign('t', [1, 2]);
    expect(lab.state('t')).toBe(profile === '4.3-kraft' ? '1,2,3 +3 -3 isr 1,2 leader 1' : '1,2 isr 1,2 leader 1');
    if (profile === '4.3-kraft') expect(lab.reassign('t', null)).toBe('');
    expect(lab.state('t')).toBe('1,2 isr 1,2 leader 1');
  });

  test('accepts a dead broker, and waits for it', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    lab.applyToNode(3, stopNode);
    expect(lab.reassign('t', [2, 3])).toBe('');
    expect(lab.state('t')).toBe('2,3,1 +3 -1 isr 1,2 leader 1');
  });

  test.each([
    [[], 'The manual partition assignment includes an empty replica list.'],
    [[2, 1, 1, 9], 'The manual partition assignment includes the broker 1 more than once.'],
    [[9, 1], 'The manual partition assignment includes broker 9, but no such broker is registered.'],
  ])('refuses %j', (target, message) => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    expect(lab.reassign('t', target)).toBe(`INVALID_REPLICA_ASSIGNMENT: ${message}`);
    expect(lab.reassign('nope', [1])).toBe('UNKNOWN_TOPIC_OR_PARTITION: Unable to find a topic named nope.');
  });

  test('refuses another replication factor if that is not allowed (KIP-860)', () => {
    lab = new TestCluster(profile);
    lab.create('t', [1, 2]);
    const allowsReplicationFactorChange = false;
    expect(lab.reassign('t', [1, 2, 3], allowsReplicationFactorChange)).toBe(
      'INVALID_REPLICATION_FACTOR: The replication factor is changed from 2 to 3',
    );
    expect(lab.reassign('t', [3, 4], allowsReplicationFactorChange)).toBe('');
  });
});

test.each([
  ['3.9-kraft', '1,2,3 +3 isr 1,3 leader 1'],
  ['4.3-kraft', '1,2,3 isr 1,3 leader 1'],
] as const)('%s: a reassignment ends when all targets (3.9) or the added ones (4.3) are in sync', (profile, state) => {
  lab = new TestCluster(profile);
  lab.create('t', [1, 2]);
  lab.applyToNode(2, stopNode);
  lab.reassign('t', [1, 2, 3]);
  expect(lab.state('t')).toBe(state);
});
