import type { Scene, ScenePartition } from '../scene';
import { describeRecord, fateName } from './descriptions';
import { hinted } from './hints';
import { useTranslate } from './translation';

/** A slot is the space for one offset. If a partition's offsets need more slots, its logs are drawn as bars. */
const maxSlots = 14;
/** A log with few records is still divided into this many slots. */
const minSlots = 6;

interface LogProps {
  readonly partition: ScenePartition;
  readonly broker: number;
  /** Consumer groups whose positions in this log are shown. */
  readonly groups: Scene['groups'];
}

/** A replica's log. It shows the records one by one, or, if there are many, a bar with the high watermark. */
export function Log({ partition, broker, groups }: LogProps) {
  const translate = useTranslate();
  const { topic, logs, records } = partition;
  const log = logs.find((each) => each.broker === broker);
  if (!logs.some(({ endOffset }) => endOffset > 0)) return <div class="log empty">{translate(['empty'])}</div>;
  if (!log) return <div class="log" />;
  // All replicas use the same range of offsets, so equal offsets have the same position in each drawn log.
  const first = Math.min(...logs.map(({ startOffset }) => startOffset));
  const end = Math.max(...logs.map(({ endOffset }) => endOffset));
  // `records` is empty if the partition has too many records to draw.
  const drawsRecords = end - first <= maxSlots && records.length > 0;
  const slots = drawsRecords ? Math.max(minSlots, end - first) : Math.max(1, end - first);
  const leftOf = (offset: number) => `${((offset - first) / slots) * 100}%`;
  const width = (from: number, to: number) => `${(Math.max(0, to - from) / slots) * 100}%`;
  const { startOffset, endOffset, highWatermark } = log;
  const ownRecords = records.filter(({ offset, heldBy }) => heldBy.includes(broker) && offset >= startOffset);
  return (
    <div class="log">
      <span class="unseen">{translate(['log end offset {0}, high watermark {1}', endOffset, highWatermark])}</span>
      {drawsRecords ? (
        ownRecords.map((record) => (
          <i
            key={`${record.epoch}-${record.offset}`}
            class={`record ${record.fate.replaceAll(' ', '-')} ${record.acknowledged ? '' : 'unacknowledged'}`}
            style={{ left: leftOf(record.offset), width: width(0, 1) }}
            role="img"
            aria-label={`${record.value ?? record.offset}: ${translate(fateName(record))}`}
            {...hinted(translate(describeRecord(record)))}
          >
            <span>{record.value ?? ''}</span>
          </i>
        ))
      ) : (
        <>
          <i
            class="offset-range committed"
            style={{ left: leftOf(startOffset), width: width(startOffset, highWatermark) }}
          />
          <i
            class="offset-range waiting"
            style={{ left: leftOf(highWatermark), width: width(highWatermark, endOffset) }}
          />
        </>
      )}
      {endOffset > first && <i class="watermark" style={{ left: leftOf(highWatermark) }} />}
      {groups.flatMap(({ group, offsets }) =>
        offsets
          .filter((each) => each.topic === topic && each.partition === partition.partition && each.offset >= first)
          .map(({ offset, lag }) => (
            <b
              key={group}
              class="group-offset"
              role="img"
              aria-label={translate(['group {0} at offset {1}', group, offset])}
              style={{ left: leftOf(offset) }}
              {...hinted(
                translate(['Group {0} continues here, at offset {1}. It has {2} records to read.', group, offset, lag]),
              )}
            >
              ▲
            </b>
          )),
      )}
      {!drawsRecords && <small aria-hidden="true">{endOffset}</small>}
    </div>
  );
}
