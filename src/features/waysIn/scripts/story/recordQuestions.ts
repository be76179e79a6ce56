import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { hasChanged, type PartitionGroup } from '../../../views/changes/partitionChanges';
import { idsText, type Span } from './change';
import { timerFacts, troubleFacts } from './facts';
import type { RecordCounts } from './moment';
import { countChoices, type Question, weights } from './question';

/** They have the same length, so that `lab lint` finds no way to guess. */
const writeChoices: readonly Phrase[] = [
  ['It is written and then committed.'],
  ['It is written, but not committed.'],
  ['It fails, and nothing is written.'],
];

/** The questions about the records of a topic's only partition. */
export function recordQuestions(
  span: Span,
  group: PartitionGroup,
  earlier: RecordCounts,
  later: RecordCounts,
): readonly Question[] {
  const { topic } = group;
  const growth = (name: keyof RecordCounts) => later[name] - earlier[name];
  const troubles = [...troubleFacts(span, group.before.replicas), ...timerFacts(span)];
  const { isr, minIsr, hasNoLeader } = group.before;
  // A question about a changed partition begins with its ISR already.
  const isrFact: Phrase = hasChanged(group)
    ? ['Min ISR is {0}.', minIsr]
    : ['The ISR of {0} is {1}, and min ISR is {2}.', `${topic}-0`, idsText(isr), minIsr];
  if (growth('written') > 0 || growth('refused') > 0) {
    const isWritten = growth('written') > 0 && growth('refused') === 0 && growth('dropped') === 0;
    const rightIndex = [
      isWritten && later.waiting === 0,
      isWritten && growth('waiting') === growth('written'),
      growth('written') === 0,
    ].indexOf(true);
    if (rightIndex < 0 || growth('lost') > 0 || hasNoLeader) return [];
    const facts = [isrFact, ...troubles];
    const weight = rightIndex === 0 ? weights.routine : weights.surprising;
    return [{ kind: 'write', weight, facts, text: ['What happens to the write?'], choices: writeChoices, rightIndex }];
  }
  // The answer would depend on records that the question does not tell of.
  if (later.removed > 0 || earlier.lost > 0 || earlier.dropped > 0) return [];
  const common = { weight: weights.surprising, facts: [...troubles, ...logFacts(span, group, earlier)] } as const;
  const range = { lowest: 0, highest: later.written } as const;
  if (growth('lost') > 0) {
    const text: Phrase = ['How many acknowledged records of {0} are lost then?', topic];
    // Some of the lost records may have had no acknowledgement.
    return growth('dropped') > 0 ? [] : [{ ...common, kind: 'lost', text, ...countChoices(later.lost, range) }];
  }
  const text: Phrase = ['How many records of {0} are committed then?', topic];
  return [
    {
      ...common,
      facts: [isrFact, ...common.facts],
      kind: 'committed',
      text,
      ...countChoices(later.committed, range),
    },
  ];
}

/** How many records the topic has, and which replicas lack some. */
function logFacts(
  { before }: Span,
  { topic }: PartitionGroup,
  { committed, waiting }: RecordCounts,
): readonly Phrase[] {
  const count = committed + waiting;
  const all = countPhrase(count, 'record');
  const facts: Phrase[] = [];
  if (waiting === 0) facts.push(['The topic {0} has {1}.', topic, all]);
  else if (committed === 0) facts.push(['The topic {0} has {1}, and nothing is committed yet.', topic, all]);
  else facts.push(['The topic {0} has {1}, with only {2} committed.', topic, all, committed]);
  for (const [id, end] of before.details.partitions.get(`${topic}-0`)?.logEnds ?? []) {
    if (end === 0) facts.push(['The log of broker {0} is empty.', id]);
    else if (end < count) facts.push(['Broker {0} has only {1}.', id, countPhrase(end, 'record')]);
  }
  return facts;
}
