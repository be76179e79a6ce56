import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { logOf, nameOf } from '../step';
import { useClusterTime } from './clusterTime';
import { lagLabel } from './lagLabel';
import { firstUnsavedOffset, type PartitionProps, resultOf } from './log';
import { staleLeadersOf } from './replica';
import { percentAt, span } from './ruler';
import { useTranslate } from './translation';

/** What a lane says after its records: what it lacks, when it leaves the ISR, and what its disk and its leader know. */
export function LaneNotes(props: PartitionProps & { readonly broker: number }) {
  const translate = useTranslate();
  const { partition, broker, ruler, shown, isClockRunning, showsCountdown } = props;
  const { leader, lags, isr } = partition;
  const { endOffset } = logOf(partition, broker);
  // A stale leader follows no one, so it is not behind.
  const isStale = !props.hidesStaleLeaders && staleLeadersOf(shown.scene, partition).includes(broker);
  const lag = leader === null || isStale ? undefined : lags.find((each) => each.broker === broker);
  const leaderEnd = lag ? logOf(partition, leader!).endOffset : endOffset;
  const exitMs = isr.includes(broker) && showsCountdown ? lag?.leavesIsrAtMs : undefined;
  const nowMs = useClusterTime(shown.scene, isClockRunning && exitMs !== undefined);
  const knownEnd = resultOf(props).knownEnds?.[broker];
  const unsavedCount = endOffset - firstUnsavedOffset(props, broker);
  const cut = shown.truncations.find((each) => each.partition === nameOf(partition) && each.broker === broker);
  // A lane has room for two lines.
  let detail: Phrase | undefined;
  if (cut?.isDiskLoss && endOffset === 0) detail = ['disk lost'];
  else if (isStale) detail = ['has an outdated ISR'];
  else if (unsavedCount > 0) detail = ['{0} only in memory', countPhrase(unsavedCount, 'record')];
  else if (knownEnd !== undefined) detail = ['leader knows LEO {0}', knownEnd];
  else if (exitMs !== undefined) detail = ['leaves the ISR in {0} s', Math.max(0, Math.ceil((exitMs - nowMs) / 1000))];
  if (!lag && !detail) return null;
  // The label follows the records that a truncation has removed, and the place where an empty fetch is drawn.
  const ownEnd = Math.max(knownEnd === undefined || lag ? endOffset : endOffset + 1, cut?.to ?? 0);
  const edges = {
    '--own-end': `${percentAt(ruler, ownEnd)}%`,
    '--end': `${percentAt(ruler, Math.max(ownEnd, leaderEnd))}%`,
  };
  return (
    <>
      {endOffset < leaderEnd && <i class="missing" style={span(ruler, endOffset, leaderEnd)} />}
      <p class="behind" style={edges}>
        {lag && <b>{translate(lagLabel(partition, lag))}</b>}{' '}
        {detail && <span class={unsavedCount > 0 && !isStale ? 'unsaved' : ''}>{translate(detail)}</span>}
      </p>
    </>
  );
}
