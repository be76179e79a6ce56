import type { Phrase } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { reasonSentences } from '../../../../sim/story/reasonText';
import { leaderReasons } from '../../../common/findings/changeReasons';

/** A block of an answer that says why a partition's leader was elected. */
export interface LeaderReasonBlock {
  readonly title: Phrase;
  readonly sentences: readonly Phrase[];
}

/** Undefined without a leader, and if the history has no reason for it. */
export function leaderReasonBlock(view: StoredCluster, partition: Partition): LeaderReasonBlock | undefined {
  const sentences = reasonSentences(leaderReasons(view, partition));
  return sentences.length > 0 ? { title: ['Why broker {0} is the leader', partition.leader], sentences } : undefined;
}
