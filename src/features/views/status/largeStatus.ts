import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { suggested } from '../../common/command/hints/suggestedCommand';
import type { Canvas } from '../../common/command/printing/canvas';
import { brokersInShort, groupLines, inBlocks, offsetProblemLines, type StatusFacts } from './draw';
import { balanceRows, balanceTable, joinedRows, problemRows, problemTable } from './largeCluster';
import type { Omission, Omissions } from './omissions';
import { inFooter } from './omissions';
import type { ClusterOverview } from './overview';
import { answerBlocks, footerLines, summaryLines } from './summary';

/** How much of the screen of a large cluster is drawn. */
interface Detail {
  readonly omitted: Omissions;
  readonly joinsBrokers: boolean;
  /** Without it, only the way to more stays. */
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
  const [brokers, problems] = [
    balanceRows(overview.brokers, facts.topics),
    problemRows(facts.description, facts.topics),
  ];
  const topic = problems[0]?.topics[0] ?? facts.topics[0]!.name;
  const more: Phrase = [
    'Why: {0}    One topic: {1}',
    fixedCommand`kafka-lab explain`,
    suggested`kafka-lab status ${topic}`,
  ];
  const draw = ({ omitted, joinsBrokers, hasFooter, brokerCount, problemCount }: Detail): readonly string[] => {
    const rows = joinsBrokers ? joinedRows(brokers) : brokers;
    const unlisted = rows.slice(brokerCount).flatMap((row) => row.brokers);
    const hiddenProblems = problems.length - problemCount;
    return inBlocks(omitted, [
      ...answerBlocks(facts.description, overview, canvas),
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
      footerLines(overview, more, canvas).slice(hasFooter ? 0 : -1),
    ]);
  };
  const always: readonly Omission[] = [...inFooter, 'healthyController', 'manyGroups'];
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
  giveUp({ omitted: new Set([...detail.omitted, 'blankLines']) });
  shorten('problemCount', 1);
  return draw(detail);
}

/** No screen has room for more rows of one table. */
const maxRows = 100;
