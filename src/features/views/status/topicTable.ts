import type { Sentence } from '../../../base/text/korean/sentences';
import { tableLines } from '../../../base/text/table';
import type { Canvas } from '../../common/command/printing/canvas';
import type { PartitionCounts, TopicCounts } from './partitions';

interface ProblemColumn {
  readonly title: Sentence;
  readonly tone: 'bad' | 'warning';
  readonly countOf: (topic: PartitionCounts) => number;
}

/** The worst first. */
const problemColumns: readonly ProblemColumn[] = [
  { title: 'Offline', tone: 'bad', countOf: ({ problems }) => problems.offline },
  { title: 'Under min ISR', tone: 'bad', countOf: ({ problems }) => problems.underMinIsr },
  { title: 'Lost records', tone: 'bad', countOf: ({ lostRecords }) => lostRecords },
  { title: 'Under-replicated', tone: 'warning', countOf: ({ problems }) => problems.underReplicated },
];
/** It appears only if there is no worse problem. */
const mildColumn: ProblemColumn = {
  title: 'Not led by the preferred leader',
  tone: 'warning',
  countOf: ({ problems }) => problems.notPreferred,
};

/** The topics for a table in place of their partitions, the worst first. Empty if it would be almost as long. */
export function summarizedTopics(topics: readonly TopicCounts[]): readonly TopicCounts[] {
  const partitionCount = topics.reduce((sum, each) => sum + each.partitionCount, 0);
  if (partitionCount < 2 * topics.length) return [];
  return topics.toSorted((one, other) => {
    const differences = [...problemColumns, mildColumn].map(({ countOf }) => countOf(other) - countOf(one));
    return differences.find((each) => each !== 0) ?? 0;
  });
}

/** A row for each topic. It has a column for each problem that one of them has. */
export function topicTable(topics: readonly TopicCounts[], { paint, translate, columns }: Canvas): Iterable<string> {
  const isUsed = ({ countOf }: ProblemColumn): boolean => topics.some((each) => countOf(each) > 0);
  const problems = (problemColumns.some(isUsed) ? problemColumns : [mildColumn]).filter(isUsed);
  const head = (['Topic', 'Partitions', ...problems.map(({ title }) => title)] as const).map((each) =>
    translate([each]),
  );
  const rows = topics.map((topic) => [
    topic.name,
    String(topic.partitionCount),
    ...problems.map(({ tone, countOf }) => (countOf(topic) > 0 ? paint[tone](String(countOf(topic))) : '-')),
  ]);
  return tableLines(paint, head, () => rows, columns);
}
