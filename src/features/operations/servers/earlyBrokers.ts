import { ok } from '../../../base/result';
import { storedSettings } from '../../../base/secrets/storedSettings';
import type { KafkaStart } from '../../../kafka/tools/servers/servers';
import type { NodeDescription } from '../../../sim/model/storage';
import type { ClusterView } from '../../../sim/model/turn';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { waitTimeoutMs } from './awaitedServer';

// A broker with -daemon has no script that could wait for ZooKeeper, or log the timeout later. So its start fails at
// once, and ZooKeeper's script repeats it if Kafka would still have waited.

/** This value of `view.meta` lists each `EarlyBroker` as JSON. */
const earlyBrokersMeta = 'earlyBrokers';

interface EarlyBroker {
  readonly file: string;
  readonly properties: NodeDescription['properties'];
  /** Cluster time (ms) at which it gives up. */
  readonly untilMs: number;
}

function earlyBrokers(view: ClusterView): readonly EarlyBroker[] {
  const all = JSON.parse(view.meta(earlyBrokersMeta) ?? '[]') as EarlyBroker[];
  return all.filter(({ untilMs }) => untilMs > view.nowMs);
}

/** Remembers a start with -daemon that has found no ZooKeeper. */
export function keepEarlyBroker(session: ClusterSession, file: string, node: NodeDescription): void {
  session.changeMeta(earlyBrokersMeta, (view) => {
    const untilMs = view.nowMs + waitTimeoutMs(view, node, 'zookeeper');
    return JSON.stringify([...earlyBrokers(view), { file, properties: storedSettings(node.properties), untilMs }]);
  });
}

/** Returns the starts of the brokers that still wait, and forgets them. */
export function takeEarlyBrokers(session: ClusterSession): readonly KafkaStart[] {
  const waiting = earlyBrokers(session.view);
  if (waiting.length > 0) session.changeMeta(earlyBrokersMeta, () => undefined);
  return waiting.map(({ file, properties }) => ({
    file,
    settings: ok(new Map(Object.entries(properties))),
    isDaemon: true,
  }));
}
