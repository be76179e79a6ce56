import type { Scene, ScenePartition } from '../cli/picture/scene';
import { tell } from './start';
import { recordWords } from './words';

/** Up to this many offsets of a log are drawn one by one. */
const maxPlaces = 14;
/** A log with few records is drawn with the width of this many offsets. */
const minPlaces = 6;

interface LogProps {
  readonly partition: ScenePartition;
  readonly broker: number;
  /** Consumer groups whose positions in this log are shown. */
  readonly groups: Scene['groups'];
}

/** A replica's log. It shows the records one by one, or, if there are many, a bar with the high watermark. */
export function Log({ partition, broker, groups }: LogProps) {
  const { topic, logs, records } = partition;
  const log = logs.find((each) => each.broker === broker);
  if (!logs.some(({ endOffset }) => endOffset > 0)) return <div class="log empty" />;
  if (!log) return <div class="log" />;
  const first = Math.min(...logs.map(({ startOffset }) => startOffset));
  const end = Math.max(...logs.map(({ endOffset }) => endOffset));
  const isDrawnWhole = end - first <= maxPlaces && records.length > 0;
  const places = isDrawnWhole ? Math.max(minPlaces, end - first) : Math.max(1, end - first);
  const at = (offset: number) => `${((offset - first) / places) * 100}%`;
  const width = (from: number, to: number) => `${(Math.max(0, to - from) / places) * 100}%`;
  const letters = `${Math.max(0.5, Math.min(0.8, 4.8 / places))}em`;
  const { startOffset, endOffset, highWatermark } = log;
  const shown = records.filter(({ offset, heldBy }) => heldBy.includes(broker) && offset >= startOffset);
  return (
    <div class="log">
      {isDrawnWhole ? (
        shown.map((record) => (
          <i
            key={`${record.epoch}-${record.offset}`}
            class={`record ${record.fate.replaceAll(' ', '-')} ${record.acknowledged ? '' : 'untold'}`}
            style={{ left: at(record.offset), width: width(0, 1) }}
            data-says={recordWords(record)}
          >
            <span style={{ fontSize: letters }}>{record.value ?? ''}</span>
          </i>
        ))
      ) : (
        <>
          <i class="stretch committed" style={{ left: at(startOffset), width: width(startOffset, highWatermark) }} />
          <i class="stretch waiting" style={{ left: at(highWatermark), width: width(highWatermark, endOffset) }} />
        </>
      )}
      {endOffset > first && <i class="watermark" style={{ left: at(highWatermark) }} />}
      {groups.flatMap(({ group, offsets }) =>
        offsets
          .filter((each) => each.topic === topic && each.partition === partition.partition && each.offset >= first)
          .map(({ offset, lag }) => (
            <b
              key={group}
              class="place"
              style={{ left: at(offset) }}
              data-says={tell([
                'Group {0} continues here, at offset {1}. It has {2} records to read.',
                group,
                offset,
                lag,
              ])}
            >
              ▲
            </b>
          )),
      )}
      {!isDrawnWhole && <small>{endOffset}</small>}
    </div>
  );
}
