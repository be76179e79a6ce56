import type { Phrase } from '../../../base/text/phrase';
import type { Cause } from '../../../sim/model/causes';
import { commandOrReason } from '../../../sim/story/causeText';
import { type RiskySettingName, weakens } from './settingRisks';

/** Something bad that has happened to a topic. */
export interface Harm {
  readonly kind:
    | 'topic-deleted'
    | 'records-lost'
    | 'records-deleted'
    | 'records-expired'
    | 'more-partitions'
    | 'fewer-replicas'
    | 'weaker-setting'
    | 'no-leader'
    | 'under-minimum'
    | 'refuses-writes';
  readonly topic: string;
  readonly what: Phrase;
  /** Undefined if the history does not show why a topic refuses writes. */
  readonly cause: Cause | undefined;
  /** If a timer is the cause: the last command before it that changed a node, a fault or a setting. */
  readonly after?: Cause | undefined;
  /** The weaker setting, or the one under which records have expired. */
  readonly setting?: { readonly name: RiskySettingName; readonly value: string };
  /** The command of Kafka that takes a weaker setting back, if one does. */
  readonly repair?: string | undefined;
}

const finalKinds: readonly Harm['kind'][] = [
  'topic-deleted',
  'records-lost',
  'records-deleted',
  'records-expired',
  'more-partitions',
];

/** Whether real Kafka has no way back. */
export const isFinal = ({ kind }: Harm): boolean => finalKinds.includes(kind);

/**
 * Whether a learner may do `harm` in a step whose solution does `intended`. Only the topic and the kind count. For
 * example, if the solution deletes one record of a topic, the learner may delete all of them.
 */
export function allows(intended: Harm, harm: Harm): boolean {
  if (intended.topic !== harm.topic) return false;
  if (intended.kind === 'topic-deleted') return true;
  if (intended.kind === 'no-leader' && harm.kind === 'under-minimum') return true;
  if (intended.kind !== 'weaker-setting') return intended.kind === harm.kind;
  const [asked, used] = [intended.setting!, harm.setting];
  if (asked.name !== used?.name) return false;
  // Records may expire under the retention that was asked for, but not under a shorter one.
  return harm.kind === 'weaker-setting' || !weakens(asked.name, asked.value, used.value);
}

/** The harm, and the command that did it. */
export function harmMessage({ what, cause, after }: Harm): Phrase {
  if (!cause) return what;
  return after
    ? ['{0}. The cause: {1}, after {2}', what, commandOrReason(cause), commandOrReason(after)]
    : ['{0}. The cause: {1}', what, commandOrReason(cause)];
}
