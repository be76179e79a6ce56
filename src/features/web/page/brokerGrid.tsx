import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Phrase } from '../../../base/text/phrase';
import type { Scene, ScenePartition } from '../scene';
import {
  describeBroker,
  describePartition,
  describeRecord,
  describeReplica,
  isCutOff,
  processName,
  replicaRole,
} from './descriptions';
import { hinted, moveThroughCells } from './hints';
import { Log } from './log';
import { type ActionHandler, NodeButtons } from './nodeButtons';
import { type Shown, withLastEvent } from './story';
import { useTranslate } from './translation';

type Broker = Scene['brokers'][number];

interface BrokerGridProps extends Shown {
  readonly onAction: ActionHandler;
  /** The user can select topics with --topic. */
  readonly hasTopicOption: boolean;
  readonly suggestsTopic: boolean;
}

const maxLostRecordsShown = 6;
/** The width that the partitions' names need, and the width that a broker's column needs. */
const namesEm = 10;
const brokerEm = 6;

/** The CSS class for the size of the rows. Fewer rows are drawn larger. */
function density(rows: number): 'few' | 'some' | 'many' {
  if (rows <= 4) return 'few';
  return rows <= 12 ? 'some' : 'many';
}

/** Follows an element's width. A container query cannot compare it with the number of brokers. */
function useWidthInEm(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measured = element.current!;
    const measure = () => setWidth(measured.offsetWidth / Number.parseFloat(getComputedStyle(measured).fontSize));
    const observer = new ResizeObserver(measure);
    observer.observe(measured);
    measure();
    return () => observer.disconnect();
  }, []);
  return width;
}

/**
 * A table with a column for each broker, and a row for each partition. A broker is drawn as a house. If the columns do
 * not fit side by side, each row wraps, and each replica names its broker.
 */
export function BrokerGrid({ onAction, hasTopicOption, suggestsTopic, ...shown }: BrokerGridProps) {
  const translate = useTranslate();
  const { brokers, partitions, partitionCount } = shown.scene;
  const section = useRef<HTMLElement>(null);
  const spareEm = useWidthInEm(section) - namesEm - brokers.length * brokerEm;
  const arrangement = spareEm >= 0 ? 'columns' : 'wrapped';
  const isRoomy = spareEm >= brokers.length * brokerEm;
  const hiddenCount = partitionCount - partitions.length;
  return (
    <section
      class="brokers"
      ref={section}
      tabIndex={0}
      onKeyDown={moveThroughCells}
      aria-label={translate(['Brokers and partitions'])}
      data-hint={translate(['The arrow keys move between the cells. Enter moves through the records of a cell.'])}
    >
      <table class={`houses ${arrangement} ${density(partitions.length)} ${isRoomy ? 'roomy' : ''}`}>
        <thead>
          <tr>
            <th scope="col" class="corner">
              <span class="unseen">{translate(['Partition'])}</span>
            </th>
            {brokers.map((broker) => (
              <BrokerHeader key={broker.id} broker={broker} shown={shown} onAction={onAction} />
            ))}
          </tr>
        </thead>
        <tbody>
          {partitions.map((partition) => (
            <Row key={`${partition.topic}-${partition.partition}`} partition={partition} shown={shown} />
          ))}
        </tbody>
      </table>
      {partitionCount === 0 && !suggestsTopic && <p class="note">{translate(['No topics yet.'])}</p>}
      {partitionCount === 0 && suggestsTopic && (
        <p class="note">
          {translate(['No topics yet. Create one:'])}
          <code>
            kafka-topics --bootstrap-server {brokers[0]?.address} --create --topic orders --partitions 3
            --replication-factor {Math.min(3, brokers.length)}
          </code>
        </p>
      )}
      {hiddenCount > 0 && (
        <p class="note">
          {translate([
            hasTopicOption
              ? 'and {0} more partitions with fewer problems (choose with --topic)'
              : 'and {0} more partitions with fewer problems (see them with kafka-topics --describe)',
            hiddenCount,
          ])}
        </p>
      )}
    </section>
  );
}

/** The CSS class of a broker's house. 'joining': the process runs, but the cluster does not count it as alive. */
function houseStatus({ process, state }: Broker): Exclude<Broker['process'], 'running'> | 'alive' | 'joining' {
  if (process !== 'running') return process;
  return state === 'alive' ? 'alive' : 'joining';
}

function brokerLabel(broker: Broker): Phrase {
  const { process, state, sessionLeftMs } = broker;
  if (state === 'silent' && sessionLeftMs !== null)
    return ['{0}, not noticed for {1} s', processName(broker), Math.ceil(sessionLeftMs / 1000)];
  if (isCutOff(broker)) return ['cut off'];
  return process === 'running' ? [houseStatus(broker)] : processName(broker);
}

