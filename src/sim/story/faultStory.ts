import { durationPhrase } from '../../base/text/durations';
import { nodePhrase, type Phrase } from '../../base/text/phrase';
import { type FaultKind, type FaultOf, readFault } from '../model/faults';
import type { FaultRecord } from '../model/records';
import { basicEvent, nodeEvent, nodeOf } from './basicEvents';
import type { StoryEvent } from './event';
import type { StoryFacts } from './facts';

/** The event for the beginning or the end of a fault. Later events report its effects. */
export function faultEvent(record: FaultRecord, facts: StoryFacts): StoryEvent | undefined {
  // `readFault` parses the fault from the first `record`. It passes the remaining arguments to the builder.
  return readFault(faultEventBuilders, record, record, facts);
}

const peerGroupPhrases = {
  controllers: ['the controllers'],
  zookeeper: 'ZooKeeper',
  clients: ['the clients'],
  all: ['all nodes and clients'],
} as const satisfies Readonly<Record<string, Phrase>>;

const zooKeeperFailures = {
  stopped: 'stopped: leaders and ISRs cannot change',
  killed: 'was killed: leaders and ISRs cannot change',
  paused: 'is frozen: leaders and ISRs cannot change',
} as const;

function peerPhrase(other: FaultOf<'cut'>['other'], facts: StoryFacts): Phrase {
  return typeof other === 'number'
    ? nodePhrase(nodeOf(facts, other)?.role ?? 'broker', other)
    : peerGroupPhrases[other];
}

/**
 * In the record, `sinceMs` is null if the fault ends. The first argument of `nodeEvent` and `basicEvent` is the kind of
 * the event; the kind 'loss' includes failed disks. Their last argument is the key by which similar events are grouped,
 * and is not printed. An array is a phrase that can be translated: its text, then the values for {0}, {1} and so on.
 */
