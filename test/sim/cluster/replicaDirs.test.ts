import { afterEach, describe, expect, it } from 'vitest';
import { english } from '../../../src/base/text/phrase';
import { atOnce } from '../../../src/base/waiting';
import { alterReplicaLogDirs } from '../../../src/kafka/clients/admin/logDirs';
import { startNode, stopNode } from '../../../src/sim/cluster/nodes';
import { failDir } from '../../../src/sim/cluster/replicaDirs';
import { dirTargetFormat } from '../../../src/sim/model/replicaDirs';
import { tablesThatDifferFromReplay } from '../../../src/storage/store/rebuild';
import { TestCluster } from './testCluster';

let lab: TestCluster;
afterEach(() => lab.remove());

/** The replicas in a broker's directories, as "a-1: t-0 t-2, b-1: t-1". */
function dirs(broker: number): string {
  const { results } = atOnce(lab.admin.call('test', 'DescribeLogDirs', { topics: null }, { nodeId: broker }));
  const texts = results.map(({ errorCode, logDir, topics }) => {
    const names = topics.flatMap(({ name, partitions }) => partitions.map((each) => `${name}-${each.partitionIndex}`));
    return `${logDir.slice('/var/kafka/'.length)}: ${errorCode === 'NONE' ? names.join(' ') : errorCode}`;
  });
  return texts.join(', ');
}

const move = (broker: number, topic: string, logDir: string) =>
  atOnce(alterReplicaLogDirs(lab.admin, [{ topic, partition: 0, logDir }], { nodeId: broker }))[0]!.errorCode;

describe.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'] as const)(
  '%s, brokers with two log directories',
  (profile) => {
    const open = () => {
      const [brokerCount, seed] = [3, 1n];
      lab = new TestCluster(profile, brokerCount, seed, { 'log.dirs': '/var/kafka/a-{id},/var/kafka/b-{id}' });
    };

    it('put new replicas into the directory with the fewest, and move them on request', () => {
      open();
      lab.create('x', [1, 2, 3]);
      lab.create('y', [1, 2, 3]);
      lab.create('z', [1, 2, 3]);
      expect(dirs(2)).toBe('a-2: x-0 z-0, b-2: y-0');
      expect(move(2, 'x', '/var/kafka/b-2')).toBe('NONE');
      expect(dirs(2)).toBe('a-2: z-0, b-2: x-0 y-0');
      expect(dirs(1)).toBe('a-1: x-0 z-0, b-1: y-0');
      expect(move(2, 'x', '/var/kafka/c-2')).toBe('LOG_DIR_NOT_FOUND');
      lab.create('later', [1, 3]);
      expect(move(2, 'later', '/var/kafka/b-2')).toBe('REPLICA_NOT_AVAILABLE');
      lab.reassign('later', [1, 2]);
      lab.session.advance(3000);
      expect(dirs(2)).toBe('a-2: z-0, b-2: x-0 y-0 later-0');
    });

    it('survive a failed directory: its partitions get other leaders, and its replicas rejoin after a repair', () => {
      open();
      lab.create('x', [2, 1, 3]);
      lab.create('y', [2, 1, 3]);
      lab.applyToNode(2, (turn, node) => void failDir(turn, node, '/var/kafka/b-2'));
      expect(lab.state('x')).toBe('2,1,3 isr 2,1,3 leader 2');
      expect(lab.state('y')).toBe('2,1,3 isr 1,3 leader 1');
      expect(dirs(2)).toBe('a-2: x-0, b-2: KAFKA_STORAGE_ERROR');
      expect(move(2, 'x', '/var/kafka/b-2')).toBe('KAFKA_STORAGE_ERROR');
      lab.session.advance(60_000);
      expect(lab.partition('y').isr).not.toContain(2);
      lab.applyToNode(2, stopNode);
      lab.applyToNode(2, (turn) => {
        // Repair the directory: `sinceMs: null` ends a fault.
        const target = dirTargetFormat.write({ broker: 2, dir: '/var/kafka/b-2' });
        turn.emit({ type: 'FaultRecord', kind: 'failed-dir', target, sinceMs: null });
        return undefined;
      });
      lab.applyToNode(2, startNode);
      lab.session.advance(10_000);
      expect([...lab.partition('y').isr].sort()).toEqual([1, 2, 3]);
      // A replay of the history gives the same tables.
      expect(lab.session.read((view) => tablesThatDifferFromReplay(view))).toEqual([]);
    });

    it('stop when they lose their last directory', () => {
      open();
      lab.applyToNode(2, (turn, node) => void failDir(turn, node, '/var/kafka/b-2'));
      expect(lab.session.read((view) => view.node(2)!.process)).toBe('running');
      lab.applyToNode(2, (turn, node) => void failDir(turn, node, '/var/kafka/a-2'));
      expect(lab.session.read((view) => view.node(2)!.process)).toBe('killed');
      const cause = { kind: 'command', words: ['test'] } as const;
      const refusal = lab.session.change(cause, (turn) => startNode(turn, turn.node(2)!));
      expect(english(refusal!.message)).toMatch(/ha(s|ve) failed/);
    });
  },
);
