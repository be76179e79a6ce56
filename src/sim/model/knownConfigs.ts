import { hasOldEffect } from '../../base/oldEffects';
import type { ClusterNode } from './cluster';
import { PastConfigs } from './pastConfigs';
import type { ClusterView } from './turn';

interface KnownConfigs {
  readonly topicIds: ReadonlySet<string>;
  readonly past: PastConfigs;
}

/** A change of a broker or of its links gives it a new object, so an entry is never outdated. */
const knownByBroker = new WeakMap<ClusterNode, KnownConfigs>();

/**
 * A topic's settings as a broker has them. With ZooKeeper, it gets their changes from there, not from the controller.
 */
export function topicConfigsKnownTo(
  view: ClusterView,
  broker: ClusterNode | undefined,
  topic: string,
): ReadonlyMap<string, string> {
  const current = view.configs('topic', topic);
  if (broker?.sessionCutSinceMs === undefined || view.cuts().length === 0) return current;
  if (view.controller.quorum.brokersUseKraft || hasOldEffect(view, 'messagesShareLinks')) return current;
  const known = knownByBroker.get(broker) ?? readUntilCut(view, broker.sessionCutSinceMs);
  knownByBroker.set(broker, known);
  return known.topicIds.has(view.topic(topic)?.topicId ?? '') ? known.past.configs('topic', topic) : current;
}

function readUntilCut(view: ClusterView, cutMs: number): KnownConfigs {
  const known = { topicIds: new Set<string>(), past: new PastConfigs(view.profile) };
  for (const { record, timeMs } of view.history([...PastConfigs.recordTypes, 'TopicRecord', 'FaultRecord'])) {
    if (timeMs > cutMs || (record.type === 'FaultRecord' && record.kind === 'cut' && record.sinceMs === cutMs)) break;
    if (record.type === 'TopicRecord') known.topicIds.add(record.topicId);
    known.past.apply(record);
  }
  return known;
}
