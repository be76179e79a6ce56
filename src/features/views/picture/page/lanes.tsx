import type { ComponentChildren } from 'preact';
import type { ScenePartition } from '../scene';
import { isStepwise, logOf } from '../step';
import { Broker } from './broker';
import { hinted } from './hints';
import { LaneNotes } from './laneNotes';
import { Log, type PartitionProps } from './log';
import { bandClass, brokersOf, replicaOf, staleLeadersOf } from './replica';
import { numberedOffsets, percentAt, span } from './ruler';
import type { Setting } from './setting';
import { useTranslate } from './translation';

/** The stale leaders whose lanes stand apart, each with its own high watermark. */
export function lanesApart({ shown, hidesStaleLeaders }: Setting, partition: ScenePartition): readonly number[] {
  const { leader, isr } = partition;
  // A second line could answer a lab's question, so it waits until one line would be wrong.
  const differs = (id: number) =>
    leader !== null && logOf(partition, id).highWatermark !== logOf(partition, leader).highWatermark;
  return staleLeadersOf(shown.scene, partition).filter(
    (id) => !isr.includes(id) && (!hidesStaleLeaders || differs(id)),
  );
}

/** The replicas from top to bottom: the leader, the rest of the ISR, the others, and then the lanes apart. */
function laneOrder({ replicas, leader, isr }: ScenePartition, apart: readonly number[]): readonly number[] {
  const sorted = [...new Set([leader, ...replicas.filter((id) => isr.includes(id)), ...replicas])];
  return [
    ...sorted.filter((id): id is number => id !== null && replicas.includes(id) && !apart.includes(id)),
    ...apart,
  ];
}

/** The replicas of a partition as lanes under one ruler. `children` is the partition's name. */
export function Lanes(props: PartitionProps & { readonly children: ComponentChildren }) {
  const translate = useTranslate();
  const { partition, ruler, shown } = props;
  const { replicas, isr, leader } = partition;
  const apart = lanesApart(props, partition);
  const order = laneOrder(partition, apart);
  const placeOf = (id: number) => ({ '--place': order.indexOf(id), '--labels-above': apart.indexOf(id) + 1 });
  const leaderLog = leader === null ? undefined : logOf(partition, leader);
  return (
    <>
      <div class="top">
        {props.children}
        <div class={ruler.drawsRecords ? 'ruler' : 'ruler coarse'} aria-hidden="true">
          <small>{translate(['offset'])}</small>
          {numberedOffsets(ruler).map((offset) => (
            <i key={offset} style={span(ruler, offset)}>
              {offset}
            </i>
          ))}
        </div>
      </div>
      <div class="lanes" style={{ '--lanes': replicas.length, '--in-sync': isr.length, '--apart': apart.length }}>
        {isr.length > 0 && (
          <div class={bandClass(partition)} aria-hidden="true">
            <b>
              ISR <span>{translate(['in sync'])}</span>
            </b>
          </div>
        )}
        {/* The elements keep their order, so that a lane slides to its new place. */}
        <ul>
          {brokersOf(shown, replicas).map((broker) => {
            const { label, hint, state, isStale } = replicaOf(props, broker);
            const { highWatermark } = logOf(partition, broker.id);
            const knowsLess = isStepwise(shown.scene) && highWatermark < (leaderLog?.highWatermark ?? 0);
            return (
              <li key={broker.id} class="lane" style={placeOf(broker.id)} {...state} {...hinted(translate(hint))}>
                <Broker {...props} broker={broker} role={label} isStale={isStale} isLeader={broker.id === leader} />
                <span class="unseen">{translate(label)}</span>
                <Log {...props} broker={broker.id}>
                  <LaneNotes {...props} broker={broker.id} />
                  {knowsLess && <i class="line" style={span(ruler, highWatermark, highWatermark)} />}
                </Log>
              </li>
            );
          })}
        </ul>
        {leaderLog && leaderLog.endOffset > 0 && <Watermark {...props} offset={leaderLog.highWatermark} />}
        {apart.map((id) => (
          <Watermark key={id} {...props} offset={logOf(partition, id).highWatermark} place={placeOf(id)} />
        ))}
      </div>
    </>
  );
}

interface WatermarkProps extends PartitionProps {
  readonly offset: number;
  /** The place of a stale leader's lane. Without it, the line crosses all other lanes. */
  readonly place?: Readonly<Record<string, number>>;
}

function Watermark({ ruler, offset, place, isQuestionOpen }: WatermarkProps) {
  const translate = useTranslate();
  const percent = percentAt(ruler, offset);
  return (
    <div class={place ? 'watermark apart' : 'watermark'} style={place}>
      <i style={{ left: `${percent}%` }}>
        <b
          style={{ translate: `-${percent}%` }}
          data-hint={translate(['The high watermark: consumers can read up to here.'])}
        >
          {translate(['high watermark {0}', offset])}
          {!isQuestionOpen && <span>: {translate(['consumers read up to here'])}</span>}
        </b>
      </i>
    </div>
  );
}
