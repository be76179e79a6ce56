import { joinPhrases, type Message, type Phrase, type Translator } from '../../base/text/phrase';
import { noLeader } from '../../sim/model/cluster';
import { isReverseOf } from './accidents';
import { isServed, misleadingBroker } from './goals';
import { linksOf } from './links';
import { type Accident, momentAfter, type Scene } from './scenes';
import { activeLeader, idsOf, isUp, nodeOf, type SmallCluster, storeId } from './smallCluster';
import { isFollowedByMajority, smallControllerOf } from './smallControllers';
import { isFailure } from './steps';

/** Gives a broker of the script the id that the reader knows. */
export type Naming = (id: number) => number;

/** Equal failures without time between them read better as one. */
export function joinedScenes(scenes: readonly Scene[]): readonly Scene[] {
  const joined: Scene[] = [];
  for (const scene of scenes) {
    const { kind, ids } = scene.step;
    const last = joined.at(-1);
    const canJoin = (kind === 'crash' || kind === 'power' || kind === 'disk') && last?.step.kind === kind;
    if (canJoin && last.timeline.nowMs === scene.timeline.nowMs)
      joined[joined.length - 1] = { ...scene, before: last.before, step: { kind, ids: [...last.step.ids, ...ids] } };
    else joined.push(scene);
  }
  return joined;
}

/** One sentence for one broker, and one for several. */
function aboutBrokers(ids: readonly number[], naming: Naming, one: Message[0], several = one): Message {
  return [ids.length === 1 ? one : several, ids.map(naming).join(', ')];
}

/** What fails in a scene. */
export function failureClause(scene: Scene, naming: Naming): Message {
  const { step, before } = scene;
  const ids = step.ids.filter((id) => !nodeOf(before, id)!.member.isSeparate);
  const about = (one: Message[0], several?: Message[0]): Message => aboutBrokers(ids, naming, one, several);
  if (step.kind === 'crash') return about('broker {0} crashes', 'brokers {0} crash');
  if (step.kind === 'power') return about('broker {0} loses power', 'brokers {0} lose power');
  if (step.kind === 'disk') return about('broker {0} dies and loses its disk', 'brokers {0} die and lose their disks');
  if (step.kind === 'freeze') return about('broker {0} freezes');
  if (step.kind === 'cut') return cutClause(scene, naming);
  const rack: Phrase =
    ids.length === 0
      ? ['a rack with only voters']
      : aboutBrokers(
          ids.toSorted((one, other) => naming(one) - naming(other)),
          naming,
          'the rack of broker {0}',
          'the rack of brokers {0}',
        );
  return [step.kind === 'rack' ? '{0} loses power' : '{0} is cut off from the other racks', rack];
}

function cutClause({ step, before }: Scene, naming: Naming): Message {
  const id = step.ids[0]!;
  const links = step.links ?? linksOf(before, id);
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

/** What happens in a scene without a failure, one event in each clause. It leaves out what is obvious. */
export function eventClauses(scene: Scene, naming: Naming): readonly Message[] {
  const { step, before, after } = scene;
  const clauses: Message[] = [];
  const id = step.ids[0]!;
  if (step.repairs?.length || step.kind === 'repair-rack') clauses.push(['a cut link is repaired']);
  if (step.kind === 'write') clauses.push(writeClause(scene, naming));
  if (step.kind === 'start' && !nodeOf(before, id)!.member.isSeparate)
    clauses.push(['broker {0} starts again', naming(id)]);
  if (step.kind === 'resume') clauses.push(['broker {0} wakes up', naming(id)]);
  if (step.kind === 'prefer') clauses.push(['a preferred election takes place']);
  if (step.kind === 'catch-up' && !before.partition.isr.includes(id))
    clauses.push(['broker {0} returns to the ISR', naming(id)]);
  if (isUnnoticedExpiry(scene))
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

function isUnnoticedExpiry({ step, before }: Scene): boolean {
  return (
    step.kind === 'expire' && before.controllerId !== step.ids[0] && !smallControllerOf(before).isAvailable(before)
  );
}

/** Whether the elected leader acknowledges a record that its whole ISR has. */
export function isUsualWrite({ step, after }: Scene): boolean {
  const { leader, isr } = after.partition;
  return step.kind === 'write' && step.ids[0] === leader && isr.every((id) => nodeOf(after, id)!.record !== 'none');
}

function writeClause(scene: Scene, naming: Naming): Message {
  const id = scene.step.ids[0]!;
  if (id !== scene.after.partition.leader)
    return ['the replaced leader, broker {0}, acknowledges a record', naming(id)];
  return isUsualWrite(scene)
    ? ['a record is acknowledged']
    : ['a record is acknowledged before the followers have fetched it'];
}

/** An accident's events in their order, and its result. */
export interface Story {
  readonly events: readonly Message[];
  readonly result: Phrase;
}

/** Whether a scene is no reaction of the cluster. A story's result says what the cluster does after the last one. */
export function isCommanded({ step }: Scene): boolean {
  return isFailure(step) || ['start', 'resume', 'write', 'prefer'].includes(step.kind);
}

/** Tells an accident. */
export function storyOf(accident: Accident, naming: Naming): Story {
  const { goal, start } = accident;
  const scenes = joinedScenes(accident.scenes);
  const { cluster: end } = momentAfter(start, scenes);
  const lastCommand = scenes.findLastIndex(isCommanded);
  const events = scenes.slice(0, lastCommand + 1).flatMap((scene, index): readonly Message[] => {
    const previous = scenes[index - 1];
    const pauseMs = previous && isFailure(previous.step) ? scene.timeline.nowMs - previous.timeline.nowMs : 0;
    if (isFailure(scene.step))
      return [
        pauseMs > 0 ? ['{0} s later, {1}', pauseMs / 1000, failureClause(scene, naming)] : failureClause(scene, naming),
      ];
    // The first record goes without saying.
    return index === 0 && isUsualWrite(scene) ? [] : eventClauses(scene, naming);
  });
  const { controllerId } = start.cluster;
  const isControllerBroker = nodeOf(start.cluster, controllerId)?.member.isSeparate !== true && controllerId > 0;
  const needsController = scenes
    .slice(0, lastCommand + 1)
    .some((scene) => scene.step.kind === 'cut' || isUnnoticedExpiry(scene));
  if (isControllerBroker && needsController && end.facts.shape.controllerPosition === undefined)
    events.unshift(['broker {0} becomes the controller', naming(controllerId)]);
  const lastFailure = scenes.findLast(({ step }) => isFailure(step))?.step.kind;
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
  const { isr } = leader.known;
  if (isr.length >= end.facts.minIsr)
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
  return names.length > 2 ? ['{0} and {1} more', first, names.length - 2] : first;
}
