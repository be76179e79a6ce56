import { errorKindOf, rootCauseOf } from '../../../../base/jvm/exception';
import type { Profile, ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import type { Subscription } from '../../../../base/protocol/clientNeeds';
import type { Address } from '../../../../base/protocol/network';
import type { TopicPartition } from '../../../../base/protocol/topicPartition';
import { cannotRun, type Problem, undone } from '../../../../base/text/commandResult';
import type { Message } from '../../../../base/text/phrase';
import type { ParseOutcome } from '../../../../kafka/parsing/parseOutcome';
import { noLeader } from '../../../../sim/model/cluster';
import { findPartition } from '../../../../sim/model/findPartition';
import type { ClusterView } from '../../../../sim/model/turn';
import { adviceForServers } from '../scripts/setUpAdvice';
import type { RequestTrace } from './requestTrace';

// Most runs of a tool have none of these problems, and start faster without this code.

/** A consumer only warns while it retries. So its usual end hides that it could never begin to read. */
export function obstacleOfConsumer(trace: RequestTrace, view: ClusterView | undefined): Problem | undefined {
  const { subscription, positions = [] } = trace.consumer?.() ?? {};
  const requests = trace.all.filter((entry) => entry.kind === 'exchange').map(({ apiKey }) => apiKey);
  if (!subscription || !view || requests.includes('Fetch')) return undefined;
  const lacksCoordinator =
    requests.includes('FindCoordinator') && requests.every((name) => name === 'FindCoordinator' || name === 'Metadata');
  if (lacksCoordinator && trace.lacksAnswer)
    return undone('CoordinatorNotAvailableException', ['It has read nothing, because its group has no coordinator.']);
  const missing = namedTopicsOf(subscription).find((topic) => !view.topic(topic));
  if (missing !== undefined)
    return undone('UnknownTopicOrPartitionException', ['It has read nothing, because there is no topic {0}.', missing]);
  return obstacleOfPartitions(subscription.kind === 'partition' ? [subscription] : positions, view);
}

function obstacleOfPartitions(wanted: readonly TopicPartition[], view: ClusterView): Problem | undefined {
  if (!wanted[0]) return undefined;
  const name = `${wanted[0].topic}-${wanted[0].partition}`;
  const partitions = wanted.map((each) => findPartition(view, each));
  if (!partitions[0])
    return undone('UnknownTopicOrPartitionException', [
      'It has read nothing, because there is no partition {0}.',
      name,
    ]);
  if (partitions.some((each) => each && each.leader !== noLeader)) return undefined;
  return undone('LeaderNotAvailableException', ['It has read nothing, because {0} has no leader.', name]);
}

function namedTopicsOf(subscription: Subscription): readonly string[] {
  if (subscription.kind === 'pattern') return [];
  return subscription.kind === 'topics' ? subscription.topics : [subscription.topic];
}

export function problemOfArguments(
  parsed: Exclude<ParseOutcome<unknown>, { kind: 'ok' }>,
  refusal: string | undefined,
  words: readonly string[],
): Problem | undefined {
  const { reading } = parsed;
  // Without arguments a tool prints its help, although nobody has asked for it.
  const message = refusal ?? (words.length === 1 ? (['It has no arguments.'] as const) : undefined);
  if (message === undefined) return undefined;
  // joptsimple ignores a word that belongs to no option, and argparse4j refuses it.
  const hasUnknownWord =
    reading && (reading.unknownAt !== undefined || (reading.strayAt.length > 0 && !Array.isArray(reading.grammar)));
  if (hasUnknownWord) return { severity: 'unknown-option', kind: 'UnknownOption', message };
  if (reading?.lacksClass) return cannotRun(['It cannot load the class {0}.', message]);
  if (parsed.kind === 'usage') return { ...undone('InvalidArguments', message), isInArguments: true };
  return { ...undone(errorKindOf(parsed), rootCauseOf(parsed).message ?? message), isInArguments: true };
}

/** Names the newest other release that has what this one lacks. One of the same mode comes first. */
export function adviceForRelease(profile: Profile, hasIt: (other: Profile) => boolean): Message | undefined {
  const fitting = (Object.keys(profiles) as ProfileId[]).filter((id) => id !== profile.id && hasIt(profiles[id]));
  const id = fitting.findLast((each) => profiles[each].mode === profile.mode) ?? fitting.at(-1);
  return id && ['Kafka {0} has it. Try: --profile {1}', profiles[id].kafkaVersion, id];
}

export function problemOfUnknownHosts(servers: readonly Address[], hasContainers: boolean): Problem {
  const hosts = [...new Set(servers.map(({ host }) => host.toLowerCase()))];
  if (hosts.length === 0) return cannotRun(['It names no server in the form HOST:PORT.']);
  const advice = hasContainers ? undefined : adviceForServers(servers);
  return cannotRun(['This cluster has no host {0}.', hosts.join(', ')], advice);
}