interface BrokerHeaderProps {
  readonly broker: Broker;
  readonly shown: Shown;
  readonly onAction: ActionHandler;
}

function BrokerHeader({ broker, shown, onAction }: BrokerHeaderProps) {
  const translate = useTranslate();
  const { id } = broker;
  const { controller, controllers } = shown.scene;
  // `controllers` has only KRaft's controllers.
  const isController = controllers.length === 0 && controller.id === id;
  const name: Phrase = ['broker {0}', id];
  const label = translate(brokerLabel(broker));
  const buttons = buttonsFor(broker.process).map((action) => ({
    label: [action] as const,
    action: { name: action, id },
    hint: [actionHints[action], id] as const,
  }));
  return (
    <th
      scope="col"
      class={`roof ${houseStatus(broker)}`}
      // Without this name, a screen reader would read the buttons with each cell of the column.
      aria-label={[translate(name), label, ...(isController ? [translate(['controller'])] : [])].join(', ')}
      {...hinted(translate(withLastEvent(describeBroker(broker), shown, ({ node }) => node === id)))}
    >
      <strong>{id}</strong>
      <div class="front">
        <span class="state">{label}</span>
        {isController && <b class="controller-label">{translate(['controller'])}</b>}
        {onAction && <NodeButtons node={name} buttons={buttons} onAction={onAction} />}
      </div>
    </th>
  );
}

const actionHints = {
  stop: 'Shut broker {0} down cleanly. Other brokers take over its partitions first (kafka-lab broker stop {0}).',
  kill: 'Kill broker {0}. The cluster notices later (kafka-lab broker kill {0}).',
  pause: 'Freeze broker {0}, like a long garbage collection (kafka-lab fault pause {0}).',
  start: 'Start broker {0}. It joins and catches up (kafka-lab broker start {0}).',
  resume: 'Resume broker {0} (kafka-lab fault resume {0}).',
} as const;

function buttonsFor(process: Broker['process']): readonly (keyof typeof actionHints)[] {
  if (process === 'running') return ['stop', 'kill', 'pause'];
  return process === 'paused' ? ['resume', 'kill'] : ['start'];
}

function Row({ partition, shown }: { readonly partition: ScenePartition; readonly shown: Shown }) {
  const translate = useTranslate();
  const { brokers, groups, staleLeaders = [] } = shown.scene;
  const { topic, leader, replicas, isr, offline, underMinIsr, records, lostRecords } = partition;
  const name = `${topic}-${partition.partition}`;
  const hintOf = (description: Phrase) =>
    hinted(translate(withLastEvent(description, shown, ({ subject }) => subject === name)));
  const lost = records.filter(({ fate }) => fate === 'lost');
  const stale = staleLeaders.filter((each) => each.topic === topic && each.partition === partition.partition);
  return (
    <tr>
      <th scope="row" class="name" {...hintOf(describePartition(partition))}>
        <strong>{name}</strong>{' '}
        <span class={offline ? 'bad' : ''}>
          {translate(offline ? ['offline'] : ['{0} of {1} in sync', isr.length, replicas.length])}
        </span>{' '}
        {underMinIsr && !offline && <span class="bad">{translate(['below min ISR {0}', partition.minIsr])} </span>}
        {lostRecords > 0 && (
          <span class="bad lost">
            {translate(['{0} lost', lostRecords])}{' '}
            {lost.slice(0, maxLostRecordsShown).map((record) => (
              <i key={`${record.epoch}-${record.offset}`} {...hinted(translate(describeRecord(record)))}>
                {record.value ?? record.offset}
              </i>
            ))}
          </span>
        )}
      </th>
      {brokers.map((broker) => {
        const walls = `walls ${houseStatus(broker)}`;
        if (!replicas.includes(broker.id)) return <td key={broker.id} class={`${walls} vacant`} />;
        const role = replicaRole(partition, broker.id);
        const isStale = stale.some((each) => each.broker === broker.id);
        return (
          <td key={broker.id} class={walls} {...hintOf(describeReplica(partition, broker))}>
            <div data-replica={`${name}@${broker.id}`} class={`replica ${role}`}>
              <span class="role">
                <b class="owner" aria-hidden="true">
                  {broker.id}
                </b>
                {translate([isStale ? '★ still leads' : roleLabels[role]])}
              </span>
              <Log partition={partition} broker={broker.id} groups={leader === broker.id ? groups : []} />
            </div>
          </td>
        );
      })}
    </tr>
  );
}

const roleLabels = { leader: '★ leader', 'in-sync': 'in sync', eligible: 'eligible', out: 'out of sync' } as const;
