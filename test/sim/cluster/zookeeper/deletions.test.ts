import { afterEach, describe, expect, test } from 'vitest';
import { killNode, pauseNode, resumeNode, startNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

let lab: TestCluster | undefined;
afterEach(() => lab?.remove());

/**
 * Creates topic t on brokers 1 and 3, causes a fault, and requests the deletion of t. The returned `remainingTopics`
 * lists each topic as [name, whether it is marked for deletion].
 */
function deleteAfterFault(profile: '2.8-zk' | '3.9-zk', causeFault: (lab: TestCluster) => void) {
  const cluster = new TestCluster(profile, 3);
  lab = cluster;
  cluster.create('t', [1, 3]);
  causeFault(cluster);
  cluster.ask('DeleteTopics', { topics: [{ name: 't', topicId: '' }], timeoutMs: 0 });
  const remainingTopics = () =>
    cluster.session.read((view) => view.topics().map(({ name, deleting }) => [name, deleting]));
  return { cluster, remainingTopics };
}

describe.each(['2.8-zk', '3.9-zk'] as const)(
  'a topic of %s is deleted when all its brokers have deleted their replicas',
  (profile) => {
    test('a dead broker delays the deletion, also before its session expires', () => {
      const { cluster, remainingTopics } = deleteAfterFault(profile, (each) => each.applyToNode(3, killNode));
      expect(remainingTopics()).toEqual([['t', true]]);
      cluster.session.advance(20_000);
      expect(remainingTopics()).toEqual([['t', true]]);
      cluster.applyToNode(3, startNode);
      cluster.session.advance(2000);
      expect(remainingTopics()).toEqual([]);
    });

    test('a new controller finishes a deletion', () => {
      const cluster = new TestCluster(profile, 3);
      lab = cluster;
      cluster.create('t', [2, 3]);
      cluster.applyToNode(3, pauseNode);
      cluster.ask('DeleteTopics', { topics: [{ name: 't', topicId: '' }], timeoutMs: 0 });
      cluster.applyToNode(1, killNode);
      cluster.applyToNode(3, resumeNode);
      expect(cluster.session.read((view) => view.topic('t')?.deleting)).toBe(true);
      cluster.session.advance(25_000);
      expect(cluster.session.read((view) => view.topic('t'))).toBeUndefined();
    });

    test('a frozen broker deletes its replicas after it resumes', () => {
      const { cluster, remainingTopics } = deleteAfterFault(profile, (each) => each.applyToNode(3, pauseNode));
      cluster.session.advance(5000);
      expect(remainingTopics()).toEqual([['t', true]]);
      cluster.applyToNode(3, resumeNode);
      expect(remainingTopics()).toEqual([]);
    });
  },
);
