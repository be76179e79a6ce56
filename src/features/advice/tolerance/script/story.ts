import type { Sentence } from '../../../../base/text/korean/sentences';
import { andMore, joinPhrases, type Message, type Phrase, type Translator } from '../../../../base/text/phrase';
import { noLeader } from '../../../../sim/model/cluster';
import { isIsrTooSmall } from '../../../../sim/model/partitionHealth';
import { isServed, misleadingBroker } from '../model/goals';
import { isReverseOf, linksOf } from '../model/links';
import { activeLeader, idsOf, isUp, nodeOf, type SmallCluster, storeId } from '../model/smallCluster';
import { isFollowedByMajority, smallControllerOf } from '../model/smallControllers';
import { countsAsFailure } from '../model/transitions';
import { type Accident, type Episode, momentAfter } from './episodes';

/** Gives a broker of the script the id that the reader knows. */
export type Naming = (id: number) => number;

/** Equal failures without time between them read better as one. */
export function joinedEpisodes(episodes: readonly Episode[]): readonly Episode[] {
  const joined: Episode[] = [];
  for (const episode of episodes) {
    const { kind, ids } = episode.transition;
    const last = joined.at(-1);
    const canJoin = (kind === 'crash' || kind === 'power' || kind === 'disk') && last?.transition.kind === kind;
    if (canJoin && last.timeline.nowMs === episode.timeline.nowMs)
      joined[joined.length - 1] = {
        ...episode,
        before: last.before,
        transition: { kind, ids: [...last.transition.ids, ...ids] },
      };
    else joined.push(episode);
  }
  return joined;
}

/** One sentence for one broker, and one for several. */
function aboutBrokers(ids: readonly number[], naming: Naming, one: Sentence, several = one): Message {
  return [ids.length === 1 ? one : several, ids.map(naming).join(', ')];
}

export function failureClause(episode: Episode, naming: Naming): Message {
  const { transition, before } = episode;
  const ids = transition.ids.filter((id) => !nodeOf(before, id)!.member.isSeparate);
  const about = (one: Sentence, several?: Sentence): Message => aboutBrokers(ids, naming, one, several);
  if (transition.kind === 'crash') return about('broker {0} crashes', 'brokers {0} crash');
  if (transition.kind === 'power') return about('broker {0} loses power', 'brokers {0} lose power');
  if (transition.kind === 'disk')
    return about('broker {0} dies and loses its disk', 'brokers {0} die and lose their disks');
  if (transition.kind === 'freeze') return about('broker {0} freezes');
  if (transition.kind === 'cut') return cutClause(episode, naming);
  const rack: Phrase =
    ids.length === 0
      ? ['a rack with only voters']
      : aboutBrokers(
          ids.toSorted((one, other) => naming(one) - naming(other)),
          naming,
          'the rack of broker {0}',
          'the rack of brokers {0}',
        );
  return [transition.kind === 'rack' ? '{0} loses power' : '{0} is cut off from the other racks', rack];
}

function cutClause({ transition, before }: Episode, naming: Naming): Message {
  const id = transition.ids[0]!;
  const links = transition.links ?? linksOf(before, id);
  const brokerLinks = links.filter(([, to]) => to !== storeId);
  const oneWay = brokerLinks.filter((link) => !links.some((other) => isReverseOf(link, other)));
  const bothWays = brokerLinks.filter((link) => link[0] === id && !oneWay.includes(link)).map(([, to]) => to);
  const brokers = (ids: readonly number[]): Phrase =>
    ids.length === before.nodes.length - 1 && ids.length > 1
      ? ['the other brokers']
      : aboutBrokers(ids, naming, 'broker {0}', 'brokers {0}');
  const store: Phrase = before.facts.usesKraft ? ['the controllers'] : 'ZooKeeper';
  const peers = [
    ...(bothWays.length > 0 ? [brokers(bothWays)] : []),
    ...(brokerLinks.length < links.length ? [store] : []),
  ];
  const outgoing = oneWay.filter(([from]) => from === id).map(([, to]) => to);
  const incoming = oneWay.filter(([from]) => from !== id).map(([from]) => from);
  const clauses: Message[] = [];
  if (peers.length > 0)
    clauses.push([
      'broker {0} is cut off from {1}',
      naming(id),
      peers.reduce((one, other): Phrase => ['{0} and {1}', one, other]),
    ]);
  if (outgoing.length > 0) clauses.push(['{0} cannot connect to {1}', ['broker {0}', naming(id)], brokers(outgoing)]);
  if (incoming.length > 0) clauses.push(['{0} cannot connect to {1}', brokers(incoming), ['broker {0}', naming(id)]]);
  return clauses.reduce((one, other) => ['{0}, and {1}', one, other]);
}

