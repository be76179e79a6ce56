// The one table of the settings that protect a cluster. Labs, slips, drills, practice and `explain` read a setting's
// safe direction here. Each decides for itself what a change in the other direction means: a lab keeps its step open,
// and a drill takes points off.

/** What can happen with a weaker value. */
export type Danger =
  | 'unclean-leader'
  | 'fewer-copies'
  | 'removed-records'
  | 'refused-records'
  | 'removed-offsets'
  | 'longer-outage'
  | 'weak-new-topics';

export interface SettingRisk {
  /** A topic's setting has a default on each node. */
  readonly owner: 'topic' | 'node';
  /** False counts as lower than true. With 'fewer', the value is a list, and each further entry is a risk. */
  readonly safer: 'higher' | 'lower' | 'fewer';
  readonly danger: Danger;
}

const keepsRecords = { owner: 'topic', safer: 'higher', danger: 'removed-records' } as const;
const acceptsRecords = { owner: 'topic', safer: 'higher', danger: 'refused-records' } as const;
const failureTimeout = { owner: 'node', safer: 'lower', danger: 'longer-outage' } as const;
const ofNewTopics = { owner: 'node', safer: 'higher', danger: 'weak-new-topics' } as const;

export const uncleanElection = 'unclean.leader.election.enable';

export const settingRisks = {
  [uncleanElection]: { owner: 'topic', safer: 'lower', danger: 'unclean-leader' },
  'min.insync.replicas': { owner: 'topic', safer: 'higher', danger: 'fewer-copies' },
  'retention.ms': keepsRecords,
  'retention.bytes': keepsRecords,
  'cleanup.policy': { ...keepsRecords, safer: 'fewer' },
  'delete.retention.ms': keepsRecords,
  'min.compaction.lag.ms': keepsRecords,
  'max.compaction.lag.ms': keepsRecords,
  'local.retention.ms': keepsRecords,
  'local.retention.bytes': keepsRecords,
  'remote.log.delete.on.disable': { ...keepsRecords, safer: 'lower' },
  'max.message.bytes': acceptsRecords,
  'segment.bytes': acceptsRecords,
  'message.timestamp.before.max.ms': acceptsRecords,
  'message.timestamp.after.max.ms': acceptsRecords,
  'message.timestamp.difference.max.ms': acceptsRecords,
  'offsets.retention.minutes': { owner: 'node', safer: 'higher', danger: 'removed-offsets' },
  'socket.request.max.bytes': { ...acceptsRecords, owner: 'node' },
  'replica.lag.time.max.ms': failureTimeout,
  'broker.session.timeout.ms': failureTimeout,
  'zookeeper.session.timeout.ms': failureTimeout,
  'controlled.shutdown.enable': { owner: 'node', safer: 'higher', danger: 'longer-outage' },
  'default.replication.factor': ofNewTopics,
  'offsets.topic.replication.factor': ofNewTopics,
  'transaction.state.log.replication.factor': ofNewTopics,
  'transaction.state.log.min.isr': ofNewTopics,
} as const satisfies Readonly<Record<string, SettingRisk>>;

export type RiskySettingName = keyof typeof settingRisks;

export const riskySettingNames = Object.keys(settingRisks) as readonly RiskySettingName[];

export const isRiskySetting = (name: string): name is RiskySettingName => Object.hasOwn(settingRisks, name);

const recordDangers: readonly Danger[] = ['unclean-leader', 'fewer-copies', 'removed-records'];

/** Whether a weaker value lets a topic lose records that it would have kept. Kafka cannot bring them back. */
export function protectsRecords(name: string): name is RiskySettingName {
  return isRiskySetting(name) && recordDangers.includes(settingRisks[name].danger);
}

/** Whether a change goes against the setting's safe direction. The value '' means that nothing sets a limit. */
export function weakens(name: RiskySettingName, old: string, now: string): boolean {
  const { safer } = settingRisks[name];
  if (safer === 'fewer') return now.split(',').some((entry) => !old.includes(entry.trim()));
  const strengthOf = (text: string): number => {
    if (text === '') return safer === 'higher' ? Number.POSITIVE_INFINITY : 0;
    return safer === 'higher' ? amountOf(text) : -amountOf(text);
  };
  return strengthOf(now) < strengthOf(old);
}

/** A negative limit, such as retention.ms=-1, means that there is none. */
function amountOf(text: string): number {
  const word = text.trim().toLowerCase();
  if (word === 'true' || word === 'false') return Number(word === 'true');
  return Number(word) < 0 ? Number.POSITIVE_INFINITY : Number(word);
}
