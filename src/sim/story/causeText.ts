import type { Sentence } from '../../base/text/korean/sentences';
import { english, nodePhrase, type Phrase } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import { type Cause, type DueCause, isByCommand, type LagCause } from '../model/causes';

/** A cause with its preposition: "by kafka-topics --create ..." or "because broker 1 started". */
export function causePhrase(cause: Cause): Phrase {
  // A cause of the kind 'told' comes from an old cluster file (schema version 1). Such files stored causes as text.
  if (isByCommand(cause) || (cause.kind === 'told' && cause.by === 'command'))
    return ['by {0}', commandOrReason(cause)];
  const reason = commandOrReason(cause);
  // The reason of 'leader-imbalance-check' and 'unclean-election-check' is one word: the name of the interval setting.
  return [
    typeof reason === 'string' && !reason.includes(' ') ? 'because of the periodic check ({0})' : 'because {0}',
    reason,
  ];
}

/** Caches the text of the last cause, because one cause may lead to a hundred thousand events. */
let lastCauseText: { readonly cause: Cause; readonly text: string } | undefined;

/** A cause in English. */
export function causeText(cause: Cause): string {
  if (lastCauseText?.cause !== cause) lastCauseText = { cause, text: english(causePhrase(cause)) };
  return lastCauseText.text;
}

/** The command as typed, or the reason of a due event. */
export function commandOrReason(cause: Cause): Phrase {
  if (cause.kind === 'command') return shellText(cause.words);
  return cause.kind === 'due' ? reasonPhrase(cause) : cause.text.replace(/\s+/g, ' ');
}

type Reasons = { readonly [Kind in DueCause['rule']]: (cause: Extract<DueCause, { readonly rule: Kind }>) => Phrase };

function lagReason(sentence: Sentence, { node, config, followerIds }: LagCause): Phrase {
  if (!followerIds) return [sentence, nodeName(node), config.name];
  return ['brokers {0} were behind the leader for longer than {1}', followerIds.join(', '), config.name];
}

/** The reason for each kind of timer (`rule`). `config` is the setting that defines the timer's duration. */
const reasons: Reasons = {
  'session-expired': ({ node, config }) => ['the session of {0} expired ({1})', nodeName(node), config.name],
  'stopped-fetching': (cause) => lagReason('{0} did not fetch for {1}', cause),
  'fell-behind': (cause) => lagReason('{0} was behind the leader for longer than {1}', cause),
  'came-up': ({ node, wasRunning }) => [wasRunning ? '{0} got a new session' : '{0} started', nodeName(node)],
  'caught-up': ({ node, throttled, isThrottleIdle }) => [
    throttled && !isThrottleIdle ? '{0} caught up under a throttle' : '{0} caught up',
    nodeName(node),
  ],
  'disk-full': ({ node, dir }) => ['{0} could not write to {1} (No space left on device)', nodeName(node), dir],
  'dir-reported': ({ node }) => ['{0} reached the controller again', nodeName(node)],
  'dir-unreported': ({ node, dir, config }) => [
    '{0} could not report the failure of {1} within {2}',
    nodeName(node),
    dir,
    config.name,
  ],
  'shutdown-approved': ({ node }) => ['the controller approved the shutdown of {0}', nodeName(node)],
  'shutdown-timed-out': ({ node }) => ['{0} gave up its controlled shutdown', nodeName(node)],
  'start-timed-out': ({ node, config }) => ['{0} could not register within {1}', nodeName(node), config.name],
  'moved-directories': ({ node }) => ['{0} copied replicas into other directories', nodeName(node)],
  fetched: ({ node, partition, fromOffset }) => [
    '{0} fetched {1} from offset {2}',
    nodeName(node),
    partition,
    fromOffset,
  ],
  'load-paused': ({ node }) => ['the followers of {0} fetched its newest records', nodeName(node)],
  'fetched-slowly': ({ node }) => ['{0} fetched over a slow link', nodeName(node)],
  'controller-lost': ({ config }) => ['the leader did not answer for {0}', config.name],
  'first-election': () => ['a majority of the voters started'],
  'leader-imbalance-check': ({ config }) => config.name,
  'unclean-election-check': ({ config }) => config.name,
  retention: ({ node, config }) => ['{0} looked for old segments ({1})', nodeName(node), config.name],
  'size-limit': ({ node, config }) => ['{0} looked for logs that are too large ({1})', nodeName(node), config.name],
  compaction: ({ node, config }) => ['the cleaner of {0} looked for dirty logs ({1})', nodeName(node), config.name],
  'offset-retention': ({ node, config }) => [
    '{0} looked for offsets older than offsets.retention.minutes ({1})',
    nodeName(node),
    config.name,
  ],
  'request-forwarded': ({ node, apiKey }) => ['{0} retried an earlier {1} request', nodeName(node), apiKey],
  'shell-session-expired': () => ['the session of a zookeeper-shell expired'],
  'transaction-overdue': ({ transactionalId, config }) => [
    'the transaction of {0} was open for longer than {1}',
    transactionalId,
    config.name,
  ],
  'transaction-markers': ({ transactionalId }) => [
    'the coordinator could write the transaction markers of {0}',
    transactionalId,
  ],
  'transaction-ended': ({ transactionalId }) => [
    'the coordinator could store the end of the transaction of {0}',
    transactionalId,
  ],
  'transaction-replicated': ({ transactionalId }) => ['the transaction state of {0} was replicated', transactionalId],
  'transaction-not-replicated': ({ transactionalId }) => [
    'the transaction state of {0} was not replicated in time',
    transactionalId,
  ],
  'transaction-loaded': ({ transactionalId }) => ['the new coordinator of {0} read its log', transactionalId],
  'transaction-id-expired': ({ config }) => [
    'a transactional id was not used for {0} ({1})',
    config.name,
    config.value,
  ],
  'members-missing': ({ group }) => ['members of group {0} did not join in time', group],
  'members-silent': ({ group, sessionTimeoutMs }) => [
    'a member of group {0} sent no heartbeat for its session.timeout.ms ({1})',
    group,
    sessionTimeoutMs,
  ],
  'assignments-missing': ({ group }) => ['the leader of group {0} did not send its assignment in time', group],
  'assignments-unreplicated': ({ group }) => ['the assignments of group {0} were not replicated in time', group],
  'group-loaded': ({ group }) => ['the new coordinator loaded group {0}', group],
  'partitions-unreleased': ({ group }) => ['a member of group {0} did not release its partitions in time', group],
  load: () => ['the steady load wrote'],
  scheduled: ({ words }) => shellText(words),
  'time-passed': () => ['time passed'],
};

function reasonPhrase(cause: DueCause): Phrase {
  const reason = reasons[cause.rule] as (cause: DueCause) => Phrase;
  return reason(cause);
}

/** The reason of a due event, in English. */
export function reasonOf(cause: DueCause): string {
  return english(reasonPhrase(cause));
}

function nodeName({ role, id }: { readonly role: 'broker' | 'controller'; readonly id: number }): Phrase {
  return nodePhrase(role, id);
}
