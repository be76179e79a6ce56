import { modeNames } from '../../../base/profiles/profiles';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { shortTimeText } from '../../../base/text/timeText';
import { suggested } from '../../common/command/hints/suggestedCommand';
import type { Canvas } from '../../common/command/printing/canvas';
import { brokersInShort, groupLines, inBlocks, offsetProblemLines, type StatusFacts } from './draw';
import { balanceRows, balanceTable, joinedRows, type ProblemRow, problemRows, problemTable } from './largeCluster';
import type { Omission, Omissions } from './omissions';
import type { ClusterOverview } from './overview';
import { clientsWork, summaryLines } from './summary';

/** How much of the screen of a large cluster is drawn. */
interface Detail {
  readonly omitted: Omissions;
  readonly joinsBrokers: boolean;
  readonly hasFooter: boolean;
  readonly brokerCount: number;
  readonly problemCount: number;
}

/** Only a very low window has fewer rows of a table. */
const minRows = 3;

/** `status` of a cluster whose partitions do not fit: the answer, the brokers, and the problems by their kind. */
export function largeStatusLines(
  overview: ClusterOverview,
  facts: StatusFacts,
  canvas: Canvas,
  fits: (lines: readonly string[]) => boolean,
): readonly string[] {
  const { paint, translate } = canvas;
  const [brokers, problems] = [balanceRows(overview.brokers, facts.topics), problemRows(facts.topics)];
  const draw = ({ omitted, joinsBrokers, hasFooter, brokerCount, problemCount }: Detail): readonly string[] => {
    const rows = joinsBrokers ? joinedRows(brokers) : brokers;
    const unlisted = rows.slice(brokerCount).flatMap((row) => row.brokers);
    const hiddenProblems = problems.length - problemCount;
    return inBlocks([
      [headline(overview, facts, problems, canvas)],
      [
        ...(brokerCount > 0 ? balanceTable(rows.slice(0, brokerCount), canvas) : []),
        ...(unlisted.length > 0 ? [brokersInShort(unlisted, brokerCount > 0, canvas)] : []),
      ],
      [
        ...(problems.length > 0 ? problemTable(problems.slice(0, problemCount), facts.topics.length, canvas) : []),
        ...(hiddenProblems > 0 ? [paint.faint(translate(['... {0} more', hiddenProblems]))] : []),
      ],
      groupLines(overview.groups, omitted, canvas),
      offsetProblemLines(facts.offsetProblems, canvas),
      [...(omitted.has('risks') ? [] : facts.notEnforced), ...summaryLines(overview, facts, omitted, canvas)],
      hasFooter ? footer(overview, problems[0]?.topics[0] ?? facts.topics[0]!.name, canvas) : [],
    ]);
  };
  const always: readonly Omission[] = ['identity', 'clock', 'healthyController', 'counts', 'manyGroups'];
  let detail: Detail = {
    omitted: new Set(always),
    joinsBrokers: false,
    hasFooter: true,
    brokerCount: brokers.length,
    problemCount: problems.length,
  };
  const giveUp = (cut: Partial<Detail>): void => {
    if (!fits(draw(detail))) detail = { ...detail, ...cut };
  };
  const shorten = (table: 'brokerCount' | 'problemCount', leastCount: number): void => {
    detail = { ...detail, [table]: Math.min(detail[table], maxRows) };
    while (detail[table] > leastCount && !fits(draw(detail))) detail = { ...detail, [table]: detail[table] - 1 };
  };
  for (const part of ['mostGroups', 'risks', 'groups'] as const)
    giveUp({ omitted: new Set([...detail.omitted, part]) });
  shorten('problemCount', Math.max(minRows, problems.filter(({ kind }) => kind !== 'displaced').length));
  giveUp({ joinsBrokers: true });
  shorten('problemCount', minRows);
  shorten('brokerCount', minRows);
  giveUp({ hasFooter: false });
  giveUp({ brokerCount: 0 });
  shorten('problemCount', 1);
  return draw(detail);
}

/** No screen has room for more rows of one table. */
const maxRows = 100;

function headline(
  overview: ClusterOverview,
  facts: StatusFacts,
  problems: readonly ProblemRow[],
  { paint, translate }: Canvas,
): string {
  const { partitionCount: total, topicCount, lostRecords } = overview;
  const { offline, underMinIsr, underReplicated, notPreferred } = overview.problems;
  const silent = problems.reduce((sum, { kind, count }) => sum + (kind === 'silent' ? count : 0), 0);
  const answers = [
    [offline, 'Offline: {0} of {1} partitions.', paint.bad],
    [silent, 'The leader does not answer in {0} of {1} partitions.', paint.bad],
    [underMinIsr, 'Under min ISR: {0} of {1} partitions.', paint.bad],
    [underReplicated, 'Under-replicated: {0} of {1} partitions.', paint.warning],
    [notPreferred, 'Not led by the preferred leader: {0} of {1} partitions.', paint.warning],
  ] as const;
  const [count, sentence, colour] = answers.find(([count]) => count > 0) ?? [];
  const hasNoFailure = clientsWork(overview, facts);
  const totals: Phrase = ['{0}, {1}', countPhrase(topicCount, 'topic'), countPhrase(total, 'partition')];
  const works = hasNoFailure && offline + silent + underMinIsr === 0;
  const state = sentence
    ? colour(translate(works ? ['{0} Writes and reads work.', [sentence, count, total]] : [sentence, count, total]))
    : translate(totals);
  if (lostRecords === 0) return !sentence && works ? paint.good(translate(['{0}: no problems', totals])) : state;
  const loss: Phrase = ['{0} lost after an acknowledgement (kafka-lab ledger)', countPhrase(lostRecords, 'record')];
  return `${state}${sentence ? '' : ':'} ${paint.bad(translate(loss))}`;
}

function footer(
  { kafkaVersion, mode, controller, nowMs }: ClusterOverview,
  topic: string,
  canvas: Canvas,
): readonly string[] {
  const { paint, translate } = canvas;
  const release = `Kafka ${kafkaVersion} (${modeNames[mode]})`;
  const parts = [release, ...(controller.available ? [translate(['controller {0}', controller.id!])] : [])];
  return [
    [...parts, shortTimeText(nowMs, nowMs)].join(', '),
    translate(['Why: kafka-lab explain    One topic: {0}', suggested`kafka-lab status ${topic}`]),
  ].map((line) => paint.faint(line));
}
