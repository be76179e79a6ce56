import { coordinatorPartition } from '../../../../../base/jvm/murmur2';
import { partitionText } from '../../../../../base/protocol/topicPartition';
import { nearestWord } from '../../../../../base/text/nearestWord';
import { countPhrase, offeredCommand, type Phrase } from '../../../../../base/text/phrase';
import { brokerSetting } from '../../../../../sim/model/effectiveConfig';
import { isBroker, isConsideredAlive, registeredBrokerIds } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../../../sim/model/topicNames';
import { zooKeeperFailureOf, zooKeeperFailureText, zooKeeperReturn } from '../../../../../sim/story/zooKeeperFailure';
import { currentActivity } from '../../../../common/activity/current';
import { suggested } from '../../../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../../../common/command/hints/suggestedServer';
import { lostMajority } from '../../../../common/findings/effects';
import { creationProblems, creationSettings, storesState } from '../../../../common/findings/internalTopics';
import { deletionText } from '../../cluster/topicOrigin';
import { noBrokerYet } from '../../diagnosis/symptoms';
import { cutsToController, firstOf, ofBroker, ofController, ofMembership, ofReplica } from './blockers';
import { commitReason, leaderReason, ofRemovedReplicas, ofSlowFollowers } from './partitionReasons';
import { blockedAt, blockedBy, brokerSubject, explained, inOneText, type Reason } from './reason';

export function brokerReason(view: StoredCluster, id: number): Reason | undefined {
  const node = view.node(id);
  const absence = node && isConsideredAlive(node) ? [] : ofMembership(view, id);
  return blockedBy(
    ['The tool could not use node {0}', id],
    firstOf(ofBroker(view, id), absence),
    brokerSubject(view, [id]),
  );
}

/** @param askedIds the brokers that had to pass the request on */
export function controllerReason(view: StoredCluster, askedIds: readonly number[]): Reason | undefined {
  const failure = zooKeeperFailureOf(view);
  if (failure) {
    const [text, [start]] = [zooKeeperFailureText(failure), zooKeeperReturn(view)];
    if (!start || failure.isEmptied || currentActivity().canReset) return explained(text);
    return { text: ['{0} Bring it back: {1}', text, offeredCommand('recovery', start.slice(1))] };
  }
  let effect: Phrase = ['No controller is active'];
  if (lostMajority(view).length > 0) effect = ['No controller is active, because the quorum has no majority'];
  return (
    blockedBy(effect, ofController(view)) ??
    blockedAt(view, ['The broker that the tool asked is isolated'], askedIds, (id) => cutsToController(view, id))
  );
}

/** Why the controller cannot place so many replicas. */
export function placementReason(view: StoredCluster, replicas: number): Reason | undefined {
  const [brokers, registered] = [view.nodes().filter(isBroker), registeredBrokerIds(view)];
  if (brokers.length === 0) {
    const [text] = noBrokerYet(view);
    return text === undefined ? undefined : { text };
  }
  if (replicas > brokers.length) {
    const count = countPhrase(brokers.length, 'broker');
    const text: Phrase = ['{0} replicas need as many brokers, but the cluster has {1}.', replicas, count];
    return { text, command: 'kafka-lab broker list' };
  }
  const absentIds = registered.size < replicas ? brokers.map(({ id }) => id).filter((id) => !registered.has(id)) : [];
  return blockedAt(view, ['{0} replicas need as many registered brokers', replicas], absentIds, (id) =>
    ofMembership(view, id),
  );
}

const withEffect = (effect: Phrase, reason: Reason | undefined): Reason | undefined =>
  reason && { ...reason, text: inOneText([effect, reason.text]) };

/** @param key a group's id or a transactional id */
export function coordinatorReason(
  view: StoredCluster,
  { name, key }: { readonly name: string; readonly key: string },
  askedIds: readonly number[],
): Reason | undefined {
  const topic = view.topic(name);
  if (!topic) {
    const [problem] = creationProblems(view, name);
    const cause =
      controllerReason(view, askedIds) ?? placementReason(view, creationSettings(view, name).replicationFactor);
    return withEffect(['{0} cannot be created.', name], cause) ?? (problem ? explained(problem) : undefined);
  }
  const partition = view.partition(topic, coordinatorPartition(key, view.partitionCount(topic)))!;
  const cause =
    leaderReason(view, partition) ?? (storesState(view, partition) ? undefined : commitReason(view, partition));
  return withEffect(
    [name === offsetsTopic ? "The group's coordinator fails." : 'The transaction coordinator fails.'],
    cause,
  );
}

/** Undefined unless the topic waits for its deletion. */
export function deletionReason(view: StoredCluster, name: string): Reason | undefined {
  const topic = view.topic(name);
  if (!topic?.deleting) return undefined;
  const blockers = view
    .partitions(topic)
    .flatMap((each) => each.replicas.flatMap((id) => firstOf(ofReplica(view, each, id), ofMembership(view, id))));
  return blockedBy(['The deletion of {0} waits', name], blockers, name) ?? explained(deletionText(name), name);
}

/** @param askedIds the brokers that the client has asked to create the topic */
export function missingTopicReason(view: StoredCluster, name: string, askedIds: readonly number[]): Reason | undefined {
  if (view.topic(name)) return deletionReason(view, name);
  const fact: Phrase = ['There is no topic {0}.', name];
  const command = suggested`kafka-topics --bootstrap-server ${suggestedServer(view)} --list`;
  const broker = askedIds[0] === undefined ? undefined : view.node(askedIds[0]);
  if (!broker) return { text: inOneText([fact, ...similarTopic(view, name)]), command };
  if (!brokerSetting(view, broker, 'auto.create.topics.enable')) {
    const setting: Phrase = ['No client creates it automatically, because of {0}.', 'auto.create.topics.enable=false'];
    return { text: inOneText([fact, setting]), command };
  }
  const replicas = brokerSetting(view, broker, 'default.replication.factor');
  const cause = controllerReason(view, askedIds) ?? placementReason(view, replicas);
  return withEffect(['{0} cannot be created.', name], cause) ?? { text: fact, command };
}

export function similarTopic(view: StoredCluster, name: string): readonly Phrase[] {
  const others = view.topics().map((each) => each.name);
  const nearest = nearestWord(
    name,
    others.filter((each) => each !== name),
  );
  return nearest === undefined ? [] : [['Did you mean {0}?', nearest]];
}

/** The faults that have delayed a group's coordinator since this offset of the history. */
export function lateGroupReason(view: StoredCluster, group: string, firstOffset: number): Reason | undefined {
  const topic = view.topic(offsetsTopic);
  if (!topic) return undefined;
  const partition = view.partition(topic, coordinatorPartition(group, view.partitionCount(topic)))!;
  const name = partitionText(partition);
  const blockers = firstOf(ofRemovedReplicas(view, partition, firstOffset), ofSlowFollowers(view, partition));
  return blockedBy(['The consumer got no partition in time, and its group depends on {0}', name], blockers, name);
}
