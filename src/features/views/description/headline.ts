import { parsePartitionName } from '../../../base/protocol/topicPartition';
import type { Phrase } from '../../../base/text/phrase';
import { countPhrase, nodePhrase } from '../../../base/text/phrase';
import { leaderLog, openTransactions, transactionalBatches } from '../../../sim/log/read';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { lastingFaults } from '../../common/command/cluster/lastingFaults';
import { byPartitionName } from '../../common/command/cluster/partitionKeys';
import { creationProblems, internalTopicTraps } from '../../common/findings/internalTopics';
import { offsetProblems } from '../../common/findings/offsetProblems';
import { nodeObstacle } from '../../common/obstacles/nodeObstacles';
import type { AlikePartitions, EffectGroup, Scope, SomePartitions } from './description';
import {
  describePartitions,
  effectGroups,
  inScope,
  internalGroups,
  partitionCount,
  partitionNames,
  usersTopics,
} from './description';
import type { PartitionEffect } from './effect';
import { fails, isUnavailable } from './effect';
import type { Forecast } from './forecast';
import { isHarmful } from './forecast';
import { adviceForMistakes, answersClients } from './reach';
import { effectSentence, subjectOf, toneOf } from './wording';

// The first line of `status`, `watch` and `explain`.

export interface Headline {
  readonly text: Phrase;
  readonly tone: 'bad' | 'warning' | 'good';
  /** What it says, so that a screen does not say it again. */
  readonly says: PartitionEffect | 'several-effects' | 'coming-harm' | 'no-broker' | Reservation['kind'];
  /** The number of partitions that it is about. */
  readonly count: number;
}

/** All that a screen prints about the partitions that the user has asked about. */
export interface Description {
  readonly scope: Scope;
  readonly partitions: readonly AlikePartitions[];
  /** The troubles of Kafka's own topics, unless the scope selects them. */
  readonly internal: readonly EffectGroup[];
  readonly forecast: Forecast;
  readonly headline: Headline;
}

export function descriptionOf(view: StoredCluster, forecast: Forecast, scope = usersTopics): Description {
  const all = describePartitions(view);
  const facts = { scope, forecast, partitions: inScope(all, scope), internal: internalGroups(all, scope) };
  return { ...facts, headline: headlineOf(view, facts) };
}

/** A trouble of the cluster that the partitions do not show. */
interface Reservation {
  readonly kind: 'no-controller' | 'absent-node' | 'displaced' | 'other';
  readonly text: Phrase;
}

const other = (text: Phrase): Reservation => ({ kind: 'other', text });

type Facts = Omit<Description, 'headline'>;

function headlineOf(view: StoredCluster, facts: Facts): Headline {
  const { partitions, forecast, scope } = facts;
  const total = partitionCount(partitions);
  const share = (some: SomePartitions): Phrase => {
    const count = partitionCount(some);
    if (count <= 2) return subjectOf(some);
    return count === total ? ['All {0} partitions', total] : ['{0} of {1} partitions', count, total];
  };
  const groups = effectGroups(partitions);
  const failing = groups.filter(({ effect }) => fails(effect));
  if (failing.length > 1) return summaryOf(failing, share);
  const harmed = new Map(
    inScope(forecast.changes.filter(isHarmful), scope).map((each) => [partitionNames([each])[0], each]),
  );
  if (failing.length === 0 && harmed.size > 0) {
    const changes = [...harmed.values()];
    const willFail = inScope(forecast.changes, scope).some(({ effects }) => effects && fails(effects.after));
    const [one, several] = willFail
      ? (['{0} takes writes, but not for long.', '{0} take writes, but not for long.'] as const)
      : (['{0} takes writes, but will lose records.', '{0} take writes, but will lose records.'] as const);
    return {
      text: [harmed.size === 1 ? one : several, share(changes)],
      tone: 'bad',
      says: 'coming-harm',
      count: harmed.size,
    };
  }
  const [worst] = groups;
  if (!worst) return calmHeadline(view, facts);
  const [{ effect }, count] = [worst, partitionCount(worst.partitions)];
  const sentence = effectSentence(effect, share(worst.partitions), count);
  const works = !fails(effect) && clientsTrouble(view, facts) === undefined;
  const state: Phrase = works ? ['{0} Writes and reads work.', sentence] : sentence;
  const lostCount = lostRecordCount(view, facts);
  const text: Phrase = lostCount > 0 ? ['{0} Lost: {1}.', state, countPhrase(lostCount, 'record')] : state;
  return { text, tone: lostCount > 0 ? 'bad' : toneOf(effect), says: effect, count };
}

/** Counts all partitions that fail. The rows below the first line have each effect. */
function summaryOf(failing: readonly EffectGroup[], share: (some: SomePartitions) => Phrase): Headline {
  const all = failing.flatMap(({ partitions }) => partitions);
  const unavailable = all.filter(({ effect }) => isUnavailable(effect));
  const [count, unavailableCount] = [partitionCount(all), partitionCount(unavailable)];
  const headline = { tone: 'bad', says: 'several-effects', count } as const;
  if (unavailableCount === 0) return { ...headline, text: ['{0} refuse or delay writes with acks=all.', share(all)] };
  if (unavailableCount === count)
    return { ...headline, text: ['{0} are unavailable for writes and reads.', share(all)] };
  const sentence =
    unavailableCount === 1
      ? '{0} is unavailable, and acks=all fails or waits in {1} more.'
      : '{0} are unavailable, and acks=all fails or waits in {1} more.';
  return { ...headline, text: [sentence, share(unavailable), count - unavailableCount] };
}

