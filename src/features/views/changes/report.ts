import type { Phrase } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { linesWithDetails } from './details';
import { downtimesSince } from './downtimes';
import { drawings } from './drawings';
import type { Finding } from './finding';
import { clockFindings, eventFindings } from './happenings';
import { leaderSummary, preferredLeaderFindings } from './leaders';
import { isRepair, leftoverFindings } from './leftovers';
import { meanwhileFindings } from './meanwhile';
import { controllerFindings, nodeFindings } from './nodes';
import { isCounted, partitionChanges } from './partitionChanges';
import { partitionFindings } from './partitions';
import { pendingFindings } from './pending';
import { ReportReasons } from './reasons';
import { findingLines, type ReportCanvas, reportSize } from './reportCanvas';
import { settingFindings } from './settings';
import { type ClusterState, hasContinued } from './states';

/** Two states of a cluster, and the findings about the records that were lost between them. */
interface Difference {
  readonly before: ClusterState;
  readonly after: ClusterState;
  readonly losses: readonly Finding[];
  /** The warning that these findings need, because of the command that they offer. */
  readonly warningFor: (texts: readonly Phrase[]) => Phrase | undefined;
}

/** Findings that stay or go together. */
type Block = readonly Finding[];

const single = (findings: readonly Finding[]): readonly Block[] => findings.map((each) => [each]);
const isBad = ([finding]: Block): boolean => finding?.tone === 'bad';

const moreFinding: Finding = { text: ['More has changed: {0}', 'kafka-lab events'], tone: 'faint' };
const listingFinding: Finding = { text: ['List the partitions: {0}', 'kafka-lab status --all'], tone: 'faint' };

/**
 * The lines that say how two states of a cluster differ. `view` shows the later one. The report knows no command, so a
 * new command gets it too.
 */
export function reportLines(view: StoredCluster, difference: Difference, canvas: ReportCanvas): readonly string[] {
  const { before, after, warningFor } = difference;
  const hasSamePartitions = before.topics === after.topics;
  const showsLeftovers = before.lastRecord === after.lastRecord || isRepair(before, after);
  // Reading 100,000 partitions takes longer than a command that changes none.
  const changes = partitionChanges(before.topics, hasSamePartitions && !showsLeftovers ? [] : after.topics);

  const losses = single(difference.losses);
  const isContinued = hasContinued(view, before);
  const downtimes = isContinued ? downtimesSince(view, before) : [];
  // After `undo`, no rule has decided the differences.
  const why = isContinued ? new ReportReasons(view, before, changes.ofUsers) : undefined;
  const changedNodes = nodeFindings(view, before, after, downtimes);
  const nodes = single(why?.forNodes(changedNodes) ?? changedNodes);
  const withReasons = (findings: readonly Finding[]) => why?.forPartitions(findings, nodes.flat()) ?? findings;
  const events = single(eventFindings(view, before, canvas));
  const newController = controllerFindings(view, before, after);
  const controller = single(why?.forController(newController) ?? newController);
  const settings = single(settingFindings(view, before));
  const mayHavePassed =
    isContinued && (!hasSamePartitions || downtimes.some(({ untilMs }) => Number.isFinite(untilMs)));
  const meanwhile = single(mayHavePassed ? meanwhileFindings(view, before, downtimes) : []);
  let partitions = single(withReasons(partitionFindings(view, changes)));
  const isAlone = [losses, nodes, events, controller, settings, meanwhile, partitions].flat().length === 0;
  if (isAlone && canvas.followsTool) return [];
  const clock = single(canvas.followsTool ? [] : clockFindings(before, after, isAlone));
  const watermarks = single(why?.watermarkFindings(after) ?? []);
  const withWarning = (findings: readonly Finding[]): Block => {
    const text = warningFor(findings.map((each) => each.text));
    return text ? [...findings, { text, tone: 'warning' }] : findings;
  };
  const pending = [withWarning(pendingFindings(view, after.clockMode))];
  const leftovers = single(showsLeftovers ? leftoverFindings(view, before, changes.ofUsers) : []).map(withWarning);
  const preferred = single(preferredLeaderFindings(view, changes.ofUsers));

  const byImportance = (): readonly Block[] => [
    ...new Set([
      ...[...losses, ...[...partitions, ...settings, ...meanwhile].filter(isBad), ...nodes, ...events.slice(0, 1)],
      ...[...pending, ...controller, ...partitions, ...settings, ...meanwhile, ...leftovers, ...events, ...clock],
      ...[...preferred, ...watermarks],
    ]),
  ];
  if (rowCount(byImportance().flat(), canvas) > canvas.rows)
    partitions = single(withReasons(partitionFindings(view, changes, leaderSummary)));
  const kept = blocksThatFit(byImportance(), canvas);
  const keptOf = (...sections: readonly (readonly Block[])[]): readonly Finding[] =>
    sections.flat().flatMap((block) => (kept.has(block) ? block : []));
  const hasMore = [nodes, events, meanwhile, partitions].flat().some((block) => !kept.has(block));
  const drawn = drawings(view, difference, changes.ofUsers, canvas);
  const hasNumbers = isCounted(changes.ofUsers);
  return linesWithDetails(
    {
      changes: keptOf(losses, clock, nodes, events, controller, meanwhile, settings, partitions, watermarks),
      example: why && hasNumbers ? withReasons(why.example(drawn[0]?.name))[0] : undefined,
      later: [...keptOf(pending, leftovers, preferred), ...(hasMore ? [moreFinding] : [])],
      reminders: keptOf(leftovers).filter(({ tone }) => tone === 'faint'),
      pointer: hasNumbers && partitions.some(isBad) && !hasMore ? listingFinding : undefined,
      drawings: drawn,
    },
    canvas,
  );
}

/** A narrow window gets more rows, and not fewer facts. */
function rowCount(findings: readonly Finding[], canvas: ReportCanvas): number {
  return findings.flatMap((each) => findingLines(each, { ...canvas, columns: reportSize.columns })).length;
}

/** @param blocks the most important one first. It stays even in a window without room */
function blocksThatFit(blocks: readonly Block[], canvas: ReportCanvas): ReadonlySet<Block> {
  if (rowCount(blocks.flat(), canvas) <= canvas.rows) return new Set(blocks);
  const kept = new Set<Block>();
  // One row says that there is more.
  let freeRows = canvas.rows - 1;
  for (const block of blocks) {
    const rows = rowCount(block, canvas);
    if (rows > freeRows && kept.size > 0) continue;
    freeRows -= rows;
    kept.add(block);
  }
  return kept;
}
