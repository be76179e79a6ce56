import type { Message, Phrase } from '../../base/text/phrase';
import type { DecidingConfig, Reason } from '../model/reasons';
import { brokersPhrase } from './basicEvents';

// The sentences of reasons. They follow a sentence that says what has changed, and they are in the past tense, so they
// stay true later. With short ids, each fits a row of 80 columns that is indented by two.

/**
 * How much a sentence matters. A `rule` has decided the change. A `detail` completes it. A `plain` one says what a
 * reader expects, and an `obvious` one only repeats the command.
 */
export type ReasonRank = (typeof ranks)[number];

const ranks = ['rule', 'detail', 'plain', 'obvious'] as const;

type RankedSentence = readonly [rank: ReasonRank, text: Phrase];

/**
 * The sentences for the reasons of a change, the most important first. A short screen leaves out the last ones.
 * @param lastRank the least important kind of sentence that is wanted
 */
export function reasonSentences(reasons: readonly Reason[], lastRank: ReasonRank = 'plain'): readonly Phrase[] {
  const all = joinedByBrokers(reasons).flatMap((reason) => [...sentencesOf(reason)]);
  const wanted = ranks.slice(0, ranks.indexOf(lastRank) + 1);
  return wanted.flatMap((wantedRank) => all.filter(([rank]) => rank === wantedRank).map(([, text]) => text));
}

/** Reasons that differ only in their brokers become one. */
function joinedByBrokers(reasons: readonly Reason[]): readonly Reason[] {
  const joined = new Map<string, Reason>();
  for (const reason of reasons) {
    const key = JSON.stringify({ ...reason, brokers: undefined });
    const earlier = joined.get(key);
    if (earlier && 'brokers' in earlier && 'brokers' in reason) {
      joined.set(key, { ...reason, brokers: [...new Set([...earlier.brokers, ...reason.brokers])] });
    } else joined.set(key, reason);
  }
  return [...joined.values()];
}

function sentencesOf(reason: Reason): Iterable<RankedSentence> {
  return (sentences[reason.kind] as (reason: Reason) => Iterable<RankedSentence>)(reason);
}

type Sentences = {
  readonly [Kind in Reason['kind']]: (reason: Reason & { readonly kind: Kind }) => Iterable<RankedSentence>;
};

