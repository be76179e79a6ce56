import { countPhrase, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { addedLosses } from '../../../sim/model/lossesByEpoch';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { placeOf, totalOf } from '../../common/command/cluster/lossCounts';
import { byPartitionName } from '../../common/command/cluster/partitionKeys';
import { type Finding, sentences } from './finding';
import { hasContinued, type LossState } from './states';

/** For each partition's name, the number of records that are lost in `one`, but not in `other`. */
export function lossesBeyond(
  view: StoredCluster,
  one: Pick<LossState, 'losses'>,
  other: Pick<LossState, 'losses'>,
): ReadonlyMap<string, number> {
  return byPartitionName(view, addedLosses(other.losses, one.losses));
}

/** The acknowledged records that were lost between the two states, or that `undo` has brought back. */
export function lossFindings(view: StoredCluster, before: LossState, after: LossState): readonly Finding[] {
  const isContinued = hasContinued(view, before);
  const lost = lossesBeyond(view, after, before);
  if (lost.size > 0) {
    const count = totalOf(lost);
    const text = sentences(
      count === 1
        ? ['1 acknowledged record of {0} is lost.', placeOf(lost)]
        : ['{1} acknowledged records of {0} are lost.', placeOf(lost), count],
      // A snapshot brings the commands that were before it, and one of those has caused the loss.
      isContinued && after.lastCommandKey !== '' ? ['Take it back: {0}', fixedCommand`kafka-lab undo`] : undefined,
    );
    return [{ text, tone: 'bad' }];
  }
  // While the history goes on, a lost record also stops counting when retention deletes its offset.
  const restored = isContinued ? new Map<string, number>() : lossesBeyond(view, before, after);
  if (restored.size === 0) return [];
  const text: Phrase = ['No longer lost: {0} of {1}.', countPhrase(totalOf(restored), 'record'), placeOf(restored)];
  return [{ text, tone: 'good' }];
}
