import { byRules } from '../../../base/orderedRules';
import { groupBy } from '../../../base/protocol/perTopic';
import type { Sentence } from '../../../base/text/korean/sentences';
import type { Paint } from '../../../base/text/paint';
import { firstNames, type Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import type { Canvas } from '../../common/command/printing/canvas';
import { type BrokerOverview, stateWord, urgencyOf } from '../../common/findings/brokers';
import { nameList } from '../../common/findings/effects';
import { fails } from '../../common/findings/partitionEffect';
import type { TopicCounts } from '../../common/findings/partitions';
import type { PartitionProblem } from '../../common/findings/problemCounts';
import { type PartitionRoles, RoleCounter } from '../../common/findings/roles';
import { effectGroups, partitionCount } from '../description/description';
import type { Description } from '../description/headline';
import { effectLabel } from '../description/wording';

// The tables for a cluster whose partitions do not fit a screen.

/** The longest bar of a broker's leaders. */
const maxBarColumns = 12;
/** A row names the topics of a problem if they take no more room. */
const maxTopicColumns = 32;

/** Equal problems of all topics. */
export interface ProblemRow {
  readonly kind: 'failure' | PartitionProblem['kind'];
  readonly label: Phrase;
  readonly tone: keyof Paint;
  readonly count: number;
  readonly topics: readonly string[];
}

const problemWords = {
  lost: ['lost records', 'bad'],
  outOfSync: ['broker {0} is out of sync', 'warning'],
  displaced: ['led by {0}, not {1}', 'faint'],
} as const satisfies Record<PartitionProblem['kind'], readonly [Sentence, keyof Paint]>;

/** The worst comes first. */
export function problemRows(description: Description, topics: readonly TopicCounts[]): readonly ProblemRow[] {
  const failures = effectGroups(description.partitions)
    .filter(({ effect }) => fails(effect))
    .map(
      ({ effect, partitions }): ProblemRow => ({
        kind: 'failure',
        label: effectLabel(effect),
        tone: 'bad',
        count: partitionCount(partitions),
        topics: [...new Set(partitions.map(({ topic }) => topic))],
      }),
    );
  const all = topics.flatMap(({ name, problemCounts }) =>
    Array.from(problemCounts.byKey, ([key, problem]) => ({ key, name, problem })),
  );
  const others = Array.from(groupBy(all, ({ key }) => key).values(), (alike) => ({
    ...alike[0]!.problem,
    count: alike.reduce((sum, { problem }) => sum + problem.count, 0),
    topics: alike.map(({ name }) => name),
  })).sort(
    byRules(
      ({ rank }) => rank,
      ({ count }) => -count,
      ({ brokerIds }) => brokerIds[0] ?? 0,
    ),
  );
  return [
    ...failures,
    ...others.map(({ kind, brokerIds, count, topics }): ProblemRow => {
      const [sentence, tone] = problemWords[kind];
      return { kind, label: [sentence, ...brokerIds], tone, count, topics };
    }),
  ];
}

export function problemTable(rows: readonly ProblemRow[], topicCount: number, canvas: Canvas): Iterable<string> {
  const { paint, translate, columns } = canvas;
  const topicsText = (names: readonly string[]): Phrase => {
    if (names.length === topicCount && topicCount > 2) return ['all {0}', topicCount];
    const list = names.slice(0, maxTopicColumns).join(', ');
    return list.length <= maxTopicColumns || names.length === 1 ? list : firstNames(names, 1, '{0} and {1} more');
  };
  const cells = rows.map(({ label, tone, count, topics }) => [
    paint[tone](translate(label)),
    String(count),
    translate(topicsText(topics)),
  ]);
  const head: readonly Phrase[] = [['Problem'], ['Partitions'], ['Topics']];
  return tableLines(paint, head.map(translate), () => cells, columns);
}

/** What a broker leads and should lead in the selected topics. Equal brokers can share a row. */
export interface BalanceRow extends PartitionRoles {
  readonly brokers: readonly BrokerOverview[];
}

export function balanceRows(brokers: readonly BrokerOverview[], topics: readonly TopicCounts[]): readonly BalanceRow[] {
  const roles = new RoleCounter();
  for (const topic of topics) roles.addAll(topic.roles);
  return brokers.map((broker) => ({ ...roles.forBroker(broker.id), brokers: [broker] }));
}

/** Equal rows become one. The brokers with a trouble come first, and then those that are furthest from their share. */
export function joinedRows(rows: readonly BalanceRow[]): readonly BalanceRow[] {
  const keyOf = ({ brokers: [broker], leaders, inSync, replicas, preferred }: BalanceRow): string =>
    [stateWord(broker!), leaders, inSync, replicas, preferred].join();
  return Array.from(groupBy(rows, keyOf).values(), (alike) => ({
    ...alike[0]!,
    brokers: alike.flatMap(({ brokers }) => brokers),
  })).sort(
    byRules(
      ({ brokers }) => -urgencyOf(brokers[0]!),
      ({ leaders, preferred }) => -Math.abs(leaders - preferred),
    ),
  );
}

/** A bar has # for leaders up to the broker's share, + for those beyond it, and . for the missing ones. */
export function balanceTable(rows: readonly BalanceRow[], { paint, translate, columns }: Canvas): Iterable<string> {
  const most = Math.max(maxBarColumns, ...rows.flatMap(({ leaders, preferred }) => [leaders, preferred]));
  const marks = (mark: string, count: number): string =>
    mark.repeat(Math.ceil((Math.max(0, count) * maxBarColumns) / most));
  const padded = (value: number, field: keyof PartitionRoles): string =>
    String(value).padStart(Math.max(...rows.map((row) => String(row[field]).length)));
  const cells = rows.map(({ brokers, leaders, inSync, replicas, preferred }) => {
    const broker = brokers[0]!;
    const syncTone = inSync < replicas ? paint.warning : paint.good;
    const bar =
      marks('#', Math.min(leaders, preferred)) + marks('+', leaders - preferred) + marks('.', preferred - leaders);
    return [
      translate(nameList(brokers.map(({ id }) => String(id)))),
      (urgencyOf(broker) > 0 ? paint.bad : paint.good)(translate([stateWord(broker)])),
      syncTone(translate(['{1} of {0}', replicas, padded(inSync, 'inSync')])),
      padded(leaders, 'leaders'),
      padded(preferred, 'preferred'),
      bar && (leaders === preferred ? paint.good : paint.warning)(bar),
    ];
  });
  const head: readonly Phrase[] = [['Broker'], ['State'], ['In sync'], ['Leads'], ['Preferred'], ''];
  return tableLines(paint, head.map(translate), () => cells, columns);
}
