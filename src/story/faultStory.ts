import { type FaultKind, type FaultOf, type FaultRecord, readFault } from '../model/faults';
import type { Phrase } from '../text/phrase';
import type { Told } from './event';
import type { StoryFacts } from './facts';
import { nodeOf, nodePhrase, ofNode, plain } from './told';

/** The text for a fault's beginning or end. Later events report its effects. */
export function faultTold(record: FaultRecord, facts: StoryFacts): Told {
  return readFault(sentences, record, record, facts)!;
}

const linkGroups = {
  controllers: ['the controllers'],
  zookeeper: 'ZooKeeper',
  clients: ['the clients'],
  all: ['all nodes and clients'],
} as const satisfies Readonly<Record<string, Phrase>>;

function peerPhrase(other: FaultOf<'cut'>['other'], facts: StoryFacts): Phrase {
  return typeof other === 'number' ? nodePhrase(nodeOf(facts, other)?.role ?? 'broker', other) : linkGroups[other];
}

/** The text for each kind of fault. */
const sentences: {
  readonly [Kind in FaultKind]: (fault: FaultOf<Kind>, record: FaultRecord, facts: StoryFacts) => Told;
} = {
  'wrong-address': ({ broker, misleads }, { sinceMs }, facts) => {
    const whom: Phrase = misleads === 'brokers' ? ['other brokers'] : ['the controller'];
    return sinceMs === null
      ? ofNode('fault', facts, broker, ['no longer gives {0} a wrong address', whom], 'address corrected')
      : ofNode('fault', facts, broker, ['advertises an address that {0} cannot reach', whom], 'wrong address');
  },
  'slow-follower': ({ broker }, { sinceMs }, facts) => {
    const what =
      sinceMs === null ? 'fetches from the leaders again' : 'stops fetching from the leaders (slow follower)';
    return ofNode('fault', facts, broker, [what], what);
  },
  'failed-dir': ({ broker, dir }, { sinceMs }, facts) =>
    sinceMs === null
      ? ofNode('fault', facts, broker, ['{0} works again', dir], 'directory works')
      : ofNode('loss', facts, broker, ['{0} fails: the replicas in it are offline', dir], 'directory failed'),
  'full-disk': ({ broker, dir }, { sinceMs }, facts) =>
    sinceMs === null
      ? ofNode('fault', facts, broker, ['{0} has free space again', dir], 'disk has space')
      : ofNode('fault', facts, broker, ['{0} is full', dir], 'disk full'),
  'offline-dir': (fault, record, facts) => sentences['failed-dir']({ ...fault, kind: 'failed-dir' }, record, facts),
  stepwise: (_, { sinceMs }) => {
    const what = sinceMs === null ? 'fetch at once again' : 'now fetch one at a time';
    return plain('fault', ['followers'], [what], what);
  },
  cut: ({ node, other, isOutgoing }, { sinceMs }, facts) => {
    const whom = peerPhrase(other, facts);
    if (sinceMs === null) return ofNode('fault', facts, node, ['can reach {0} again', whom], 'link repaired');
    return isOutgoing
      ? ofNode('fault', facts, node, ['cannot connect to {0}', whom], 'link cut one way')
      : ofNode('fault', facts, node, ['lost the link to {0}', whom], 'link cut');
  },
  delay: ({ node, other, delayMs }, { sinceMs }, facts) => {
    const whom: Phrase = other === 'all' ? ['all brokers and clients'] : peerPhrase(other, facts);
    return sinceMs === null
      ? ofNode('fault', facts, node, ['its delay of {1} ms to {0} ends', whom, delayMs], 'delay ended')
      : ofNode('fault', facts, node, ['has a delay of {1} ms to {0}', whom, delayMs], 'link delayed');
  },
  'lose-ack': ({ topic, partition }, { sinceMs, struck }) => {
    const ended = struck
      ? 'the answer to a write is lost: the producer does not get it'
      : 'no more answers will be lost';
    const what = sinceMs === null ? ended : 'the answer to its next write will be lost';
    return { ...plain('fault', `${topic}-${partition}`, [what], what), topic };
  },
};
