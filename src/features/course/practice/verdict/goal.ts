import { partitionText, type TopicPartition } from '../../../../base/protocol/topicPartition';
import { type Check, parseCheck } from '../../../common/checks/check';
import { groupChecks } from '../../../common/checks/groupAspects';
import { brokerChecks, nodeChecks } from '../../../common/checks/nodeAspects';
import { partitionChecks } from '../../../common/checks/partitionAspects';
import { matchesPattern } from '../../../common/checks/pattern';
import { type RecordScope, recordChecks } from '../../../common/checks/recordAspects';
import type { CheckTarget } from '../../../common/checks/subjects';
import { topicChecks } from '../../../common/checks/topicAspects';
import { CliRefusal } from '../../../common/command/context';

/** A check, with the names that the facts have for what it reads. They are empty if no fact has such a subject. */
export interface Condition extends Check {
  readonly target: CheckTarget;
  /** Such as `topic orders`, `orders-0` or `orders-*`. */
  readonly owner: string;
  /** Such as `leader` or `config retention.ms`. */
  readonly property: string;
}

const subjectKinds = {
  topic: topicChecks,
  broker: brokerChecks,
  node: nodeChecks,
  group: groupChecks,
  records: recordChecks,
  partition: partitionChecks,
};

const propertyNames: Readonly<Record<string, string>> = {
  'min-isr': 'config min.insync.replicas',
  'retention-ms': 'config retention.ms',
  offset: 'offset of',
};

/** @throws CliRefusal */
export function conditionOf(text: string): Condition {
  const check = parseCheck(text);
  if (!check.ok) throw new CliRefusal(check.error);
  const { targets } = check.value;
  const target = 'topic' in targets ? targets.targetFor(0) : targets[0]!;
  for (const [kind, { aspects }] of Object.entries(subjectKinds)) {
    const name = Object.keys(aspects).find((each) => aspects[each] === target.aspect);
    if (!name) continue;
    const owner = 'topic' in targets ? `${targets.topic}-*` : ownerName(kind, target.subject);
    return { ...check.value, target, owner, property: `${propertyNames[name] ?? name} ${target.argument}`.trim() };
  }
  return { ...check.value, target, owner: '', property: '' };
}

function ownerName(kind: string, subject: unknown): string {
  if (kind === 'partition') return partitionText(subject as TopicPartition);
  if (kind !== 'records') return `${kind} ${subject}`;
  const { topic = '*', partition } = subject as RecordScope;
  return `records ${partition === undefined ? topic : partitionText({ topic, partition })}`;
}

function matches(pattern: string, name: string): boolean {
  const escaped = pattern
    .trim()
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[^\w*]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('*', '.*')}$`, 's').test(name);
}

/** `orders-* leader 2` names the fact `orders-0 leader`, and each check of a topic names the fact `topic T`. */
const namesFact = ({ owner, property }: Condition, name: string): boolean =>
  owner === name || matches(`${owner} ${property}`, name);

/** Whether the value of a fact decides a check. */
export function readsFact(condition: Condition, name: string): boolean {
  const { owner, property, pattern } = condition;
  if (property === 'overrides') {
    const isListed = pattern.operator === 'none' || pattern.values.some((each) => name === `${owner} config ${each}`);
    return isListed && name.startsWith(`${owner} config `);
  }
  return namesFact(condition, name) || (owner.startsWith('broker ') && name === `default ${property}`);
}

/** What an exercise asks for, and what else it lets the learner change. */
export class Goal {
  constructor(
    readonly conditions: readonly Condition[],
    private readonly changes: readonly string[],
  ) {}

  /** @param existed the set-up had this fact */
  allows(name: string, existed = false): boolean {
    if (this.changes.some((pattern) => matches(pattern, name))) return true;
    // A check of a broker's setting reads the value that applies, whatever its level.
    if (name.startsWith('broker ')) return false;
    if (existed && /^(?:topic|group) \S+$/.test(name)) return this.deletes(name);
    return this.conditions.some((each) => namesFact(each, name));
  }

  deletes(name: string): boolean {
    return this.conditions.some(
      ({ owner, property, pattern }) =>
        owner === name && property === 'existence' && matchesPattern('gone', pattern, 'state'),
    );
  }

  isAboutTopic(topic: string): boolean {
    const isItsPartition = (name: string) => name.replace(/-[\d*]+$/, '') === topic;
    return this.conditions.some(
      ({ owner, target }) => owner === `topic ${topic}` || [owner, target.argument].some(isItsPartition),
    );
  }
}
