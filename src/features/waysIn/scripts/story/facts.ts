import type { Phrase } from '../../../../base/text/phrase';
import type { DueCause } from '../../../../sim/model/causes';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { isConsideredAlive } from '../../../../sim/model/liveness';
import type { Span } from './change';
import { nodesInWords, timeInWords } from './wording';

// A question stands alone in a review and in the class report. So it repeats what earlier steps have done.

/** What is wrong at the earlier moment with the brokers of these replicas, and with the whole cluster. */
export function troubleFacts(span: Span, replicas: readonly number[]): readonly Phrase[] {
  const { state, faults, zooKeeper } = span.before;
  const brokers = state.nodes.filter(({ id }) => replicas.includes(id));
  const down = brokers.filter((node) => node.process !== 'running' && !isConsideredAlive(node));
  const facts: Phrase[] = [];
  if (down.length > 0) facts.push([down.length === 1 ? '{0} is down.' : '{0} are down.', nodesInWords(down)]);
  for (const node of brokers)
    if (node.process !== 'running' && isConsideredAlive(node)) facts.push(unnoticedFact(span, node));
  for (const name of faults) {
    const [kind, target] = name.split(' ');
    if (kind === 'slow-follower' && replicas.includes(Number(target))) facts.push(slowFact(span, name, target!));
    else if (kind !== 'slow-follower' && !name.startsWith('zookeeper-'))
      facts.push(['The fault "{0}" is active.', name]);
  }
  if (zooKeeper === 'stopped' && faults.includes('zookeeper-down')) facts.push(['{0} is down.', 'ZooKeeper']);
  else if (state.controllerId === undefined && down.length < brokers.length)
    facts.push(['The cluster has no active controller.']);
  return facts;
}

/** Less than this time is no part of a lesson. */
const noticeableMs = 1000;

function unnoticedFact({ before }: Span, { id, process, processSinceMs }: ClusterNode): Phrase {
  const ms = before.state.nowMs - processSinceMs;
  const when: Phrase = ms < noticeableMs ? ['a moment'] : timeInWords(ms);
  if (process === 'paused') return ['Broker {0} froze {1} ago, and still has its session.', id, when];
  return ['Broker {0} went down {1} ago, and still has its session.', id, when];
}

function slowFact({ before }: Span, fault: string, id: string): Phrase {
  const ms = before.state.nowMs - before.details.faultsSinceMs.get(fault)!;
  return ms < noticeableMs
    ? ['Broker {0} is a slow follower, and fetches nothing.', id]
    : ['Broker {0} is a slow follower, and has fetched nothing for {1}.', id, timeInWords(ms)];
}

const decidingTimers: readonly DueCause['rule'][] = [
  'session-expired',
  'stopped-fetching',
  'fell-behind',
  'controller-lost',
  'leader-imbalance-check',
  'unclean-election-check',
];

/** The settings of the timers that have changed a leader or an ISR between the two moments. */
export function timerFacts({ view, before }: Span): readonly Phrase[] {
  const values = new Map<string, string>();
  for (const { first } of view.events.groupedSince(before.state.nextOffset)) {
    const { cause } = first;
    if (cause.kind === 'due' && 'config' in cause && decidingTimers.includes(cause.rule))
      values.set(cause.config.name, cause.config.value);
  }
  return [...values].map(([name, value]) => ['The setting {0} is {1}.', name, value]);
}
