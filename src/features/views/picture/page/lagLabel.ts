import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import type { FollowerLag } from '../lags';
import type { ScenePartition, SceneRecord } from '../scene';
import { logOf } from '../step';
import { recordText } from './captions';

/** How a follower's log compares with the leader's. A lane with other records may look full, so it is not "behind". */
export function lagLabel(partition: ScenePartition, { broker, records, differsFrom }: FollowerLag): Phrase {
  // During a replay, a truncation may have removed the other records already.
  if (differsFrom === undefined || differsFrom >= logOf(partition, broker).endOffset)
    return ['{0} behind', countPhrase(records, 'record')];
  const own = partition.records.filter(({ offset, heldBy }) => offset >= differsFrom && heldBy.includes(broker));
  const leaders = partition.records.filter(
    ({ offset, heldBy }) => offset >= differsFrom && heldBy.includes(partition.leader!),
  );
  const wasSentAgain = (record: SceneRecord) =>
    !record.acknowledged && leaders.some((each) => recordText(each) === recordText(record));
  if (own.length > 0 && own.every(wasSentAgain)) return ['first attempt'];
  return ['log differs'];
}
