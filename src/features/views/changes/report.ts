import { parsePartitionName, partitionText } from '../../../base/protocol/topicPartition';
import { fitLine } from '../../../base/text/fitLine';
import { english, offeredChange } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import { findPartition } from '../../../sim/model/findPartition';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { partitionAtRisk } from '../../common/command/cluster/lossRisk';
import { lossWarning } from '../../common/command/hints/lossWarning';
import type { Canvas } from '../../common/command/printing/canvas';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import type { Finding } from './finding';
import { clockFindings, eventFindings } from './happenings';
import { isRepair, leftoverFindings, preferredLeaderFindings } from './leftovers';
import { lossesBeyond, lossFindings } from './losses';
import { controllerFindings, nodeFindings } from './nodes';
import { countOf, hasChanged, type PartitionGroup, partitionChanges } from './partitionChanges';
import { type PartitionFinding, partitionFindings } from './partitions';
import { pendingFindings } from './pending';
import type { ClusterState } from './states';

const maxRows = 10;
const maxColumns = 80;
const maxDrawnPartitions = 2;

/** Findings that stay or go together. */
type Block = readonly PartitionFinding[];

/**
 * The lines that say how two states of a cluster differ. `view` shows the later one. The report knows no command, so a
 * new command gets it too.
 */
export function reportLines(
  view: StoredCluster,
  before: ClusterState,
  after: ClusterState,
  canvas: Canvas,
): readonly string[] {
  const hasSamePartitions = before.topics === after.topics;
  const hasSameHistory = before.lastRecord === after.lastRecord;
  const showsLeftovers = hasSameHistory || isRepair(before, after);
  // Reading 100,000 partitions takes longer than a command that changes none.
  const changes = partitionChanges(view, before.topics, hasSamePartitions && !showsLeftovers ? [] : after.topics);

  const single = (findings: readonly PartitionFinding[]): readonly Block[] => findings.map((each) => [each]);
  const losses = single(lossFindings(view, before, after));
  const nodes = single(nodeFindings(view, before, after));
  const events = single(eventFindings(view, before, canvas.translate));
  const controller = single(controllerFindings(view, before, after));
  const partitions = single(partitionFindings(view, changes));
  const isAlone = [losses, nodes, events, controller, partitions].every((blocks) => blocks.length === 0);
  const clock = single(clockFindings(before, after, isAlone));
  const pending = [withWarning(view, pendingFindings(view, after.clockMode))];
  const leftovers = (showsLeftovers ? leftoverFindings(view, before, changes.ofUsers) : []).map((each) =>
    withWarning(view, [each]),
  );
  const preferred = single(preferredLeaderFindings(changes.ofUsers));

  const [firstEvents, furtherEvents] = [events.slice(0, 1), events.slice(1)];
  const outages = partitions.filter(([finding]) => finding?.tone === 'bad');
  const kept = blocksThatFit(
    [losses, outages, nodes, firstEvents, pending, controller, partitions, leftovers, furtherEvents, clock, preferred],
    canvas,
  );
  const textOf = (...sections: readonly (readonly Block[])[]) => sections.flat().filter((block) => kept.has(block));
  const changeFindings = textOf(losses, clock, nodes, events, controller, partitions).flat();
  const laterLines = textOf(pending, leftovers, preferred)
    .flat()
    .flatMap((finding) => linesOf(finding, canvas));
  if ([nodes, events, partitions].flat().some((block) => !kept.has(block)))
    laterLines.push(...linesOf({ text: ['More has changed: {0}', 'kafka-lab events'], tone: 'faint' }, canvas));

  const drawn = drawnPartitions(view, before, after, changes.ofUsers);
  const newLosses = lossesBeyond(view, after, before);
  const drawingOf = (partition: Partition): readonly string[] => {
    // Only the first report after a loss has a row for it.
    const lostRecords = newLosses.has(partitionText(partition)) ? 'listed' : 'struck';
    return partitionDrawing(view, partition, { lostRecords }, { ...canvas, columns: columnsOf(canvas) });
  };
  const withDrawings = [...withDrawingsBelow(changeFindings, drawn, drawingOf, canvas), ...laterLines];
  if (withDrawings.length <= maxRows) return withDrawings;
  return [...changeFindings.flatMap((finding) => linesOf(finding, canvas)), ...laterLines];
}

/** Adds the warning that an offered command needs. */
function withWarning(view: StoredCluster, findings: readonly Finding[]): Block {
  const change = offeredChange(findings.map(({ text }) => text));
  const partition = change && !view.hasNoLogs() ? partitionAtRisk(view, change) : undefined;
  return partition ? [...findings, { text: lossWarning(partition), tone: 'warning' }] : findings;
}

/** @param sections the most important one first */
function blocksThatFit(sections: readonly (readonly Block[])[], canvas: Canvas): ReadonlySet<Block> {
  const blocks = [...new Set(sections.flat())];
  const rowsOf = (block: Block) => block.flatMap((each) => linesOf(each, { ...canvas, columns: maxColumns })).length;
  if (blocks.reduce((sum, block) => sum + rowsOf(block), 0) <= maxRows) return new Set(blocks);
  const kept = new Set<Block>();
  // One row says that there is more.
  let freeRows = maxRows - 1;
  for (const block of blocks) {
    if (rowsOf(block) > freeRows) continue;
    freeRows -= rowsOf(block);
    kept.add(block);
  }
  return kept;
}

/** The partitions whose leader, ISR or records have changed. Empty if they are many. */
function drawnPartitions(
  view: StoredCluster,
  before: ClusterState,
  after: ClusterState,
  groups: readonly PartitionGroup[],
): readonly Partition[] {
  const changed = groups.filter(hasChanged);
  if (countOf(changed) > maxDrawnPartitions) return [];
  const names = new Set(changed.flatMap(({ topic, numbers }) => numbers.map((number) => `${topic}-${number}`)));
  for (const name of new Set([...before.logs.keys(), ...after.logs.keys()]))
    if (before.logs.get(name) !== after.logs.get(name)) names.add(name);
  const ofUsers = [...names].map((name) => parsePartitionName(name)!).filter(({ topic }) => !isInternalTopic(topic));
  return ofUsers.length > maxDrawnPartitions ? [] : ofUsers.flatMap((name) => findPartition(view, name) ?? []);
}

/** Each drawing follows the sentence about its partition. Without one, it follows the partition's name. */
function* withDrawingsBelow(
  findings: readonly PartitionFinding[],
  drawn: readonly Partition[],
  drawingOf: (partition: Partition) => readonly string[],
  canvas: Canvas,
): Iterable<string> {
  const left = new Map(drawn.map((partition) => [partitionText(partition), partition]));
  for (const finding of findings) {
    yield* linesOf(finding, canvas);
    if (finding.partition && left.delete(partitionText(finding.partition))) yield* drawingOf(finding.partition);
  }
  for (const [name, partition] of left) yield* [`${name}:`, ...drawingOf(partition)];
}

function columnsOf({ columns }: Canvas): number {
  return Math.min(columns || maxColumns, maxColumns);
}

function linesOf({ text, tone, beginsWithName }: Finding, canvas: Canvas): readonly string[] {
  const line = canvas.translate(text);
  // A Korean sentence has no capital, and a Latin letter at its start belongs to a name.
  const keepsCase = beginsWithName || line !== english(text);
  const rows = fitLine(keepsCase ? line : line.charAt(0).toUpperCase() + line.slice(1), columnsOf(canvas));
  return tone ? rows.map(canvas.paint[tone]) : rows;
}
