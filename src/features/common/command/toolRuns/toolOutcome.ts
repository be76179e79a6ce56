import { errorKindOf, rootCauseOf } from '../../../../base/jvm/exception';
import type { Profile, ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import type { Subscription } from '../../../../base/protocol/clientNeeds';
import type { Address } from '../../../../base/protocol/network';
import type { Message } from '../../../../base/text/phrase';
import { currentCommand } from '../../../../host/process/commandState';
import { isSignalExitCode } from '../../../../host/process/exitCodes';
import { noteCannotRun, noteError } from '../../../../host/process/outcome';
import { Addresses } from '../../../../sim/model/addresses';
import type { ClusterView } from '../../../../sim/model/turn';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import { readKafkaCall } from '../arguments/kafkaCall';
import { adviceForServers } from '../scripts/setUpAdvice';
import { refusalOf, type ToolRun } from './toolWatcher';

// A tool notes its own errors with `noteFailure` and `noteUndone`. This file has what all tools have in common.

/** These tools run until their input ends or they are stopped, so a signal is their usual end. */
const endlessTool = /-(?:consumer|producer|perf-test|shell|server-start)$|^kafka-(?:jmx|replica-verification)$/;

/** Notes what the parser, the requests and the exit code of a tool say about its job. */
export function noteEndOfTool(
  { words, parsed, trace, lines }: ToolRun,
  exitCode: number,
  view: ClusterView | undefined,
): void {
  const outcome = currentCommand().outcome!;
  if (parsed && parsed.kind !== 'ok') return noteRefusedArguments(parsed, words);
  if (outcome.problems.length > 0) return;
  const swallowed = parsed?.reading && optionWithOptionAsValue(parsed.reading);
  const obstacle = obstacleOfConsumer(trace, view);
  if (swallowed)
    noteError('MissingValue', ['--{0} has no value, so it has taken {1} for one.', swallowed.name, swallowed.value!]);
  else if (trace.isUnconnected) noteError('NoConnection', ['It has reached no broker.']);
  else if (obstacle) noteError(...obstacle);
  else if (isSignalExitCode(exitCode)) {
    const tool = readKafkaCall(words)?.tool ?? words[0];
    if (!endlessTool.test(tool)) noteError('Interrupted', ['It was stopped before its end.']);
  } else if (exitCode !== 0) noteError('Failed', lines.at(-1) ?? ['exits with {0}', exitCode]);
}

/** A consumer only warns while it retries. So its usual end hides that it could never begin to read. */
function obstacleOfConsumer(
  trace: ToolRun['trace'],
  view: ClusterView | undefined,
): [kind: string, Message] | undefined {
  const subscription = trace.consumer?.().subscription;
  const requests = trace.all.filter((entry) => entry.kind === 'exchange').map(({ apiKey }) => apiKey);
  if (!subscription || !view || requests.includes('Fetch')) return undefined;
  const lacksCoordinator =
    requests.includes('FindCoordinator') && requests.every((name) => name === 'FindCoordinator' || name === 'Metadata');
  if (lacksCoordinator && trace.lacksAnswer)
    return ['CoordinatorNotAvailableException', ['It has read nothing, because its group has no coordinator.']];
  const missing = namedTopicsOf(subscription).find((topic) => !view.topic(topic));
  if (missing === undefined) return undefined;
  return ['UnknownTopicOrPartitionException', ['It has read nothing, because there is no topic {0}.', missing]];
}

function namedTopicsOf(subscription: Subscription): readonly string[] {
  if (subscription.kind === 'pattern') return [];
  return subscription.kind === 'topics' ? subscription.topics : [subscription.topic];
}

/** With an empty variable, `--topic $TOPIC --partitions 3` creates a topic named "--partitions", as in Kafka. */
function optionWithOptionAsValue({ grammar, given }: Reading) {
  const names = Array.isArray(grammar) ? grammar.map(({ name }) => `--${name}`) : [];
  return given.find(({ value, at, valueAt }) => value !== undefined && valueAt !== at && names.includes(value));
}

type Reading = NonNullable<NonNullable<ToolRun['parsed']>['reading']>;

function noteRefusedArguments(
  parsed: Exclude<ToolRun['parsed'], undefined | { kind: 'ok' }>,
  words: ToolRun['words'],
): void {
  const { reading } = parsed;
  // Without arguments a tool prints its help, although nobody has asked for it.
  const message = refusalOf(parsed) ?? (words.length === 1 ? (['It has no arguments.'] as const) : undefined);
  if (message === undefined) return;
  // joptsimple ignores a word that belongs to no option, and argparse4j refuses it.
  const hasUnknownWord =
    reading && (reading.unknownAt !== undefined || (reading.strayAt.length > 0 && !Array.isArray(reading.grammar)));
  if (hasUnknownWord) currentCommand().outcome!.note({ severity: 'unknown-option', kind: 'UnknownOption', message });
  else if (reading?.lacksClass) noteCannotRun(['It cannot load the class {0}.', message]);
  else if (parsed.kind === 'usage') noteError('InvalidArguments', message);
  else noteError(errorKindOf(parsed), rootCauseOf(parsed).message ?? message);
}

/** Notes that a client cannot run, if the cluster has none of the hosts that it names. */
export function noteUnknownHosts(view: ClusterView, servers: readonly Address[]): void {
  const addresses = new Addresses(view);
  // A lesson may show that the name of a container does not work outside of its network.
  const hasContainers = view.nodes().some(({ container }) => container !== undefined);
  const places = [clientLocation(), ...(hasContainers ? (['inside', 'here'] as const) : [])];
  const isKnown = (server: Address) =>
    places.some((place) => {
      const { end } = addresses.route(place, server, /* assumesAllRun */ true);
      return end !== 'unknown-host' && end !== 'other-network';
    });
  if (servers.some(isKnown)) return;
  const hosts = [...new Set(servers.map(({ host }) => host.toLowerCase()))];
  if (hosts.length === 0) return noteCannotRun(['It names no server in the form HOST:PORT.']);
  const advice = hasContainers ? undefined : adviceForServers(servers);
  noteCannotRun(['This cluster has no host {0}.', hosts.join(', ')], advice);
}

/** Names the newest other release that has what this one lacks. One of the same mode comes first. */
export function adviceForRelease(profile: Profile, hasIt: (other: Profile) => boolean): Message | undefined {
  const fitting = (Object.keys(profiles) as ProfileId[]).filter((id) => id !== profile.id && hasIt(profiles[id]));
  const id = fitting.findLast((each) => profiles[each].mode === profile.mode) ?? fitting.at(-1);
  return id && ['Kafka {0} has it. Try: --profile {1}', profiles[id].kafkaVersion, id];
}
