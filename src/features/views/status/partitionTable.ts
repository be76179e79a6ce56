import { partitionText } from '../../../base/protocol/topicPartition';
import { displayWidth } from '../../../base/text/columns';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { isIsrTooSmall } from '../../../sim/model/partitionHealth';
import type { Canvas } from '../../common/command/printing/canvas';
import type { PartitionEffect } from '../../common/findings/partitionEffect';
import { fails } from '../../common/findings/partitionEffect';
import type { PartitionOverview } from '../../common/findings/partitions';
import { effectsByName } from '../description/description';
import type { Description } from '../description/headline';
import { effectLabel } from '../description/wording';

/** A table that is too wide first gets a short title, and then names only the worst problem of each partition. */
export function compactPartitionTable(
  partitions: readonly PartitionOverview[],
  description: Description,
  canvas: Canvas,
): Iterable<string> {
  const { columns } = canvas;
  if (columns === undefined) return partitionTable(partitions, description, canvas);
  const fits = (hasShortTitle: boolean) => {
    for (const line of partitionTable(partitions, description, { ...canvas, columns: undefined }, hasShortTitle))
      if (displayWidth(line) > columns) return false;
    return true;
  };
  if (fits(false)) return partitionTable(partitions, description, canvas);
  return partitionTable(partitions, description, { ...canvas, isNarrow: !fits(true) }, /* hasShortTitle */ true);
}

/**
 * Partitions as a table, with the problems of each.
 * @param hasShortTitle "HW" stands for the high watermark
 */
export function partitionTable(
  partitions: readonly PartitionOverview[],
  description: Description,
  canvas: Canvas,
  hasShortTitle = canvas.isNarrow,
): Iterable<string> {
  const { paint, translate, columns, isNarrow } = canvas;
  const hasElr = partitions.some(({ elr }) => elr.length > 0);
  const hasRecords = partitions.some(({ logs }) => logs.length > 0);
  const effects = effectsByName(description.partitions.filter(({ effect }) => fails(effect)));
  const head: readonly Phrase[] = [
    ['Partition'],
    ['Leader'],
    ['Replicas'],
    ['ISR'],
    ...(hasElr ? [['ELR'] as const] : []),
    ...(hasRecords
      ? [[isNarrow ? 'End' : 'Log end'] as const, [hasShortTitle ? 'HW' : 'High watermark'] as const]
      : []),
    ['Problem'],
  ];
  const rows = function* () {
    for (const each of partitions) {
      const log = each.logs.find(({ broker }) => broker === each.leader);
      const offset = (value: number | undefined) => (each.leader === null ? '-' : String(value ?? 0));
      yield [
        `${each.topic}-${each.partition}`,
        each.leader === null ? paint.bad(translate(['none'])) : paint.heading(String(each.leader)),
        each.replicas.join(),
        each.isr.join() || '-',
        ...(hasElr ? [each.elr.join() || '-'] : []),
        ...(hasRecords ? [offset(log?.endOffset), offset(log?.highWatermark)] : []),
        problemsText(each, effects.get(partitionText(each)), canvas),
      ];
    }
  };
  return tableLines(paint, head.map(translate), rows, columns);
}

/**
 * Problems of a partition, the worst first. A narrow table shows only the worst one.
 * @param failure its effect, if requests fail
 */
function problemsText(partition: PartitionOverview, failure: PartitionEffect | undefined, canvas: Canvas): string {
  const { paint, translate, isNarrow } = canvas;
  const { offline, underReplicated, notPreferred, lostRecords, isr, minIsr, replicas, leader } = partition;
  const isSilent = !offline && leader !== null && failure === 'silent-leader';
  // Since Kafka 3.7, a partition with fewer replicas than its minimum takes writes, although Kafka's tools list it.
  const isCapped = failure === undefined && !offline && isIsrTooSmall(isr, minIsr);
  const texts: readonly Phrase[] = [
    ...(offline ? [leader === null ? (['offline'] as const) : (['offline: {0} is gone', leader] as const)] : []),
    ...(isSilent ? [['leader {0} does not answer', leader] as const] : []),
    ...(failure === 'too-large' || failure === 'waiting' ? [effectLabel(failure)] : []),
    ...(!isCapped && isIsrTooSmall(isr, minIsr) ? [['under min ISR: {0} < {1}', isr.length, minIsr] as const] : []),
    ...(lostRecords > 0 ? [['{0} lost after an acknowledgement', countPhrase(lostRecords, 'record')] as const] : []),
    ...(underReplicated ? [['{0} of {1} in sync', isr.length, replicas.length] as const] : []),
    ...(notPreferred && leader !== null ? [['led by {0}, not {1}', leader, replicas[0]!] as const] : []),
    ...(isCapped && isIsrTooSmall(replicas, minIsr)
      ? [['min ISR {0} is capped at {1}', minIsr, replicas.length] as const]
      : []),
  ];
  if (texts.length === 0) return '-';
  const isBad = offline || failure !== undefined || lostRecords > 0;
  const mildColour = underReplicated ? paint.warning : paint.faint;
  const colour = isBad ? paint.bad : mildColour;
  return colour((isNarrow ? texts.slice(0, 1) : texts).map(translate).join('; '));
}