/** What happens in an episode without a failure, one event in each clause. It leaves out what is obvious. */
export function eventClauses(episode: Episode, naming: Naming): readonly Message[] {
  const { transition, before, after } = episode;
  const clauses: Message[] = [];
  const id = transition.ids[0]!;
  if (transition.repairs?.length || transition.kind === 'repair-rack') clauses.push(['a cut link is repaired']);
  if (transition.kind === 'write') clauses.push(writeClause(episode, naming));
  if (transition.kind === 'start' && !nodeOf(before, id)!.member.isSeparate)
    clauses.push(['broker {0} starts again', naming(id)]);
  if (transition.kind === 'last-write')
    clauses.push(['a record is acknowledged before the followers know the new high watermark']);
  if (transition.kind === 'resume') clauses.push(['broker {0} wakes up', naming(id)]);
  if (transition.kind === 'prefer') clauses.push(['a preferred election takes place']);
  if (transition.kind === 'catch-up' && !before.partition.isr.includes(id))
    clauses.push(['broker {0} returns to the ISR', naming(id)]);
  if (isUnnoticedExpiry(episode))
    clauses.push(['the session of broker {0} ends, but no controller is there to notice it', naming(id)]);
  const { isr, leader } = after.partition;
  if (isr.length < before.partition.isr.length && isr.length > 0)
    clauses.push(
      aboutBrokers(isr, naming, 'only broker {0} is left in the ISR', 'only brokers {0} are left in the ISR'),
    );
  if (leader !== before.partition.leader && leader !== noLeader)
    clauses.push(['broker {0} becomes the leader', naming(leader)]);
  return clauses;
}

function isUnnoticedExpiry({ transition, before }: Episode): boolean {
  return (
    transition.kind === 'expire' &&
    before.controllerId !== transition.ids[0] &&
    !smallControllerOf(before).isAvailable(before)
  );
}

/** Whether the elected leader acknowledges a record that its whole ISR has. */
export function isUsualWrite({ transition, after }: Episode): boolean {
  const { leader, isr } = after.partition;
  return (
    transition.kind === 'write' &&
    transition.ids[0] === leader &&
    isr.every((id) => nodeOf(after, id)!.record !== 'none')
  );
}

function writeClause(episode: Episode, naming: Naming): Message {
  const id = episode.transition.ids[0]!;
  if (id !== episode.after.partition.leader)
    return ['the replaced leader, broker {0}, acknowledges a record', naming(id)];
  return isUsualWrite(episode)
    ? ['a record is acknowledged']
    : ['a record is acknowledged before the followers have fetched it'];
}

/** An accident's events in their order, and its result. */
export interface Story {
  readonly events: readonly Message[];
  readonly result: Phrase;
}

/** Whether an episode is no reaction of the cluster. A story's result says what the cluster does after the last one. */
export function isCommanded({ transition }: Episode): boolean {
  return countsAsFailure(transition) || ['start', 'resume', 'write', 'last-write', 'prefer'].includes(transition.kind);
}

