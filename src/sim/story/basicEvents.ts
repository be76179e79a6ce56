import { english, nodePhrase, type Phrase } from '../../base/text/phrase';
import type { EventKind } from '../model/event';
import type { StoryEvent } from './event';
import type { StoryFacts } from './facts';

/**
 * Creates an entry of `kafka-lab events` that has no topic. Events with the same `kind` and `groupKey` may be shown as
 * one group.
 * @param what the text that says what happened to the subject
 */
export function basicEvent(kind: EventKind, subject: Phrase, what: Phrase, groupKey: string): StoryEvent {
  return { kind, topic: '', groupKey: `${kind} ${groupKey}`, subject: () => subject, what: () => what };
}

/** An event about a whole topic, not about one of its partitions. */
export function topicEvent(topic: string, what: Phrase): StoryEvent {
  return { ...basicEvent('topic', ['topic {0}', topic], what, groupKeyOf(what)), topic };
}

/** An event about a node. `facts` is the cluster's state before the record that the event describes. */
export function nodeEvent(kind: EventKind, facts: StoryFacts, id: number, what: Phrase, groupKey: string): StoryEvent {
  return { ...basicEvent(kind, nodePhrase(nodeOf(facts, id)?.role ?? 'broker', id), what, groupKey), node: id };
}

/** A node as it was before the record that is being described. */
export function nodeOf(facts: StoryFacts, id: number) {
  return facts.nodes().find((node) => node.id === id);
}

/** "broker 1", "brokers 1, 2", or "nobody". */
export function brokersPhrase(ids: readonly number[]): Phrase {
  if (ids.length === 0) return ['nobody'];
  return [ids.length === 1 ? 'broker {0}' : 'brokers {0}', ids.join(', ')];
}

/** The `groupKey` of events that say the same. It only joins the events of one cause, which one release has written. */
export const groupKeyOf = (what: Phrase): string => english(what);
