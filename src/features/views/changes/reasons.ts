import { parsePartitionName, partitionText, type TopicPartition } from '../../../base/protocol/topicPartition';
import type { Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import { type Reason, reasonSubjects, reasonsAbout } from '../../../sim/model/reasons';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { controllerReasonsSince, partitionReasonsSince } from '../../common/findings/changeReasons';
import type { Finding } from './finding';
import { hasChanged, hasNewLeader, maxNamedPartitions, type PartitionGroup, troubleOf } from './partitionChanges';
import type { ClusterState } from './states';

/** Finds the reasons of the changes since an earlier state. The history must only have grown since then. */
export class ReportReasons {
  private readonly byPartition = new Map<string, readonly Reason[]>();

  constructor(
    private readonly view: StoredCluster,
    private readonly before: ClusterState,
    private readonly groups: readonly PartitionGroup[],
  ) {}

  /** Gives each finding the expired sessions of its nodes. */
  forNodes(findings: readonly Finding[]): readonly Finding[] {
    if (findings.length === 0) return findings;
    const causes = this.view.events.groupedSince(this.before.nextOffset).map(({ first }) => first.cause);
    const expiries = causes.filter((cause) => cause.kind === 'due' && cause.rule === 'session-expired');
    return findings.map((finding) => ({
      ...finding,
      reasons: expiries
        .filter(({ node }) => finding.nodeIds?.includes(node.id))
        .map(({ node, config }) => ({ kind: 'session-expired', brokers: [node.id], config })),
    }));
  }

  forController(findings: readonly Finding[]): readonly Finding[] {
    return findings.map((each) => ({ ...each, reasons: controllerReasonsSince(this.view, this.before.nextOffset) }));
  }

  /** @param nodes the findings that have told of expired sessions already */
  forPartitions(findings: readonly Finding[], nodes: readonly Finding[]): readonly Finding[] {
    const toldIds = nodes.flatMap(({ nodeIds = [], reasons = [] }) => (reasons.length > 0 ? nodeIds : []));
    const isTold = (reason: Reason) => reason.kind === 'session-expired' && toldIds.includes(reason.brokers[0]!);
    return findings.map((finding) => {
      const { partition } = finding;
      return partition ? { ...finding, reasons: this.ofChange(partition).filter((each) => !isTold(each)) } : finding;
    });
  }

  /** The name of the one partition that stands for many changed ones. @param drawnName that of the drawn partition */
  example(drawnName: string | undefined): readonly Finding[] {
    const [worst] = this.groups.filter(hasChanged).toSorted((one, other) => troubleOf(other) - troubleOf(one));
    const name = drawnName ?? (worst && `${worst.topic}-${worst.numbers[0]}`);
    return name ? [{ text: `${name}:`, beginsWithName: true, partition: parsePartitionName(name)! }] : [];
  }

  /** A finding for each of a few partitions whose records had to wait for the high watermark, or for one of many. */
  watermarkFindings(after: ClusterState): readonly Finding[] {
    const moved = [...this.before.logs]
      .filter(([name, logs]) => hasWaitingRecords(logs) && watermarkOf(after.logs.get(name)) > watermarkOf(logs))
      .map(([name]) => parsePartitionName(name)!)
      .filter(({ topic }) => !isInternalTopic(topic))
      // After an election, the drawing says more about the records.
      .filter((name) => !this.groups.some((group) => hasNewLeader(group) && contains(group, name)));
    const findings: Finding[] = [];
    for (const name of moved.length > maxNamedPartitions ? moved.slice(0, 1) : moved) {
      const partition = findPartition(this.view, name)!;
      const reasons = reasonsAbout(this.allOf(partition), 'watermark');
      const present = this.view.replicaLogs(partition).get(partition.leader)?.highWatermark;
      if (present === undefined || reasons.length === 0) continue;
      const text = ['{0}: the high watermark has moved to offset {1}.', partitionText(name), present] as const;
      findings.push({ text, beginsWithName: true, partition, reasons });
    }
    return findings;
  }

  private allOf(partition: Partition): readonly Reason[] {
    const name = partitionText(partition);
    if (!this.byPartition.has(name)) {
      this.byPartition.set(name, partitionReasonsSince(this.view, partition, this.before.nextOffset));
    }
    return this.byPartition.get(name)!;
  }

  /** Only for differences that remain. A restarted broker has left the ISR, but is in it again. */
  private ofChange(name: TopicPartition): readonly Reason[] {
    const group = this.groups.find((each) => contains(each, name));
    const partition = findPartition(this.view, name);
    if (!group || !partition) return [];
    const remains = (reason: Reason): boolean => {
      const subject = reasonSubjects[reason.kind];
      if (subject === 'leader' || subject === 'timer') return hasNewLeader(group);
      const [id = -1] = 'brokers' in reason ? reason.brokers : [];
      if (subject === 'elr') return partition.elr.includes(id) === (reason.kind === 'below-min-isr');
      return subject === 'isr' && group.before.isr.includes(id) !== partition.isr.includes(id);
    };
    return this.allOf(partition).filter(remains);
  }
}

function contains({ topic, numbers }: PartitionGroup, name: TopicPartition): boolean {
  return topic === name.topic && numbers.includes(name.partition);
}

/** The highest value of a field among the logs in a text of `ClusterState.logs`. */
function highest(logs: string, field: 'endOffset' | 'highWatermark'): number {
  const column = field === 'endOffset' ? 2 : 3;
  return Math.max(...logs.split(';').map((log) => Number(log.split(' ')[column])));
}

const watermarkOf = (logs: string | undefined): number => (logs === undefined ? 0 : highest(logs, 'highWatermark'));
const hasWaitingRecords = (logs: string): boolean => highest(logs, 'endOffset') > watermarkOf(logs);
