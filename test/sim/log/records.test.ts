import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../src/base/profiles/profile';
import { atOnce } from '../../../src/base/waiting';
import { commandEnvironment } from '../../../src/features/common/command/toolRuns/commandEnvironment';
import { CallFailed } from '../../../src/kafka/clients/callFailures';
import { ProducerClient } from '../../../src/kafka/clients/producer/producerClient';
import { TransactionalProducer } from '../../../src/kafka/clients/producer/transactionalProducer';
import { orThrow } from '../../../src/kafka/tools/thrown';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../../src/sim/cluster/nodes';
import { batchesOf } from '../../../src/sim/log/read';
import { noLeader, type Partition } from '../../../src/sim/model/cluster';
import { emptyLog } from '../../../src/sim/model/log';
import { commonEndOffset, containsRecord } from '../../../src/sim/rules/lineage';
import { history } from '../../../src/storage/store/history';
import { ledgerBatch, ledgerRows } from '../../../src/storage/store/ledgerRows';
import { tablesThatDifferFromReplay } from '../../../src/storage/store/rebuild';
import type { StateView } from '../../../src/storage/store/stateView';
import { isLong } from '../../long';
import { TestCluster } from '../cluster/testCluster';
import { readRecords } from './readRecords';

const broker = fc.integer({ min: 1, max: 3 });
const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('produce' as const),
      acks: fc.constantFrom('0', '1', 'all'),
      count: fc.integer({ min: 1, max: 3 }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant('transaction' as const),
      end: fc.constantFrom('commit' as const, 'abort' as const, 'open' as const),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constantFrom('stop' as const, 'kill' as const, 'start' as const, 'pause' as const, 'resume' as const),
      broker,
    }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('start' as const), broker }) },
  {
    weight: 3,
    arbitrary: fc.record({ kind: fc.constant('advance' as const), seconds: fc.constantFrom(1, 5, 25, 60) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constantFrom(
        'slow' as const,
        'clear' as const,
        'lose-ack' as const,
        'stepwise' as const,
        'settled' as const,
        'unclean' as const,
      ),
      broker,
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('lose-disk' as const), broker }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const processActions = {
  stop: stopNode,
  kill: killNode,
  start: startNode,
  pause: pauseNode,
  resume: resumeNode,
} as const;
const cause = { kind: 'command', words: ['test'] } as const;
const bootstrap = 'localhost:9092,localhost:9093,localhost:9094';

let lab: TestCluster;
afterEach(() => lab.remove());

describe.each<ProfileId>(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'])('records in %s', (profile) => {
  test('keep all invariants after random commands', () => {
    fc.assert(
      fc.property(
        fc.array(step, { minLength: 5, maxLength: 30 }),
        fc.bigInt({ min: 1n, max: 1000n }),
        (steps, seed) => {
          lab?.remove();
          lab = new TestCluster(profile, 3, seed);
          lab.create('t', [1, 2, 3]);
          const scenario = new Scenario();
          for (const each of steps) {
            scenario.runStep(each);
            lab.session.read((view) => scenario.check(view));
          }
          expect(lab.session.read((view) => tablesThatDifferFromReplay(view))).toEqual([]);
        },
      ),
      { numRuns: isLong ? 200 : 8 },
    );
  });
});

/** Runs random steps on the partition t-0, and remembers what the checks need to know about earlier steps. */
class Scenario {
  private written = 0;
  private readonly aborted = new Set<string>();
  private watermark = { leader: noLeader, leaderEpoch: -1, highWatermark: 0 };

  runStep(step: Step): void {
    const { session } = lab;
    switch (step.kind) {
      case 'produce': {
        const producer = this.producer([['acks', step.acks]]);
        for (let index = 0; index < step.count; index++)
          atOnce(producer.send({ topic: 't', key: null, value: Buffer.from(`v${this.written++}`) }, () => undefined));
        atOnce(producer.flush());
        return;
      }
      case 'transaction':
        this.transact(step.end);
        return;
      case 'advance':
        session.advance(step.seconds * 1000);
        return;
      case 'slow':
        session.change(cause, (turn) =>
          turn.emit({ type: 'FaultRecord', kind: 'slow-follower', target: String(step.broker), sinceMs: turn.nowMs }),
        );
        return;
      case 'clear':
        // `sinceMs: null` ends a fault.
        session.change(cause, (turn) => {
          for (const { kind, target } of turn.faults()) turn.emit({ type: 'FaultRecord', kind, target, sinceMs: null });
        });
        return;
      case 'lose-ack':
        session.change(cause, (turn) =>
          turn.emit({ type: 'FaultRecord', kind: 'lose-ack', target: 't-0', sinceMs: turn.nowMs }),
        );
        return;
      // In stepwise replication, followers do not fetch automatically at the end of a turn. 'settled' turns it off.
      case 'stepwise':
      case 'settled':
        session.change(cause, (turn) =>
          turn.emit({
            type: 'FaultRecord',
            kind: 'stepwise',
            target: '',
            sinceMs: step.kind === 'stepwise' ? turn.nowMs : null,
          }),
        );
        return;
      case 'unclean':
        try {
          const topicPartitions = [{ topic: 't', partitions: [0] }];
          lab.ask('ElectLeaders', { electionType: 'unclean', topicPartitions });
        } catch (error) {
          // Without a running broker there is no election.
          if (!(error instanceof CallFailed)) throw error;
        }
        return;
      case 'lose-disk':
        session.change(cause, (turn) => {
          const { process } = turn.node(step.broker)!;
          if (process === 'stopped' || process === 'killed')
            turn.emit({ type: 'LogDirsLostRecord', brokerId: step.broker });
        });
        return;
      default:
        lab.applyToNode(step.broker, processActions[step.kind]);
    }
  }

  private transact(end: 'commit' | 'abort' | 'open'): void {
    const producer = this.producer([
      ['transactional.id', 'pay'],
      ['max.block.ms', '2000'],
    ]);
    const transactions = new TransactionalProducer(producer, 'pay');
    const initError = atOnce(transactions.init());
    if (initError) return;
    const value = `t${this.written++}`;
    atOnce(producer.send({ topic: 't', key: null, value: Buffer.from(value) }, () => undefined));
    atOnce(producer.flush());
    // The next producer with this id aborts the open transaction, and so does the timeout.
    if (end !== 'commit') this.aborted.add(value);
    if (end !== 'open') atOnce(transactions.end(end));
  }

  private producer(more: readonly (readonly [string, string])[]): ProducerClient {
    const properties = new Map([
      ['bootstrap.servers', bootstrap],
      ['retries', '2'],
      ['request.timeout.ms', '1000'],
      ['delivery.timeout.ms', '3000'],
      ['max.block.ms', '1000'],
      ...more,
    ]);
    const producer = orThrow(
      ProducerClient.create(
        commandEnvironment(lab.session, ['test'], () => undefined),
        properties,
      ),
    );
    return producer;
  }

  check(view: StateView): void {
    const partition = view.partition(view.topic('t')!, 0)!;
    const logs = view.replicaLogs(partition);
    const leader = logs.get(partition.leader) ?? emptyLog(partition.leader);
    const mayHaveLost = [...history(view)].some(
      ({ record }) =>
        record.type === 'LogDirsLostRecord' || (record.type === 'PartitionChangeRecord' && record.unclean),
    );
    if (partition.leader !== noLeader) {
      const isSameLeaderAndEpoch =
        this.watermark.leader === partition.leader && this.watermark.leaderEpoch === partition.leaderEpoch;
      if (isSameLeaderAndEpoch && !mayHaveLost)
        expect(leader.highWatermark).toBeGreaterThanOrEqual(this.watermark.highWatermark);
      this.watermark = {
        leader: partition.leader,
        leaderEpoch: partition.leaderEpoch,
        highWatermark: leader.highWatermark,
      };
    }
    if (!mayHaveLost) {
      this.checkNothingLost(view, partition);
      this.checkInSyncLogs(view, partition);
    }
    this.checkOffsetsHaveNoGaps(view, partition);
    for (const record of readRecords(view, partition, 0, 'read_committed'))
      expect(this.aborted).not.toContain(Buffer.from(record.value!).toString());
  }

  /**
   * Checks that the leader has every record that was acknowledged with acks=all. If there is no leader, all replicas
   * that can be elected (ISR and ELR) must have these records.
   */
  private checkNothingLost(view: StateView, partition: Partition): void {
    const logs = view.replicaLogs(partition);
    const requiredReplicas = partition.leader === noLeader ? [...partition.isr, ...partition.elr] : [partition.leader];
    for (const batch of Array.from(ledgerRows(view, view.topic(partition.topic)!), ledgerBatch)) {
      if (batch.partition !== partition.partition || batch.acks !== -1 || !batch.isAcknowledged) continue;
      for (const id of requiredReplicas)
        expect(
          containsRecord(logs.get(id) ?? emptyLog(id), batch.leaderEpoch, batch.lastOffset),
          `offset ${batch.lastOffset} on broker ${id}`,
        ).toBe(true);
    }
  }

  private checkInSyncLogs(view: StateView, partition: Partition): void {
    if (partition.leader === noLeader) return;
    const logs = view.replicaLogs(partition);
    const leader = logs.get(partition.leader) ?? emptyLog(partition.leader);
    for (const id of partition.isr)
      expect(commonEndOffset(leader, logs.get(id) ?? emptyLog(id)), `broker ${id}`).toBeGreaterThanOrEqual(
        leader.highWatermark,
      );
  }

  private checkOffsetsHaveNoGaps(view: StateView, partition: Partition): void {
    for (const log of view.replicaLogs(partition).values()) {
      let next = log.startOffset;
      for (const batch of batchesOf(view, partition, log)) {
        expect(batch.baseOffset).toBe(next);
        next = batch.lastOffset + 1;
      }
      expect(next).toBe(log.endOffset);
      expect(log.highWatermark).toBeLessThanOrEqual(log.endOffset);
    }
  }
}
