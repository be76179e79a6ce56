import { afterEach, describe, expect, test } from 'vitest';
import { killNode, pauseNode, resumeNode, startNode } from '../../../src/cluster/nodes';
import { TestCluster } from '../testCluster';

let lab: TestCluster | undefined;
afterEach(() => lab?.remove());

/** Deletes topic t, which has replicas on brokers 1 and 3, after a fault. Returns the remaining state. */
function deletion(profile: '2.8-zk' | '3.9-zk', fail: (lab: TestCluster) => void) {
  const cluster = (lab = new TestCluster(profile, 3));
  cluster.create('t', [1, 3]);
  fail(cluster);
  cluster.ask('DeleteTopics', { topics: [{ name: 't', topicId: '' }], timeoutMs: 0 });
  const left = () => cluster.session.read((view) => view.topics().map(({ name, deleting }) => [name, deleting]));
  return { cluster, left };
}

describe.each(['2.8-zk', '3.9-zk'] as const)(
  'a topic of %s is deleted when all its brokers have deleted their replicas',
  (profile) => {
    test('a dead broker delays the deletion, also before its session expires', () => {
      const { cluster, left } = deletion(profile, (each) => each.node(3, killNode));
      expect(left()).toEqual([['t', true]]);
      cluster.session.advance(20_000);
      expect(left()).toEqual([['t', true]]);
      cluster.node(3, startNode);
      cluster.session.advance(2000);
      expect(left()).toEqual([]);
    });

    test('a frozen broker deletes its replicas after it resumes', () => {
      const { cluster, left } = deletion(profile, (each) => each.node(3, pauseNode));
      cluster.session.advance(5000);
      expect(left()).toEqual([['t', true]]);
      cluster.node(3, resumeNode);
      expect(left()).toEqual([]);
    });
  },
);