const faultEventBuilders: {
  readonly [Kind in FaultKind]: (
    fault: FaultOf<Kind>,
    record: FaultRecord,
    facts: StoryFacts,
  ) => StoryEvent | undefined;
} = {
  'wrong-address': ({ broker, affectedPeer }, { sinceMs }, facts) => {
    const peer: Phrase = affectedPeer === 'brokers' ? ['other brokers'] : ['the controller'];
    return sinceMs === null
      ? nodeEvent('fault', facts, broker, ['no longer gives {0} a wrong address', peer], 'address corrected')
      : nodeEvent('fault', facts, broker, ['advertises an address that {0} cannot reach', peer], 'wrong address');
  },
  'unfound-controller': ({ broker }, { sinceMs }, facts) => {
    const what = sinceMs === null ? 'finds the active controller again' : 'cannot find the active controller';
    return nodeEvent('fault', facts, broker, [what], what);
  },
  'slow-follower': ({ broker }, { sinceMs }, facts) => {
    const what =
      sinceMs === null ? 'fetches from the leaders again' : 'stops fetching from the leaders (slow follower)';
    return nodeEvent('fault', facts, broker, [what], what);
  },
  'failed-dir': ({ broker, dir }, { sinceMs }, facts) =>
    sinceMs === null
      ? nodeEvent('fault', facts, broker, ['{0} works again', dir], 'directory works')
      : nodeEvent('loss', facts, broker, ['{0} fails: the replicas in it are offline', dir], 'directory failed'),
  'full-disk': ({ broker, dir }, { sinceMs }, facts) =>
    sinceMs === null
      ? nodeEvent('fault', facts, broker, ['{0} has free space again', dir], 'disk has space')
      : nodeEvent('fault', facts, broker, ['{0} is full', dir], 'disk full'),
  // A directory goes offline if a write fails because its disk is full.
  'offline-dir': (fault, record, facts) =>
    faultEventBuilders['failed-dir']({ ...fault, kind: 'failed-dir' }, record, facts),
  'unreported-dir': ({ broker, dir }, { sinceMs, struck: wasReported }, facts) => {
    if (wasReported)
      return nodeEvent('fault', facts, broker, ['reports the failure of {0}', dir], 'directory reported');
    if (sinceMs === null) return undefined;
    const what: Phrase = ['cannot report the failure of {0} to the controller', dir];
    return nodeEvent('fault', facts, broker, what, 'directory unreported');
  },
  'pending-shutdown': ({ broker }, { sinceMs }, facts) => {
    if (sinceMs === null) return undefined;
    return nodeEvent('fault', facts, broker, ['waits for the controller to approve its shutdown'], 'shutdown waits');
  },
  'zookeeper-down': ({ process }, { sinceMs, isReplaced }) => {
    if (isReplaced) return undefined;
    const what = sinceMs === null ? 'answers again' : zooKeeperFailures[process];
    return basicEvent('fault', 'ZooKeeper', [what], what);
  },
  'zookeeper-emptied': (_, { sinceMs }) =>
    sinceMs === null
      ? basicEvent('fault', 'ZooKeeper', ['has its earlier data again'], 'data back')
      : basicEvent('loss', 'ZooKeeper', ['has lost all its data'], 'data lost'),
  // With this fault, a learner can watch the replication step by step.
  stepwise: (_, { sinceMs }) => {
    const what = sinceMs === null ? 'fetch immediately again' : 'now fetch step by step';
    return basicEvent('fault', ['followers'], [what], what);
  },
  'catch-up-time': ({ durationMs }, { sinceMs, isReplaced }) => {
    if (isReplaced) return undefined;
    const what: Phrase =
      sinceMs === null
        ? ['catch up at once after a start']
        : ['need {0} to catch up after a start', durationPhrase(durationMs)];
    return basicEvent('config', ['followers'], what, 'time to catch up');
  },
  'catching-up': ({ broker }, { sinceMs }, facts) =>
    sinceMs === null
      ? undefined
      : nodeEvent('node', facts, broker, ['is catching up: it answers, but is not in sync yet'], 'catching up'),
  'open-write': ({ topic, partition, baseOffset }, { sinceMs, struck: isAcknowledged }) => {
    if (sinceMs !== null) return undefined;
    const sentence = isAcknowledged
      ? 'the producer gets its acknowledgement for offset {0}'
      : 'the producer gets no acknowledgement for offset {0}';
    return { ...basicEvent('fault', `${topic}-${partition}`, [sentence, baseOffset], sentence), topic };
  },
  'copy-rate': ({ rate }, { isReplaced }) => {
    if (isReplaced) return undefined;
    const what: Phrase = Number.isFinite(rate)
      ? ['copy at {0} bytes/s outside the ISR', rate]
      : ['copy without a limit'];
    return basicEvent('config', ['followers'], what, 'rate of copies');
  },
  copying: ({ broker }, { sinceMs }, facts) =>
    sinceMs === null
      ? undefined
      : nodeEvent('node', facts, broker, ['begins to copy the records that it lacks'], 'copying'),
  load: ({ topic }, { sinceMs }) => {
    const what = sinceMs === null ? 'its steady load ends' : 'gets a steady load with acks=all';
    return { ...basicEvent('config', topic, [what], what), topic };
  },
  cut: ({ node, other, isOutgoing }, { sinceMs }, facts) => {
    const peer = peerPhrase(other, facts);
    if (sinceMs === null) return nodeEvent('fault', facts, node, ['can reach {0} again', peer], 'link repaired');
    return isOutgoing
      ? nodeEvent('fault', facts, node, ['cannot connect to {0}', peer], 'link cut one way')
      : nodeEvent('fault', facts, node, ['lost the link to {0}', peer], 'link cut');
  },
  delay: ({ node, other, delayMs }, { sinceMs }, facts) => {
    const peer: Phrase = other === 'all' ? ['all brokers and clients'] : peerPhrase(other, facts);
    return sinceMs === null
      ? nodeEvent('fault', facts, node, ['its delay of {1} ms to {0} ends', peer, delayMs], 'delay ended')
      : nodeEvent('fault', facts, node, ['has a delay of {1} ms to {0}', peer, delayMs], 'link delayed');
  },
  'lose-ack': ({ topic, partition }, { sinceMs, struck: wasTriggered }) => {
    const endText = wasTriggered
      ? 'the response to a write is lost: the producer does not get it'
      : 'no more responses will be lost';
    const what = sinceMs === null ? endText : 'the response to its next write will be lost';
    return { ...basicEvent('fault', `${topic}-${partition}`, [what], what), topic };
  },
};