const sentences: Sentences = {
  // A new leader

  *'first-leader'({ leader, replicas, isUnnoticed }) {
    if (replicas.length === 1) yield ['rule', ['Broker {0} was the only replica.', leader]];
    else if (leader === replicas[0]) {
      yield [
        'rule',
        ['Broker {0} was the first of the replicas {1} when the partition was created.', leader, replicas.join()],
      ];
    } else {
      yield ['rule', ['Broker {0} was the first of the replicas {1} that was online.', leader, replicas.join()]];
    }
    yield* unnoticedFailure(leader, isUnnoticed);
  },
  *preferred({ leader, replicas, isUnnoticed }) {
    yield [
      'rule',
      ['Broker {0} was the preferred leader (first of the replicas {1}) and in sync.', leader, replicas.join()],
    ];
    yield* unnoticedFailure(leader, isUnnoticed);
  },
  *'first-in-isr'({ leader, replicas, candidates, passedOver, isUnnoticed }) {
    if (replicas.length === 1) yield ['plain', ['Broker {0} was the only replica.', leader]];
    else {
      yield [
        'rule',
        ['Broker {0} was the first of the replicas {1} that was online and in the ISR.', leader, replicas.join()],
      ];
    }
    yield* passedOverSentence(passedOver, 'ISR');
    yield* unnoticedFailure(leader, isUnnoticed);
    if (candidates[0] !== leader) {
      yield ['detail', ['The order of Replicas counts, not that of Isr ({0}).', candidates.join()]];
    }
  },
  *'first-in-elr'({ leader, replicas, passedOver, isUnnoticed }) {
    if (replicas.length === 1) yield ['plain', ['Broker {0} was the only replica.', leader]];
    else {
      yield [
        'rule',
        ['Broker {0} was the first of the replicas {1} that was online and in the ELR.', leader, replicas.join()],
      ];
    }
    yield* passedOverSentence(passedOver, 'ELR');
    yield* unnoticedFailure(leader, isUnnoticed);
    // A broker that has just lost its power is still in the ELR.
    if (!isUnnoticed && replicas.length > 1) {
      yield ['detail', ['The ISR was empty, and eligible replicas (ELR) have every committed record.']];
    }
  },
  *'last-known-leader'({ leader, passedOver, isUnnoticed }) {
    yield ['rule', ['The ISR and the ELR were empty, and broker {0} was the last known leader.', leader]];
    if (passedOver.length > 0) {
      yield ['rule', ['{0} came before it, but the last known leader goes first.', subject(passedOver)]];
    }
    yield* unnoticedFailure(leader, isUnnoticed);
    yield ['detail', ['It may have lost records in its failure, so the election was unclean.']];
  },
  *'first-online'({ leader, replicas, allowedBy, isUnnoticed }) {
    yield [
      'rule',
      ['Broker {0} won as the first online replica of {1}, not by the longest log.', leader, replicas.join()],
    ];
    yield* unnoticedFailure(leader, isUnnoticed);
    yield [
      'detail',
      allowedBy === 'setting'
        ? ['No in-sync replica was online, and unclean.leader.election.enable was true.']
        : ['No in-sync replica was online, and an unclean election was requested.'],
    ];
  },

  // The timers of elections

  'leader-imbalance-check': ({ config }) => [
    ['rule', ['The controller checks every {0} ({1}).', ['{0} s', config.value], config.name]],
  ],
  'unclean-election-check': ({ config }) => [
    ['rule', ['An unclean election runs every {0} ({1}).', timeOf(config), config.name]],
  ],
  'first-imbalance-check': () => [['rule', ['A new controller checks the leaders a few seconds after its election.']]],

  // The ISR and the ELR

  stopped: ({ brokers }) => [['obvious', ['{0} had shut down.', subject(brokers)]]],
  unregistered: ({ brokers }) => [
    ['detail', ['The controller no longer saw {0} in the cluster.', brokersPhrase(brokers)]],
  ],
  restarted: ({ brokers }) => [['detail', ['{0} had restarted, and had to catch up again.', subject(brokers)]]],
  'dir-failed': ({ brokers }) => [
    ['detail', ["The replica's log directory on {0} had failed.", brokersPhrase(brokers)]],
  ],
  reassigned: ({ brokers }) => [['plain', ['A reassignment had removed the replica on {0}.', brokersPhrase(brokers)]]],
  'topic-deleted': () => [['plain', ['The deletion of the topic had taken its replicas offline.']]],
  'session-expired': ({ brokers, config }) => [
    ['rule', ['No heartbeat had come from {0} for {1} ({2}).', brokersPhrase(brokers), timeOf(config), config.name]],
  ],
  lagged: ({ brokers, config }) => [
    ['rule', ['{0} had not caught up for {1} ({2}).', subject(brokers), timeOf(config), config.name]],
  ],
  'caught-up': ({ brokers }) => [['plain', ['{0} had caught up with the leader.', subject(brokers)]]],
  'forced-into-isr': ({ brokers }) => [
    ['rule', ['The cancelled reassignment put {0} into the ISR, although it was behind.', brokersPhrase(brokers)]],
  ],
  'below-min-isr': ({ brokers, minIsr }) => [
    ['detail', ['{0} joined the ELR, because the ISR fell below its minimum of {1}.', subject(brokers), minIsr]],
    ['plain', ['Such an ISR commits nothing, so a replica that leaves it may still lead.']],
  ],
  'min-isr-reached': ({ brokers, minIsr }) => [
    ['detail', ['{0} left the ELR, because the ISR had its minimum of {1} again.', subject(brokers), minIsr]],
  ],
  'unclean-shutdown': ({ brokers }) => [
    ['detail', ['{0} left the ELR, because an unclean shutdown can lose records.', subject(brokers)]],
  ],
  'elr-disabled': ({ brokers }) => [['detail', ['{0} left the ELR, because that feature was off.', subject(brokers)]]],

  // The high watermark

  'watermark-after-fetch': ({ brokers }) => [
    ['rule', ['It had waited until a fetch showed that {0} had the records.', brokersPhrase(brokers)]],
  ],
  'watermark-after-shrink': ({ brokers }) => [
    ['rule', ['It waits only for the ISR, and {0} had left the ISR.', brokersPhrase(brokers)]],
  ],
  'watermark-after-write': ({ brokers }) => [
    ['rule', ['{0} had left the ISR, but this release moves it only with a write.', subject(brokers)]],
  ],
  'watermark-at-min-isr': ({ brokers, minIsr }) => [
    ['rule', ['It needs at least {1} replicas in the ISR, and {0} had just joined.', brokersPhrase(brokers), minIsr]],
  ],
  'watermark-in-isr': ({ isr }) => [['rule', ['The whole ISR ({0}) had the records.', isr.join()]]],

  // A truncation

  *diverged({ broker, leader, offset, isLeaderShorter, writers }) {
    yield [
      'rule',
      isLeaderShorter
        ? ['The log of the leader, broker {0}, ended at offset {1}.', leader, offset]
        : ['The leader, broker {0}, had other records from offset {1} on.', leader, offset],
    ];
    const [first] = writers;
    if (!first) return;
    if (writers.length > 1) {
      const leaders = brokersPhrase([...new Set(writers.map((each) => each.leader))]);
      const epochs = writers.map(({ epoch }) => epoch).join(', ');
      yield [
        'rule',
        ['Broker {0} had received the removed records in the epochs {2}, led by {1}.', broker, leaders, epochs],
      ];
    } else if (first.leader === broker) {
      yield ['rule', ['Broker {0} had written the removed records as the leader in epoch {1}.', broker, first.epoch]];
    } else {
      yield [
        'rule',
        [
          'Broker {0} had the removed records from broker {1}, the leader in epoch {2}.',
          broker,
          first.leader,
          first.epoch,
        ],
      ];
    }
  },

  // A new controller

  *'controller-race'({ candidates }) {
    yield ['rule', ['The first broker that creates the znode /controller becomes the controller.']];
    yield* chanceAmong(candidates, ['No other broker could try.']);
  },
  *'controller-vote'({ candidates }) {
    yield ['rule', ['A majority of the voters elects one whose metadata log is up to date.']];
    yield* chanceAmong(candidates, ['No other voter could win.']);
  },
  *'controller-resigned'({ formerController, candidates }) {
    yield ['rule', ['Node {0} had resigned, so the voters elected a successor without a timeout.', formerController]];
    yield* chanceAmong(candidates, ['No other voter could win.']);
  },
  'majority-returned': () => [['rule', ['The controller had its majority back before it had to resign.']]],
  migration: () => [['rule', ['In a migration, the leader of the KRaft quorum takes over from the brokers.']]],
};

