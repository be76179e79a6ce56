import type { Phrase } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import { scriptNames } from '../../../../kafka/tools/registry';
import { parseQuery, queryValue } from '../../../common/checks/check';
import { type PartitionGroup, partitionChanges } from '../../../views/changes/partitionChanges';
import { type Change, maxNamed, type Span } from './change';
import { changedNames, noRecords, type RecordCounts } from './moment';
import { recordReasons } from './reasons';
import { recordQuestions } from './recordQuestions';

/** The counts that a check can read. */
const checkedCounts = ['written', 'waiting', 'refused', 'removed', 'lost'] as const;

/** For each count that can grow, a clause for one record and one for several. The worst comes first. */
const fateClauses = [
  ['lost', '1 acknowledged record of {0} is lost', '{1} acknowledged records of {0} are lost'],
  ['dropped', '1 unconfirmed record of {0} is dropped', '{1} unconfirmed records of {0} are dropped'],
  ['refused', 'the leader refuses 1 record', 'the leader refuses {1} records'],
  ['removed', '1 record of {0} is deleted', '{1} records of {0} are deleted'],
  ['waiting', '1 record is not committed yet', '{1} records are not committed yet'],
  ['committed', '1 record is committed', '{1} records are committed'],
] as const;

/** The topics whose records have another fate. A loss comes first. */
export function recordChanges(span: Span): readonly Change[] {
  const changes: Change[] = [];
  for (const [topic, later] of span.after.records) {
    const earlier = span.before.records.get(topic) ?? noRecords;
    const changed = checkedCounts.filter((name) => earlier[name] !== later[name]);
    if (changed.length === 0) continue;
    const growth = (name: keyof RecordCounts) => later[name] - earlier[name];
    const isWrite = growth('written') > 0 || growth('refused') > 0;
    const acks = isWrite ? acksOf(span, topic) : undefined;
    const partition = onlyPartitionOf(span, topic);
    const change: Change = {
      cause: isWrite ? writeCause(topic, acks) : deletionCause(span, topic),
      effects: fateClauses
        .filter(([name]) => growth(name) > 0)
        .map(([name, forOne, forSeveral]) => [growth(name) === 1 ? forOne : forSeveral, topic, growth(name)]),
      checks: [
        ...changed.map((name) => `records ${topic} ${name} ${later[name] || 'none'}`),
        ...(acks !== undefined && growth('written') > 0 ? acksChecks(span, topic, acks, growth('waiting') > 0) : []),
      ],
      shownBy: changed.includes('lost')
        ? [shellLine`kafka-lab ledger ${topic} --summary`]
        : offsetsCommands(span, topic, changed),
      questions: partition ? recordQuestions(span, partition, earlier, later) : [],
      reasons: partition ? recordReasons(span, partition, growth) : [],
      kindOfWrite: isWrite ? [topic, acks, ...changed].join(' ') : undefined,
    };
    if (changed.includes('lost')) changes.unshift(change);
    else changes.push(change);
  }
  return changes.slice(0, maxNamed);
}

/** Undefined for a topic with several partitions, because the learner cannot know which one has a record. */
function onlyPartitionOf({ before, after }: Span, topic: string): PartitionGroup | undefined {
  const [earlier, later] = [before, after].map(({ state }) => state.topics.filter(({ name }) => name === topic));
  const [group, ...others] = partitionChanges(earlier!, later!).ofUsers;
  return group?.count === 1 && others.length === 0 ? group : undefined;
}

/** A write with acks=all is counted only after its commit. Until then, the counts of the other values must not grow. */
function acksChecks({ view }: Span, topic: string, acks: string, isWaiting: boolean): readonly string[] {
  return (acks === 'all' && isWaiting ? ['0', '1'] : [acks]).flatMap((value) => {
    const query = parseQuery(`records ${topic} acks-${value}`);
    return query.ok ? [`${query.value.text} ${Number(queryValue(view, query.value)) || 'none'}`] : [];
  });
}

/** Undefined unless all new writes to the topic had the same value. */
function acksOf({ view, before }: Span, topic: string): string | undefined {
  const { topicId } = view.topic(topic)!;
  const values = new Set<number>();
  for (const type of ['AppendRecord', 'RefusedWriteRecord'] as const)
    for (const { record } of view.past.records({ firstOffset: before.state.nextOffset, type }))
      if (record.type === type && record.topicId === topicId) values.add(record.acks);
  const [acks, ...others] = [...values].map((value) => (value === -1 ? 'all' : String(value)));
  return others.length === 0 ? acks : undefined;
}

function writeCause(topic: string, acks: string | undefined): Phrase {
  return acks === undefined
    ? ['a producer writes to {0}', topic]
    : ['a producer writes to {0} with acks={1}', topic, acks];
}

function deletionCause({ view, before }: Span, topic: string): Phrase | undefined {
  const isAskedFor = view.ledger
    .deletedRecords()
    .some((deletion) => deletion.topic === topic && deletion.record >= before.state.nextOffset);
  return isAskedFor ? ['the log start offset of {0} is moved', topic] : undefined;
}

/** The output for more partitions does not fit a screen. */
const maxShownPartitions = 12;

/** A consumer would show the records, but it changes the cluster. The producer's own error shows a refusal. */
function offsetsCommands({ view, server }: Span, topic: string, changed: readonly string[]): readonly string[] {
  if (changed.join() === 'refused' || view.partitionCount(view.topic(topic)!) > maxShownPartitions) return [];
  const tool = scriptNames(view.profile).includes('kafka-get-offsets')
    ? 'kafka-get-offsets --bootstrap-server'
    : 'kafka-run-class kafka.tools.GetOffsetShell --broker-list';
  return [`${tool} ${shellLine`${server} --topic ${topic}`}${changed.includes('removed') ? ' --time -2' : ''}`];
}

/** The groups whose committed offsets have changed. */
export function groupChanges({ before, after, server }: Span): readonly Change[] {
  const changes: Change[] = [];
  for (const [group, offsets] of after.offsets) {
    const moved = changedNames(before.offsets.get(group), offsets).filter((name) => name in offsets);
    if (moved.length === 0) continue;
    changes.push({
      cause: ['the group {0} commits its offsets', group],
      checks: moved.slice(0, maxNamed).map((name) => `group ${group} offset of ${name} ${offsets[name]}`),
      shownBy: [shellLine`kafka-consumer-groups --bootstrap-server ${server} --describe --group ${group}`],
    });
  }
  for (const group of before.offsets.keys())
    if (!after.offsets.has(group))
      changes.push({ cause: ['the group {0} is deleted', group], checks: [`group ${group} gone`] });
  return changes.slice(0, maxNamed);
}
