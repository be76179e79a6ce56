import type { Phrase } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { unmeetableSizeLimit } from '../../common/obstacles/blockedWrites';
import { sizeLimitTexts } from '../../common/obstacles/sizeLimitText';

/** Names the partitions that refuse all writes, although their leaders and ISRs may be healthy. */
export function sizeLimitWarnings(view: StoredCluster, hasTopic: (name: string) => boolean): readonly Phrase[] {
  const brokers = view.nodes().filter(isBroker);
  // Few clusters have such a limit, so only the partitions of these topics are read.
  const suspects = view
    .topics()
    .filter(({ name }) => hasTopic(name))
    .filter(({ name }) =>
      brokers.some(({ id }) => unmeetableSizeLimit(view, { topic: name, leader: id }) !== undefined),
    );
  const led = suspects.flatMap((topic) => view.partitions(topic)).filter(({ leader }) => leader !== noLeader);
  return sizeLimitTexts(view, led);
}
