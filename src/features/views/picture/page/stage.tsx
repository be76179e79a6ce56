import { useEffect, useRef, useState } from 'preact/hooks';
import { nameOf } from '../step';
import { Broker } from './broker';
import { partitionNotes } from './descriptions';
import { moveThroughLanes } from './hints';
import { lanesApart } from './lanes';
import { useFlights } from './motion';
import { cursorsOf, Partition } from './partition';
import { rulerOf, widened } from './ruler';
import type { Setting } from './setting';
import { ColumnLegend, columnsOf } from './singleLane';
import { useSize } from './size';
import type { Shown } from './story';
import { useTranslate } from './translation';

interface StageProps extends Setting {
  readonly stepMs: number;
  readonly hasTopicOption: boolean;
  readonly suggestsTopic: boolean;
}

/** The subjects of labs that need the logs of all replicas. */
const replicaSubjects = ['isr', 'high-watermark', 'truncation', 'disks'];

/** The partition whose replicas are shown until the user chooses. Undefined if each partition gets one lane. */
function firstOpen({ partitions, story, frameIndex }: Shown, subject = ''): string | undefined {
  if (!replicaSubjects.includes(subject)) return undefined;
  const firstSteps = story.frames.slice(0, frameIndex + 1).map(({ beats }) => beats[0]?.[0]);
  // A broker's failure concerns many partitions. The lesson is about the one with the newest records.
  const step =
    firstSteps.findLast((each) => each?.kind === 'write' || each?.kind === 'refusal') ?? firstSteps.findLast(Boolean);
  return step?.partition ?? (partitions[0] && nameOf(partitions[0]));
}

/** Heights in em, as in lanes.css. */
const heights = { frame: 3.6, lane: 2.7, single: 2.3, cursor: 1.4, remark: 2, brokers: 2.5, label: 1.6 };
const minFontPx = 13;
/** The stage is at least this many em wide, unless the font would be too small. */
const widthEm = 40;
/** The widths that a single lane and a record need, and the width before a log. */
const [singleEm, recordEm, headEm] = [28, 2.6, 13];
const maxStretch = 1.45;

/** The largest font with which everything fits, the columns for single lanes, and a factor for the lanes' height. */
function sizesFor(setting: Setting, open: string | undefined, hasBrokers: boolean, width: number, height: number) {
  const { scene } = setting.shown;
  let openEm = 0.4 + (hasBrokers ? heights.brokers : 0) + (open ? 0 : heights.label);
  let singlesEm = 0;
  for (const partition of scene.partitions) {
    const cursorsEm = cursorsOf(scene, partition).length * heights.cursor;
    if (nameOf(partition) === open) {
      // One sentence always has room, so that the first problem does not change the size of the lanes.
      const remarks = Math.max(1, partitionNotes(partition).length);
      openEm += cursorsEm + heights.frame + partition.replicas.length * heights.lane + (remarks + 0.3) * heights.remark;
      openEm += lanesApart(setting, partition).length * heights.label;
    } else singlesEm += cursorsEm + heights.single + (partition.lostRecords > 0 ? heights.remark : 0);
  }
  const heightEm = (columns: number) => openEm + singlesEm / columns;
  const fontWith = (columns: number) =>
    Math.min(height / heightEm(columns), width / Math.max(widthEm, columns * singleEm));
  const maxColumns = Math.min(width / (singleEm * minFontPx), scene.partitions.length / 3);
  let columns = 1;
  while (columns + 1 <= maxColumns && fontWith(columns) < minFontPx) columns++;
  const fontPx = Math.max(minFontPx, fontWith(columns));
  return { columns, fontPx, stretch: Math.max(1, Math.min(maxStretch, height / fontPx / heightEm(columns))) };
}

/** The brokers and the logs. It is drawn as large as its pane allows. */
export function Stage({ stepMs, hasTopicOption, suggestsTopic, ...setting }: StageProps) {
  const translate = useTranslate();
  const { shown, subject } = setting;
  const { partitions, scene, truncations } = shown;
  const section = useRef<HTMLElement>(null);
  useFlights(section, shown.beat, stepMs);
  const [width, height] = useSize(section);
  const [chosen, setChosen] = useState<string>();
  useEffect(() => setChosen(undefined), [subject, shown.story.generation]);
  const openName = partitions.length === 1 ? nameOf(partitions[0]!) : (chosen ?? firstOpen(shown, subject));
  const open = partitions.find((partition) => nameOf(partition) === openName);
  const isAlone = open !== undefined && partitions.length === 1;
  const brokers = scene.brokers.filter(({ id }) => !isAlone || !open.replicas.includes(id));
  const { columns, fontPx, stretch } = sizesFor(setting, openName, brokers.length > 0, width, height);
  const rulers = partitions.map((partition, index) => {
    const name = nameOf(partition);
    // The ruler has room for the command's result from its first step on.
    const result = scene.partitions[index]!;
    const ends = [...partition.logs, ...result.logs].map(({ endOffset }) => endOffset);
    const cuts = truncations.filter((each) => each.partition === name).map(({ to }) => to);
    const logEm = width / fontPx / (partition === open ? 1 : columns) - headEm;
    return rulerOf(
      result,
      Math.max(0, ...ends, ...cuts),
      Math.max(partition === open ? 8 : 6, Math.floor(logEm / recordEm)),
      /* hasNotes */ result.knownEnds !== undefined || subject === 'disks',
    );
  });
  const singleRulers = rulers.filter((_, index) => partitions[index] !== open);
  const replicaCount = Math.max(1, ...partitions.map((partition) => columnsOf(setting, partition).length));
  const idLength = Math.max(1, ...scene.brokers.map(({ id }) => String(id).length));
  const nameLength = Math.max(1, ...partitions.map((partition) => nameOf(partition).length));
  const hiddenCount = scene.partitionCount - partitions.length;
  return (
    <section
      class={isAlone ? 'stage alone' : 'stage'}
      style={{
        fontSize: `${fontPx}px`,
        '--stretch': stretch,
        '--columns': columns,
        '--replicas': replicaCount,
        '--digits': idLength,
        '--name': nameLength,
      }}
      ref={section}
      tabIndex={0}
      onKeyDown={moveThroughLanes}
      aria-label={translate(['Brokers and partitions'])}
    >
      <span class="unseen">
        {translate(['Up and down move between the lanes. Enter moves through their records.'])}
      </span>
      {brokers.length > 0 && (
        <div class="brokers">
          {brokers.map((broker) => (
            <Broker key={broker.id} {...setting} broker={broker} />
          ))}
        </div>
      )}
      {!open && partitions.length > 0 && <ColumnLegend subject={subject} />}
      <div class="partitions">
        {partitions.map((partition, index) => (
          <Partition
            key={nameOf(partition)}
            {...setting}
            partition={partition}
            ruler={partition === open ? rulers[index]! : widened(rulers[index]!, singleRulers)}
            isOpen={partition === open}
            onToggle={isAlone ? undefined : () => setChosen(partition === open ? '' : nameOf(partition))}
          />
        ))}
      </div>
      {scene.partitionCount === 0 && !suggestsTopic && <p class="note no-topics">{translate(['No topics yet.'])}</p>}
      {scene.partitionCount === 0 && suggestsTopic && (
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
