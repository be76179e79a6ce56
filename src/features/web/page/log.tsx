import type { Scene, ScenePartition, SceneRecord } from '../scene';
import { isInRange, isSameRecord, logOf, type Step, type TruncationStep } from '../step';
import { recordText } from './captions';
import { copiesPhrase, describeRecord, fateName } from './descriptions';
import { hinted } from './hints';
import { useTranslate } from './translation';

/** A slot is the space for one offset. If a partition's offsets need more slots, its logs are drawn as bars. */
const maxSlots = 14;
/** A log with few records is still divided into this many slots. */
const minSlots = 4;

interface LogProps {
  /** At least one of its replicas has records. */
  readonly partition: ScenePartition;
  readonly broker: number;
  /** Consumer groups whose positions in this log are shown. */
  readonly groups: Scene['groups'];
  /** The latest truncations of the partition's replicas. */
  readonly truncations: readonly TruncationStep[];
  /** The step that happens to this replica now. */
  readonly step: Step | undefined;
}

const recordClass = ({ fate, acknowledged }: SceneRecord) =>
  `record ${fate.replaceAll(' ', '-')} ${acknowledged ? '' : 'unacknowledged'}`;

/** A replica's log. It shows the records one by one, or, if there are many, a bar with the high watermark. */
export function Log({ partition, broker, groups, truncations, step }: LogProps) {
  const translate = useTranslate();
  const { topic, logs, records, leader, lags } = partition;
  const { startOffset, endOffset, highWatermark } = logOf(partition, broker);
  // All replicas use the same range of offsets, so equal offsets have the same position in each drawn log.
  const first = Math.min(...logs.map((log) => log.startOffset));
  const end = Math.max(...logs.map((log) => log.endOffset), ...truncations.map(({ to }) => to));
  // `records` is empty if the partition has too many records to draw.
  const drawsRecords = end - first <= maxSlots && records.length > 0;
  const slots = drawsRecords ? Math.max(minSlots, end - first) : Math.max(1, end - first);
  const leftOf = (offset: number) => `${((offset - first) / slots) * 100}%`;
  const place = (from: number, to = from + 1) => ({
    left: leftOf(from),
    width: `${(Math.max(0, to - from) / slots) * 100}%`,
  });
  const ownRecords = records.filter(({ offset, heldBy }) => heldBy.includes(broker) && offset >= startOffset);
  const cut = truncations.find((each) => each.broker === broker && each.from >= first);
  const missingEnd =
    leader !== null && lags.some((lag) => lag.broker === broker) ? logOf(partition, leader).endOffset : 0;
  const removed = (cut?.removed ?? [])
    .filter(({ offset }) => offset >= Math.max(endOffset, missingEnd))
    .map((record) => records.find((each) => isSameRecord(each, record)) ?? record);
  const originOf = (record: SceneRecord) => {
    if (step?.kind === 'write' && isInRange(record, step)) return 'producer';
    return step?.kind === 'fetch' && isInRange(record, step) ? 'leader' : undefined;
  };
  const tile = (record: SceneRecord, isRemoved: boolean) => (
    <i
      key={`${record.epoch}-${record.offset}`}
      class={`${recordClass(record)} ${isRemoved ? 'removed' : ''}`}
      style={place(record.offset)}
      data-offset={record.offset}
      data-from={originOf(record)}
      role="img"
      aria-label={translate(['{0}: {1}, {2}', recordText(record), fateName(record), copiesPhrase(record)])}
      {...hinted(translate(describeRecord(record)))}
    >
      <span>
        <small class="offset">{record.offset}</small>
        <span class="value">{recordText(record)}</span>
        <small class={record.heldBy.length === 1 ? 'copies single' : 'copies'}>×{record.heldBy.length}</small>
      </span>
    </i>
  );
  return (
    <div class="log">
      <span class="unseen">{translate(['log end offset {0}, high watermark {1}', endOffset, highWatermark])}</span>
      {missingEnd > endOffset && <i class="missing" style={place(Math.max(first, endOffset), missingEnd)} />}
      {drawsRecords ? (
        [...ownRecords.map((record) => tile(record, false)), ...removed.map((record) => tile(record, true))]
      ) : (
        <>
          <i class="offset-range committed" style={place(startOffset, highWatermark)} />
          <i class="offset-range waiting" style={place(highWatermark, endOffset)} />
        </>
      )}
      <i class="watermark" style={{ left: leftOf(Math.max(first, highWatermark)) }} />
      {cut && <i class="cut" style={{ left: leftOf(cut.from) }} />}
      {groups.flatMap(({ group, offsets }) =>
        offsets
          .filter((each) => each.topic === topic && each.partition === partition.partition && each.offset >= first)
          .map(({ offset, lag }) => (
            <b
              key={group}
              class="group-offset"
              role="img"
              aria-label={translate(['group {0} at offset {1}', group, offset])}
              style={{ left: leftOf(Math.min(offset, end)) }}
              {...hinted(
                translate([
                  'Group {0} has committed offset {1}, and continues there. Its lag is {2}.',
                  group,
                  offset,
                  lag,
                ]),
              )}
            >
              ▲
            </b>
          )),
      )}
    </div>
  );
}
