import { countPhrase, type Phrase } from '../../../base/text/phrase';
import type { FollowerLag } from '../lags';
import type { Scene, ScenePartition } from '../scene';
import { logOf, nameOf } from '../step';
import { isrPhrase, recordText, stepLabel } from './captions';
import { useClusterTime } from './clusterTime';
import { describePartition, describeReplica, houseStatus, partitionNotes, replicaRole } from './descriptions';
import { hinted } from './hints';
import { Log } from './log';
import { type Shown, withLastEvent } from './story';
import { useTranslate } from './translation';

interface RowProps {
  readonly partition: ScenePartition;
  readonly shown: Shown;
  readonly isClockRunning: boolean;
}

const maxLostRecordsShown = 6;

/** A partition: its ISR, a cell for each broker, and sentences about its problems. */
export function PartitionRow(props: RowProps) {
  const translate = useTranslate();
  const { partition, shown } = props;
  const { brokers } = shown.scene;
  const { replicas, isr, offline, minIsr, requiredIsr } = partition;
  const name = nameOf(partition);
  const hintOf = (description: Phrase) =>
    hinted(translate(withLastEvent(description, shown, ({ subject }) => subject === name)));
  const isrClass = isr.length < replicas.length ? 'warning' : '';
  const notes = partitionNotes(partition);
  return (
    <>
      <tr>
        <th scope="row" class="name" {...hintOf(describePartition(partition))}>
          <strong>{name}</strong> <span class={isrClass}>ISR: {translate(isrPhrase(isr))}</span>{' '}
          {offline && <span class="bad">{translate(['offline'])} </span>}
          <span class={isr.length < requiredIsr ? 'setting bad' : 'setting'}>min.insync.replicas={minIsr}</span>
        </th>
        {brokers.map((broker) =>
          replicas.includes(broker.id) ? (
            <td key={broker.id} class={`walls ${houseStatus(broker)}`} {...hintOf(describeReplica(partition, broker))}>
              <Replica {...props} broker={broker.id} />
            </td>
          ) : (
            <td key={broker.id} class={`walls ${houseStatus(broker)} vacant`} />
          ),
        )}
      </tr>
      {notes.map(({ level, text, lost = [] }) => (
        <tr key={level} class={level === 'lost' ? 'remark' : 'remark minor'}>
          <td colSpan={brokers.length + 1}>
            <p class={level}>
              {level === 'lost' && <b>{translate(['{0} lost', countPhrase(partition.lostRecords, 'record')])} </b>}
              {lost.slice(0, maxLostRecordsShown).map((record) => (
                <i key={`${record.epoch}-${record.offset}`}>{recordText(record)}</i>
              ))}
              {lost.length > maxLostRecordsShown && '…'} {translate(text)}
            </p>
          </td>
        </tr>
      ))}
    </>
  );
}

const roleLabels = {
  leader: '★ leader',
  'in-sync': 'follower, in ISR',
  eligible: 'not in ISR, may lead',
  out: 'follower, not in ISR',
} as const;

/** Without a leader, no replica follows. */
const leaderlessLabels = { ...roleLabels, 'in-sync': 'in ISR', out: 'not in ISR' } as const;

function Replica({ partition, broker, shown, isClockRunning }: RowProps & { readonly broker: number }) {
  const translate = useTranslate();
  const { groups, staleLeaders = [] } = shown.scene;
  const name = nameOf(partition);
  const role = replicaRole(partition, broker);
  const isStale = staleLeaders.some((each) => `${each.topic}-${each.partition}` === name && each.broker === broker);
  const label = isStale ? '★ still leads' : (partition.leader === null ? leaderlessLabels : roleLabels)[role];
  const step = shown.beat.find((each) => each.partition === name && each.broker === broker);
  const truncations = shown.truncations.filter((each) => each.partition === name);
  const { startOffset, endOffset, highWatermark } = logOf(partition, broker);
  const cut = truncations.find((each) => each.broker === broker && each.from >= startOffset);
  const lag = partition.lags.find((each) => each.broker === broker);
  const hasLog = truncations.length > 0 || partition.logs.some((log) => log.endOffset > 0);
  const logEnd: Phrase = hasLog ? ['log end {0}', endOffset] : ['empty'];
  return (
    <div data-replica={`${name}@${broker}`} class={`replica ${role} ${step ? `acting ${step.kind}` : ''}`}>
      <div class="head">
        <span class="role">
          <b class="owner" aria-hidden="true">
            {translate(['broker {0}', broker])}
          </b>
          {translate([label])}
        </span>
        <span class="offsets" aria-hidden={hasLog}>
          {hasLog && role === 'leader' && <span>HW {highWatermark} · </span>}
          {translate(logEnd)}
        </span>
        {step && <b class="deed">{translate(stepLabel(step))}</b>}
      </div>
      {hasLog && (
        <Log
          partition={partition}
          broker={broker}
          groups={role === 'leader' ? groups : []}
          truncations={truncations}
          step={step}
        />
      )}
      {lag && <Lag lag={lag} isInIsr={role === 'in-sync'} scene={shown.scene} isClockRunning={isClockRunning} />}
      {cut && <p class="flag truncated">✂ {translate(['truncated at offset {0}', cut.from])}</p>}
    </div>
  );
}

interface LagProps {
  readonly lag: FollowerLag;
  readonly isInIsr: boolean;
  readonly scene: Scene;
  readonly isClockRunning: boolean;
}

function Lag({ lag: { records, leavesIsrAtMs }, isInIsr, scene, isClockRunning }: LagProps) {
  const translate = useTranslate();
  const exitMs = isInIsr ? leavesIsrAtMs : undefined;
  const nowMs = useClusterTime(scene, isClockRunning && exitMs !== undefined);
  return (
    <p class="flag behind">
      <b>{translate(['{0} behind', countPhrase(records, 'record')])}</b>
      {exitMs !== undefined && (
        <span>
          {': '}
          {translate(['leaves the ISR in {0} s unless it catches up', Math.max(0, Math.ceil((exitMs - nowMs) / 1000))])}
        </span>
      )}
    </p>
  );
}
