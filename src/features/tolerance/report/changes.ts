import type { Profile } from '../../../base/profiles/profile';
import { profiles } from '../../../base/profiles/profiles';
import type { Phrase } from '../../../base/text/phrase';
import { elrVersion } from '../../../sim/cluster/kraft/features';
import { hasRacks, type Member, replicaCount, type Shape, usesKraft } from '../model/shape';

/** Something that an operator can do, and the partition afterwards. */
export interface Change {
  readonly shape: Shape;
  readonly text: Phrase;
  /** What it costs, beside the numbers that get worse. */
  readonly costs: readonly Phrase[];
}

/** With more, the searches for an advice would take too long. */
const maxAdvisedReplicas = 5;

/** The changes of a healthy partition, from the cheapest: settings, then placements and releases, then machines. */
export function changesOf(shape: Shape, brokerCount: number): readonly Change[] {
  return [...settingChanges(shape), ...placementChanges(shape), ...machineChanges(shape, brokerCount)];
}

const offlineCost: Phrase = ['the partition stays offline until a complete replica returns'];

function* settingChanges(shape: Shape): Iterable<Change> {
  const count = replicaCount(shape);
  const minIsr = Math.min(shape.minInsyncReplicas, count);
  const withMinIsr = (value: number, costs: readonly Phrase[]): Change => ({
    shape: { ...shape, minInsyncReplicas: value },
    text: `min.insync.replicas=${value}`,
    costs,
  });
  if (shape.acks === 1)
    yield {
      shape: { ...shape, acks: -1 },
      text: 'acks=all',
      costs: [['each write waits for the slowest replica in the ISR']],
    };
  if (shape.allowsUnclean)
    yield {
      shape: { ...shape, allowsUnclean: false },
      text: 'unclean.leader.election.enable=false',
      costs: [offlineCost],
    };
  if (minIsr + 1 < count) yield withMinIsr(minIsr + 1, []);
  // A minimum of 1 would let a single copy acknowledge a record.
  if (minIsr > 2) yield withMinIsr(minIsr - 1, [['a record can have one copy fewer']]);
  if (shape.flushMessages !== 1)
    yield {
      shape: { ...shape, flushMessages: 1 },
      text: 'flush.messages=1',
      costs: [['each write waits for the disks']],
    };
}

function* placementChanges(shape: Shape): Iterable<Change> {
  const { members } = shape;
  const count = replicaCount(shape);
  if (hasRacks(shape)) {
    // The voter that moves comes from the rack with the most voters.
    const votersIn = (rack: number | undefined) => members.filter((each) => each.isVoter && each.rack === rack).length;
    const [crowded] = members
      .filter(({ isSeparate }) => isSeparate)
      .sort((one, other) => votersIn(other.rack) - votersIn(one.rack));
    if (crowded && votersIn(crowded.rack) > 1)
      yield {
        shape: { ...shape, members: members.with(members.indexOf(crowded), { ...crowded, rack: newRack(members) }) },
        text: ['move a voter to a rack of its own'],
        costs: [['one more rack']],
      };
    const replicaRacks = members.slice(0, count).map(({ rack }) => rack);
    const sharing = replicaRacks.findLastIndex((rack, position) => replicaRacks.indexOf(rack) < position);
    if (sharing >= 0) {
      const moved = members.map((member, position) =>
        position < count && replicaRacks.indexOf(member.rack) < position
          ? { ...member, rack: newRack(members) + position }
          : member,
      );
      yield {
        shape: withDenseRacks({ ...shape, members: moved }),
        text: ['a rack of its own for each broker'],
        costs: [['replication between more racks']],
      };
    }
  }
  if (!shape.hasElr && count > 2) {
    const { id, toolVersion, defaults } = Object.values(profiles).find(startsWithElr)!;
    const minInsyncReplicas = Math.max(Math.min(shape.minInsyncReplicas, count), 2);
    // With KRaft, a broker without a replica or a vote does not matter.
    const kept = members.filter(({ hasReplica, isVoter }) => hasReplica || isVoter);
    const sessionMs = usesKraft(shape) ? shape.sessionMs : Number(defaults['broker.session.timeout.ms']);
    yield {
      shape: { ...shape, profile: id, hasElr: true, minInsyncReplicas, sessionMs, members: kept },
      text: ['the ELR of Kafka {0} or later, with min.insync.replicas={1}', toolVersion, minInsyncReplicas],
      costs: [offlineCost],
    };
  }
}

function* machineChanges(shape: Shape, brokerCount: number): Iterable<Change> {
  const { members } = shape;
  const voters = members.filter(({ isVoter }) => isVoter);
  if (voters.length > 0) {
    // Only an odd number of voters survives more than the number before it.
    const addedCount = 1 + (voters.length % 2);
    const added = Array.from(
      { length: addedCount },
      (_, index): Member => ({
        ...voters[0]!,
        hasReplica: false,
        rack: hasRacks(shape) ? newRack(members) + index : undefined,
      }),
    );
    yield {
      shape: { ...shape, members: [...members, ...added] },
      text: hasRacks(shape)
        ? ['{0} voters, each new one in a rack of its own', voters.length + addedCount]
        : ['{0} voters', voters.length + addedCount],
      costs: [addedCount === 1 ? ['one more machine'] : ['{0} more machines', addedCount]],
    };
  }
  const count = Math.max(3, replicaCount(shape) + 1);
  if (count > maxAdvisedReplicas) return;
  const missingCount = count - brokerCount;
  const brokerCost: Phrase = missingCount === 1 ? ['one more broker'] : ['{0} more brokers', missingCount];
  const presentMinimum = Math.max(2, Math.min(shape.minInsyncReplicas, count - 1));
  for (const minInsyncReplicas of new Set([presentMinimum, Math.min(presentMinimum + 1, count - 1)]))
    yield {
      shape: withDenseRacks({ ...shape, members: withReplicas(shape, count), minInsyncReplicas }),
      text: ['{0} replicas with min.insync.replicas={1}', count, minInsyncReplicas],
      costs: [...(missingCount > 0 ? [brokerCost] : []), ['more disks and more traffic']],
    };
}

/** Whether a new cluster of this release has eligible leader replicas. */
export function startsWithElr({ features }: Profile): boolean {
  return (features[elrVersion]?.initial ?? 0) > 0;
}

function newRack(members: readonly Member[]): number {
  return 1 + Math.max(...members.map(({ rack = 0 }) => rack));
}

/** Numbers the racks from 0 on, because the key of a state has little room for them. */
function withDenseRacks(shape: Shape): Shape {
  const racks = [...new Set(shape.members.map(({ rack }) => rack))];
  return hasRacks(shape)
    ? { ...shape, members: shape.members.map((member) => ({ ...member, rack: racks.indexOf(member.rack) })) }
    : shape;
}

/** Brokers without a replica get one first. A new broker is in the rack with the fewest replicas. */
function withReplicas({ members }: Shape, count: number): readonly Member[] {
  const brokers = members.filter(({ isSeparate }) => !isSeparate);
  const replicasIn = (rack: number | undefined): number => brokers.filter((each) => each.rack === rack).length;
  while (brokers.length < count) {
    const [rack] = brokers.map((each) => each.rack).sort((one, other) => replicasIn(one) - replicasIn(other));
    brokers.push({ hasReplica: true, isVoter: false, rack });
  }
  return [
    ...brokers.map((member, position) => ({ ...member, hasReplica: position < count })),
    ...members.filter(({ isSeparate }) => isSeparate),
  ];
}
