import type { Sentence } from '../../../../base/text/korean/sentences';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { isRiskySetting, settingRisks } from '../../../common/harm/settingRisks';

// leftovers.ts notices every changed setting. For the settings here, the score also uses the safe direction that
// `settingRisks` gives: a longer retention is free, and with a shorter one the repair is not complete. A further row
// changes the scores of old hand-ins, so it needs an old effect.

/** Something that protects a cluster's data or its service, and that can be measured as a number. */
export interface Safeguard {
  /** Only for a safeguard that is no setting of `settingRisks`. */
  readonly isLowerStronger?: true;
  /** Values from this one on count as equally strong. */
  readonly enough?: number;
  /** For a safeguard whose lower values are stronger: below this value, it does harm of its own. */
  readonly tooLow?: { readonly below: number; readonly risk: Sentence };
  /** Reports a weak value. It gets the places, the value and the expected value. Settings share one sentence. */
  readonly report?: Sentence;
  /** What a weak value does in the next failure. */
  readonly risk: Sentence;
}

/** With this `min.insync.replicas`, an acknowledged record survives the loss of one disk. */
export const safeMinIsr = 2;

const failureTimeout = (enough: number): Safeguard => ({
  enough,
  risk: 'The cluster notices the next slow or dead broker later, and producers wait for it until then.',
  tooLow: { below: 3000, risk: 'The next short pause of a broker removes its replicas from the ISR.' },
});
// Operators write "1 MB" in several ways, and Kafka's default for a record is none of them.
const megabyte = 1_000_000;
const sizeLimit: Safeguard = { enough: megabyte, risk: 'The leader refuses the next big record.' };
const timestampLimit: Safeguard = {
  enough: 3_600_000,
  risk: "The leader refuses a record whose timestamp differs from the broker's clock, for example after a retry.",
};
const quota: Safeguard = {
  enough: megabyte,
  report: 'a quota in {0} limits clients to {1} bytes/s',
  risk: 'After the next outage, the applications catch up only at that rate.',
};
const weakNewTopics: Safeguard = { risk: 'A topic that is created later survives fewer failures.' };
const shortRetention: Safeguard = {
  risk: 'If a consumer stops, Kafka deletes its unread records sooner.',
};

/** What the score compares between the healthy cluster and the end of a drill. Most names are Kafka's own. */
export const safeguards = {
  replicas: {
    report: 'partitions of {0} have too few replicas: {1} instead of {2}',
    risk: 'Fewer failed brokers are enough to stop these partitions, and fewer lost disks to lose their records.',
  },
  racks: {
    report: 'partitions of {0} are in too few racks: {1} instead of {2}',
    risk: 'The next failure of a rack takes more replicas of one partition with it.',
  },
  'replicas out of sync': {
    isLowerStronger: true,
    report: 'partitions of {0} have replicas that are not in sync',
    risk: 'These replicas may lack records, so the cluster cannot rely on them if the leader fails.',
  },
  throttle: {
    report: 'the replication of {0} is throttled to {1} bytes/s',
    risk: 'After the next restart of a broker, its replicas catch up only at that rate.',
  },
  controllers: {
    report: 'too few voting controllers run in {0}: {1} instead of {2}',
    risk: 'Fewer failed controllers are enough to end the majority, and then no partition gets a new leader.',
  },
  'min.insync.replicas': {
    risk: 'If followers fail, fewer replicas have an acknowledged record, and one more failure can lose it.',
  },
  'unclean.leader.election.enable': {
    risk: 'If the last replica in sync fails, one that is behind becomes the leader, and records are lost.',
  },
  'retention.ms': shortRetention,
  'retention.bytes': shortRetention,
  'deletion of old segments': {
    isLowerStronger: true,
    report: 'cleanup.policy of {0} is {1} instead of {2}',
    risk: 'Kafka deletes old records, even the last one of a key.',
  },
  compaction: {
    isLowerStronger: true,
    report: 'cleanup.policy of {0} is {1} instead of {2}',
    risk: 'Kafka keeps only the last record of each key, and refuses records without a key.',
  },
  'max.message.bytes': sizeLimit,
  'segment.bytes': sizeLimit,
  'socket.request.max.bytes': sizeLimit,
  'message.timestamp.before.max.ms': timestampLimit,
  'message.timestamp.after.max.ms': timestampLimit,
  'message.timestamp.difference.max.ms': timestampLimit,
  producer_byte_rate: quota,
  consumer_byte_rate: quota,
  'offsets.retention.minutes': { risk: 'If a consumer stops, its group loses its offsets sooner.' },
  'replica.lag.time.max.ms': failureTimeout(30_000),
  'broker.session.timeout.ms': failureTimeout(9000),
  'zookeeper.session.timeout.ms': failureTimeout(18_000),
  'controlled.shutdown.enable': {
    risk: 'The next broker that stops does not hand over its partitions first, so they are offline for a while.',
  },
  'eligible.leader.replicas.version': {
    risk: 'If the last replica in sync fails, the controller does not know which other replica has all records.',
  },
  'default.replication.factor': weakNewTopics,
  'offsets.topic.replication.factor': weakNewTopics,
  'transaction.state.log.replication.factor': weakNewTopics,
  'transaction.state.log.min.isr': weakNewTopics,
} as const satisfies Readonly<Record<string, Safeguard>>;