/** "Broker 1" or "Brokers 1, 2", at the start of a sentence. */
function subject(ids: readonly number[]): Phrase {
  return [ids.length === 1 ? 'Broker {0}' : 'Brokers {0}', ids.join(', ')];
}

/** The exact value of a setting in ms. */
function timeOf({ value }: DecidingConfig): Phrase {
  return ['{0} s', Number(value) / 1000];
}

function* passedOverSentence(ids: readonly number[], list: 'ISR' | 'ELR'): Iterable<RankedSentence> {
  if (ids.length === 0) return;
  const sentence =
    ids.length === 1 ? '{0} came before it, but was not in the {1}.' : '{0} came before it, but were not in the {1}.';
  yield ['rule', [sentence, subject(ids), list]];
}

function* unnoticedFailure(leader: number, isUnnoticed: true | undefined): Iterable<RankedSentence> {
  if (isUnnoticed) yield ['detail', ['The controller had not noticed yet that broker {0} was down too.', leader]];
}

function* chanceAmong(candidates: readonly number[], withoutRival: Message): Iterable<RankedSentence> {
  yield [
    'rule',
    candidates.length > 1
      ? ['In Kafka, it is chance whether {0} or {1} wins.', candidates.slice(0, -1).join(', '), candidates.at(-1)!]
      : withoutRival,
  ];
}
