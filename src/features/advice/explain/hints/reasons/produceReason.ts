import type { Phrase } from '../../../../../base/text/phrase';
import { isBroker } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import type { RequestTrace } from '../../../../common/command/toolRuns/requestTrace';
import { unknownPartition } from '../unknownPartition';
import { ofBroker } from './blockers';
import { blockedAt, type Reason, reasonText } from './reason';
import { reasonAfterBootstrap } from './toolReason';

interface Write {
  readonly topic: string;
  readonly partition: number | undefined;
  readonly trace: RequestTrace;
  /** The history's offset when the command began. */
  readonly firstOffset: number;
}

/** Why `kafka-lab produce` has failed. Undefined if that is not known. */
export function produceReason(view: StoredCluster, write: Write): Phrase | undefined {
  if (write.trace.all.length === 0) return undefined;
  const { topic, partition } = write;
  const unknown = partition !== undefined && view.topic(topic) && unknownPartition(view, topic, partition);
  return reasonText(
    noBrokerReason(view) ??
      (unknown ? { text: unknown } : undefined) ??
      reasonAfterBootstrap(view, { ...write, clients: [], hasEnded: true }),
  );
}

function noBrokerReason(view: StoredCluster): Reason | undefined {
  const ids = view
    .nodes()
    .filter(isBroker)
    .map(({ id }) => id);
  if (ids.some((id) => ofBroker(view, id).length === 0)) return undefined;
  return blockedAt(view, ['The producer reaches no broker'], ids, (id) => ofBroker(view, id));
}