export function storyOf(accident: Accident, naming: Naming): Story {
  const { goal, start } = accident;
  const episodes = joinedEpisodes(accident.episodes);
  const { cluster: end } = momentAfter(start, episodes);
  const lastCommand = episodes.findLastIndex(isCommanded);
  const events = episodes.slice(0, lastCommand + 1).flatMap((episode, index): readonly Message[] => {
    const previous = episodes[index - 1];
    const pauseMs =
      previous && countsAsFailure(previous.transition) ? episode.timeline.nowMs - previous.timeline.nowMs : 0;
    if (countsAsFailure(episode.transition))
      return [
        pauseMs > 0
          ? ['{0} s later, {1}', pauseMs / 1000, failureClause(episode, naming)]
          : failureClause(episode, naming),
      ];
    // The first record goes without saying.
    return index === 0 && isUsualWrite(episode) ? [] : eventClauses(episode, naming);
  });
  const { controllerId } = start.cluster;
  const isControllerBroker = nodeOf(start.cluster, controllerId)?.member.isSeparate !== true && controllerId > 0;
  const needsController = episodes
    .slice(0, lastCommand + 1)
    .some((episode) => episode.transition.kind === 'cut' || isUnnoticedExpiry(episode));
  if (isControllerBroker && needsController && end.facts.shape.controllerPosition === undefined)
    events.unshift(['broker {0} becomes the controller', naming(controllerId)]);
  const lastFailure = episodes.findLast(({ transition }) => countsAsFailure(transition))?.transition.kind;
  if (goal !== 'lose') return { events, result: stopSentence(end, goal, naming) };
  if (end.nodes.some(({ record }) => record !== 'none'))
    return {
      events,
      result: [
        'Broker {0} leads without an acknowledged record, so the others drop it too.',
        naming(end.partition.leader),
      ],
    };
  if (lastFailure === 'power' || lastFailure === 'rack')
    return { events, result: ['An acknowledged record was only in memory, and is gone.'] };
  return { events, result: ['No replica has the last acknowledged record any more.'] };
}

function stopSentence(end: SmallCluster, goal: 'stop' | 'read', naming: Naming): Phrase {
  if (isServed(end, goal))
    return [
      'Broker {0} misses the election, so a client that keeps asking it finds no working leader.',
      naming(misleadingBroker(end, goal)!.id),
    ];
  const leader = activeLeader(end);
  const voters = end.nodes.filter(({ member }) => member.isVoter);
  if (voters.length > 0 && !idsOf(voters.filter(isUp)).some((id) => isFollowedByMajority(end, id)))
    return ['The voters have no majority, so no controller can elect a leader or shrink the ISR.'];
  if (!leader) return ['The partition has no working leader.'];
  if (leader.isRackCut) return ['The leader stays in a rack that is cut off, so the clients outside cannot reach it.'];
  const { isr } = leader.known;
  if (!isIsrTooSmall(isr, end.facts.minIsr))
    return ['The leader waits for a follower, and reaches no controller to remove it from the ISR.'];
  const left = aboutBrokers(
    isr,
    naming,
    'Only broker {0} is left in the ISR.',
    'Only brokers {0} are left in the ISR.',
  );
  if (goal === 'stop') return ['{0} That is below min.insync.replicas, so the leader refuses writes.', left];
  return [
    '{0} That is below min.insync.replicas, so the high watermark stands still, and consumers get no new record.',
    left,
  ];
}

/** The story as one paragraph, with a sentence for each event. */
export function storyText(
  { events, result }: Story,
  heading: (events: string) => Phrase,
  translate: Translator,
): string {
  const sentences = events
    .map(translate)
    .map((text, index) => (index === 0 ? text : text[0]!.toUpperCase() + text.slice(1)));
  return `${translate(heading(sentences.join('. ')))} ${translate(result)}`;
}

/** "orders-0, orders-1 and 48 more". */
export function namesPhrase(names: readonly string[]): Phrase {
  const first = joinPhrases(names.slice(0, 2), '{0}, {1}') ?? '';
  return andMore(first, names.length - 2, '{0} and {1} more');
}
