import type { ComponentChildren } from 'preact';
import type { ScenePartition } from '../scene';
import { logOf } from '../step';
import { Log, type PartitionProps } from './log';
import { bandClass, brokersOf, replicaOf } from './replica';
import { span } from './ruler';
import type { Setting } from './setting';
import { useTranslate } from './translation';

/** More columns would leave the log no room. */
const maxColumns = 6;

/** A lab about partitions teaches the order of their replicas. */
const keepsOrder = ({ subject }: Pick<Setting, 'subject'>): boolean => subject === 'partitions';

/** The broker of each column. In a large cluster, a partition has columns only for its own brokers. */
export function columnsOf(setting: Setting, { replicas }: ScenePartition): readonly number[] {
  if (keepsOrder(setting)) return replicas;
  const { brokers } = setting.shown.scene;
  const shared = brokers.length <= maxColumns ? brokers.map(({ id }) => id) : [];
  return [...new Set([...shared, ...replicas])].sort((one, other) => one - other);
}

export function ColumnLegend(props: Pick<Setting, 'subject'>) {
  const translate = useTranslate();
  return (
    <p class="column-legend" aria-hidden="true">
      <small>
        <b class="band">ISR: {translate(['in sync'])}</b> <i>★</i> {translate(['leader'])}
        {keepsOrder(props) && ` · ${translate(['replicas in their order'])}`}
      </small>
    </p>
  );
}

/** A partition in one lane: its brokers in fixed columns, with the ISR and the star, and the log of its leader. */
export function SingleLane(props: PartitionProps & { readonly children: ComponentChildren }) {
  const translate = useTranslate();
  const { partition, ruler, shown } = props;
  const { replicas, isr, leader, lags } = partition;
  const columns = columnsOf(props, partition);
  const { highWatermark, endOffset } = logOf(partition, leader ?? replicas[0]!);
  return (
    <div class="single">
      {props.children}
      <span class="dots">
        {brokersOf(shown, columns).map((broker) => {
          if (!replicas.includes(broker.id)) return <span key={broker.id} />;
          const { label, hint, state, isStale } = replicaOf(props, broker);
          return (
            <span key={broker.id} class={isr.includes(broker.id) ? bandClass(partition) : ''}>
              <i
                class="dot"
                {...state}
                data-behind={lags.some((lag) => lag.broker === broker.id)}
                role="img"
                aria-label={`${translate(['broker {0}', broker.id])}, ${translate(label)}`}
                data-hint={translate(hint)}
              >
                {broker.id}
              </i>
              {isStale && <i class="star" />}
            </span>
          );
        })}
        {leader !== null && <i class="star" style={{ '--column': columns.indexOf(leader) }} />}
      </span>
      {leader === null ? (
        <b class="no-leader">{translate(['offline'])}</b>
      ) : (
        <Log {...props} broker={leader}>
          {highWatermark < endOffset && <i class="line" style={span(ruler, highWatermark, highWatermark)} />}
          {!ruler.drawsRecords && <small class="end">{endOffset}</small>}
        </Log>
      )}
    </div>
  );
}
