import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Phrase } from '../../../base/text/phrase';
import type { Scene } from '../scene';
import { type Beat, nameOf } from '../step';
import { acksText } from './captions';
import { describeBroker, houseStatus, isCutOff, processName } from './descriptions';
import { hinted, moveThroughCells } from './hints';
import { useFlights, useLossInView } from './motion';
import { type ActionHandler, NodeButtons } from './nodeButtons';
import { PartitionRow } from './partitionRow';
import { type Shown, withLastEvent } from './story';
import { useTranslate } from './translation';

type Broker = Scene['brokers'][number];

interface BrokerGridProps {
  readonly shown: Shown;
  readonly isClockRunning: boolean;
  readonly onAction: ActionHandler;
  /** The user can select topics with --topic. */
  readonly hasTopicOption: boolean;
  readonly suggestsTopic: boolean;
}

/** The width that the partitions' names need, and the widths that a broker's column needs and likes. */
const namesEm = 13;
const brokerEm = 9;
const roomyBrokerEm = 17;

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
export function BrokerGrid({ shown, isClockRunning, onAction, hasTopicOption, suggestsTopic }: BrokerGridProps) {
  const translate = useTranslate();
  const { partitions, beat } = shown;
  const { brokers, partitionCount } = shown.scene;
  const section = useRef<HTMLElement>(null);
  useFlights(section, beat);
  const widthEm = useWidthInEm(section);
  useLossInView(section, shown, widthEm);
  const columnEm = (widthEm - namesEm) / Math.max(1, brokers.length);
  const arrangement = columnEm >= brokerEm ? 'columns' : 'wrapped';
  const isRoomy = columnEm >= roomyBrokerEm;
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
              <Producer beat={beat} />
            </th>
            {brokers.map((broker) => (
              <BrokerHeader key={broker.id} broker={broker} shown={shown} onAction={onAction} />
            ))}
          </tr>
        </thead>
        <tbody>
          {partitions.map((partition) => (
            <PartitionRow key={nameOf(partition)} partition={partition} shown={shown} isClockRunning={isClockRunning} />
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

/** The producer appears while it writes, and while it gets its answer. */
function Producer({ beat: [step] }: { readonly beat: Beat }) {
  const translate = useTranslate();
  if (step?.kind !== 'write' && step?.kind !== 'acknowledgement' && step?.kind !== 'refusal') return null;
  return (
    <div class={`producer ${step.kind}`} aria-hidden="true">
      {translate(['producer'])}
      {step.kind === 'write' ? (
        <b>{acksText(step.acks)}</b>
      ) : (
        <b data-from="leader">
          {step.kind === 'refusal' ? `✗ ${translate(['refused'])}` : `✓ ${translate(['acknowledged'])}`}
        </b>
      )}
    </div>
  );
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
      <strong>{translate(name)}</strong>
      <div class="front">
        <span class="state">
          {label} {isController && <b class="controller-label">{translate(['controller'])}</b>}
        </span>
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
