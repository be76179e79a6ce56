import type { Message, Phrase } from '../../../base/text/phrase';

type SubjectKind = 'partition' | 'topic' | 'broker' | 'node' | 'cluster';

/** What an event has happened to, and the words that follow "has". */
const wordings = {
  'unclean election': ['partition', ['had an unclean election']],
  'clean election': ['partition', ['had a clean election']],
  'preferred election': ['partition', ['had a preferred election']],
  'manual election': ['partition', ['got its leader from kafka-leader-election']],
  election: ['partition', ['had a change of leader']],
  'isr shrink': ['partition', ['lost a member of its ISR']],
  'isr growth': ['partition', ['gained a member of its ISR']],
  outage: ['partition', ['been without a leader']],
  'controller change': ['node', ['become the active controller']],
  'fenced controller': ['broker', ['been rejected as an outdated controller']],
  'fenced broker': ['broker', ['been fenced']],
  'expired session': ['broker', ['lost its registration']],
  truncation: ['partition', ['had the log of a replica truncated']],
  'lost disk': ['broker', ['lost a disk']],
  'power failure': ['node', ['had a power failure']],
  throttle: ['topic', ['had a replication throttle']],
  'lost answer': ['cluster', ['lost an answer to a producer']],
  'zookeeper outage': ['cluster', ['been without ZooKeeper']],
  'zookeeper data loss': ['cluster', ['lost its data in ZooKeeper']],
  restart: ['node', ['been restarted']],
  'topic deletion': ['topic', ['been deleted']],
  'unthrottled copy': ['partition', ['been copied without a throttle']],
  'isr below minimum': ['partition', ['had fewer in-sync replicas than min.insync.replicas']],
  kill: ['node', ['been killed']],
} as const satisfies Readonly<Record<string, readonly [SubjectKind, Message]>>;

/** An event without a row above does not compile. */
interface WordedEvent {
  readonly name: keyof typeof wordings;
  readonly subjectName: string;
}

function subjectOf({ name, subjectName }: WordedEvent): Phrase {
  const [kind] = wordings[name];
  if (kind === 'cluster') return ['the cluster'];
  if (subjectName === '') return [`a ${kind}`];
  return kind === 'broker' || kind === 'node' ? [`${kind} {0}`, subjectName] : subjectName;
}

/** Such as "number of times that orders-0 has had a change of leader". */
export function eventLabel(filter: WordedEvent): Phrase {
  return ['number of times that {0} has {1}', subjectOf(filter), wordings[filter.name][1]];
}

/** Such as "payments has been without a leader, which must not happen". */
export function eventMessage(filter: WordedEvent, hasHappened: boolean, hasPassed: boolean): Phrase {
  const [kind, what] = wordings[filter.name];
  const subject = subjectOf(filter);
  if (hasHappened) return [hasPassed ? '{0} has {1}' : '{0} has {1}, which must not happen', subject, what];
  if (filter.subjectName === '' && kind !== 'cluster')
    return [hasPassed ? 'no {0} has {1}' : 'no {0} has {1} yet', [kind], what];
  return [hasPassed ? '{0} has never {1}' : '{0} has not {1} yet', subject, what];
}