/** Healthy partitions do not make a healthy cluster, so the line names the worst of its other troubles. */
function calmHeadline(view: StoredCluster, facts: Facts): Headline {
  const { partitions } = facts;
  const count = partitionCount(partitions);
  if (!view.nodes().some(isBroker))
    return { text: ['No broker has started yet.'], tone: 'warning', says: 'no-broker', count };
  const serious = lossOf(view, facts) ?? clientsTrouble(view, facts);
  const trouble = serious ?? mildTrouble(view, facts);
  const state = healthClause(view, partitions);
  if (!trouble) return { text: ['{0}.', state], tone: 'good', says: 'healthy', count };
  return {
    text: [count > 0 ? '{0}, but {1}.' : '{0}, and {1}.', state, trouble.text],
    tone: serious ? 'bad' : 'warning',
    says: trouble.kind,
    count,
  };
}

function healthClause(view: StoredCluster, partitions: SomePartitions): Phrase {
  const count = partitionCount(partitions);
  if (count > 0)
    return count === 1 ? ['{0} is healthy', subjectOf(partitions)] : ['All {0} partitions are healthy', count];
  return [knowledgeOf(view)?.facts.topics === 'missing' ? 'No topic was imported' : 'There is no topic to use'];
}

function lostRecordCount(view: StoredCluster, { scope: { hasTopic, partition } }: Facts): number {
  let sum = 0;
  for (const [name, count] of byPartitionName(view, view.ledger.lostCounts(hasTopic))) {
    if (partition === undefined || parsePartitionName(name)!.partition === partition) sum += count;
  }
  return sum;
}

function lossOf(view: StoredCluster, facts: Facts): Reservation | undefined {
  const count = lostRecordCount(view, facts);
  if (count === 0) return undefined;
  return other(count === 1 ? ['1 acknowledged record is lost'] : ['{0} acknowledged records are lost', count]);
}

/** What can make clients fail, although the partitions answer. */
function clientsTrouble(view: StoredCluster, { internal }: Facts): Reservation | undefined {
  const isControllerKnown = (knowledgeOf(view)?.facts.activeController ?? 'read') === 'read';
  if (isControllerKnown && !view.controller.isAvailable(view))
    return { kind: 'no-controller', text: ['no controller is active'] };
  if (internal.some(({ effect }) => fails(effect))) return other(["writes to Kafka's own topics fail or wait"]);
  if (creationProblems(view, offsetsTopic).length > 0) return other(['consumer groups cannot read']);
  const unreachable = view
    .nodes()
    .find((node) => isBroker(node) && node.process === 'running' && !answersClients(view, node.id));
  return unreachable && other(['clients cannot reach broker {0}', unreachable.id]);
}

function mildTrouble(view: StoredCluster, { partitions, internal, scope }: Facts): Reservation | undefined {
  const absent = view.nodes().find(({ id }) => nodeObstacle(view, id));
  if (absent) {
    const isCutOff = nodeObstacle(view, absent.id)!.kind === 'blocked-heartbeats';
    const sentence = isCutOff ? 'the heartbeats of {0} do not arrive' : 'the cluster lacks {0}';
    return { kind: 'absent-node', text: [sentence, nodePhrase(absent.role, absent.id)] };
  }
  if (adviceForMistakes(view)) return other(['the compose file has a mistake']);
  const deleting = view.topics().find((topic) => topic.deleting && scope.hasTopic(topic.name));
  if (deleting) return other(['the deletion of {0} has not ended', deleting.name]);
  const offset = offsetProblems(view).find(({ topic }) => scope.hasTopic(topic));
  if (offset) return other(['the offset of group {0} has a problem', offset.group]);
  const grown = [...internalTopicTraps(view, false)].find(({ kind }) => kind === 'grown');
  if (grown) return other(['{0} has got more partitions', grown.topic]);
  if (hasOpenTransaction(view, partitions)) return other(['an open transaction stops consumers with read_committed']);
  if (lastingFaults(view).length > 0) return other(['a fault is active']);
  if (internal.length > 0) return other(["Kafka's own topics lack replicas"]);
  const displaced = partitions.filter(({ leader, replicas }) => leader !== replicas[0]);
  if (displaced.length === 0) return undefined;
  return { kind: 'displaced', text: ['the preferred leader does not lead {0}', subjectOf(displaced)] };
}

function hasOpenTransaction(view: StoredCluster, some: SomePartitions): boolean {
  if (view.transactions().length === 0) return false;
  const withLogs = view.partitionIdsWithLogs();
  return some.some(({ topic: name, numbers }) => {
    const topic = view.topic(name)!;
    return numbers
      .filter((number) => withLogs.has(`${topic.topicId}-${number}`))
      .map((number) => view.partition(topic, number)!)
      .some((each) => openTransactions(transactionalBatches(view, each, leaderLog(view, each))).size > 0);
  });
}