export type SafeguardName = keyof typeof safeguards;

/** The name under which a setting of a topic or a broker would be a safeguard. */
export function safeguardOfSetting(setting: string): string {
  if (setting === 'message.max.bytes') return 'max.message.bytes';
  return setting.replace(/^log\./, '').replace(/^retention\.(?:hours|minutes)$/, 'retention.ms');
}

/** The value of a safeguard in one place. */
export interface Reading {
  readonly name: SafeguardName;
  /** Missing for a node's own setting, and for the whole cluster. */
  readonly topic?: string;
  /** The number of a partition of `topic`, or the id of a node. Missing for a whole topic or cluster. */
  readonly id?: number;
  /** True is 1, false is 0, and "no limit" is infinite. */
  readonly value: number;
  /** The value as Kafka writes it. */
  readonly text: string;
}

/** A number that is higher for the stronger of two readings of a safeguard. */
export function strengthOf({ name, value }: Reading): number {
  const { isLowerStronger, enough, tooLow }: Safeguard = safeguards[name];
  const prefersLower = isRiskySetting(name) ? settingRisks[name].safer === 'lower' : isLowerStronger;
  if (!prefersLower) return Math.min(value, enough ?? value);
  return tooLow && value < tooLow.below ? Number.NEGATIVE_INFINITY : -Math.max(value, enough ?? value);
}

/** What a weak reading does in the next failure. */
export function riskOf({ name, topic, value }: Reading): Sentence {
  const safeguard: Safeguard = safeguards[name];
  if (safeguard === shortRetention && topic === offsetsTopic) return safeguards['offsets.retention.minutes'].risk;
  return safeguard.tooLow && value < safeguard.tooLow.below ? safeguard.tooLow.risk : safeguard.risk;
}

/** Undefined for an empty list. */
export function weakestOf(readings: readonly Reading[]): Reading | undefined {
  return readings.toSorted(byStrength)[0];
}

/** Undefined for an empty list. */
export function strongestOf(readings: readonly Reading[]): Reading | undefined {
  return readings.toSorted(byStrength).at(-1);
}

function byStrength(one: Reading, other: Reading): number {
  return Number(strengthOf(one) > strengthOf(other)) - Number(strengthOf(one) < strengthOf(other));
}

export class Readings {
  private readonly byPlace = new Map<string, Reading>();
  private readonly weakest = new Map<string, Reading>();

  constructor(readonly all: readonly Reading[]) {
    for (const reading of all) {
      const key = keyOf(reading);
      this.byPlace.set(`${key} ${reading.id}`, reading);
      this.weakest.set(key, weakestOf([this.weakest.get(key) ?? reading, reading])!);
    }
  }

  /** The reading of the same place. A partition or node that is not here gets the weakest reading of its kind. */
  like(place: Pick<Reading, 'name' | 'topic' | 'id'>): Reading | undefined {
    return this.byPlace.get(`${keyOf(place)} ${place.id}`) ?? this.weakest.get(keyOf(place));
  }
}

function keyOf({ name, topic = '' }: Pick<Reading, 'name' | 'topic'>): string {
  return `${name} ${topic}`;
}
