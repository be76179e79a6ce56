import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import { scriptNames } from '../../../../kafka/tools/registry';
import { firstNameOf, partitionChanges } from '../../../views/changes/partitionChanges';
import { type Change, idsText, maxNamed, numberQuestion, type Question, type Span } from './change';
import { changedNames, noRecords, type RecordCounts } from './moment';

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
    const change: Change = {
      cause: isWrite ? writeCause(topic, acks) : deletionCause(span, topic),
      effects: fateClauses
        .filter(([name]) => growth(name) > 0)
        .map(([name, forOne, forSeveral]) => [growth(name) === 1 ? forOne : forSeveral, topic, growth(name)]),
      checks: changed.map((name) => `records ${topic} ${name} ${later[name] || 'none'}`),
      shownBy: changed.includes('lost')
        ? [shellLine`kafka-lab ledger ${topic} --summary`]
        : offsetsCommands(span, topic, changed),
      question: questionOn(span, topic, earlier, later),
      kindOfWrite: isWrite ? [topic, acks, ...changed].join(' ') : undefined,
    };
    if (changed.includes('lost')) changes.unshift(change);
    else changes.push(change);
  }
  return changes.slice(0, maxNamed);
}

export const hasNewLoss = ({ before, after }: Span): boolean =>
  [...after.records].some(([topic, { lost }]) => lost > (before.records.get(topic)?.lost ?? 0));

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

/** What decides the fate of a write. Of several partitions, the learner cannot know which one gets it. */
function isrSentence({ before }: Span, topic: string): Phrase | undefined {
  const topics = before.state.topics.filter(({ name }) => name === topic);
  const [group, ...others] = partitionChanges(topics, topics).ofUsers;
  if (!group || group.count > 1 || others.length > 0 || group.after.hasNoLeader) return undefined;
  const { isr, minIsr } = group.after;
  return ['The ISR of {0} is {1}, and min ISR is {2}.', firstNameOf([group]), idsText(isr), minIsr];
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

/** They have the same length, so that `lab lint` finds no way to guess. */
const writeChoices: readonly Phrase[] = [
  ['It is written and then committed.'],
  ['It is written, but not committed.'],
  ['It fails, and nothing is written.'],
];

function questionOn(span: Span, topic: string, earlier: RecordCounts, later: RecordCounts): Question {
  const growth = (name: keyof RecordCounts) => later[name] - earlier[name];
  const isWritten = growth('written') > 0 && growth('refused') === 0 && growth('dropped') === 0;
  const rightIndex = [
    isWritten && later.waiting === 0,
    isWritten && growth('waiting') === growth('written'),
    growth('written') === 0 && growth('refused') > 0,
  ].indexOf(true);
  if (rightIndex >= 0 && growth('lost') === 0)
    return {
      situation: isrSentence(span, topic),
      text: ['What happens to the write?'],
      choices: writeChoices,
      rightIndex,
    };
  const questions = [
    ['lost', 'How many acknowledged records of {0} are lost then?'],
    ['removed', 'How many records of {0} are deleted then?'],
    ['waiting', 'How many records of {0} wait for their commit then?'],
    ['committed', 'How many records of {0} are committed then?'],
  ] as const;
  const [name, sentence] = questions.find(([each]) => growth(each) !== 0) ?? questions[3];
  const kept = countPhrase(earlier.committed + earlier.waiting, 'record');
  const situation: Phrase =
    earlier.waiting > 0
      ? ['{0} has {1}. Not committed yet: {2}.', topic, kept, earlier.waiting]
      : ['{0} has {1}.', topic, kept];
  return numberQuestion(
    { situation, text: [sentence, topic] },
    { right: later[name], earlier: earlier[name], highest: later.written },
  );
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
