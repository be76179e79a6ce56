import { topicFilter } from '../../../base/jvm/topicFilter';
import { nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { storedGroups } from '../../common/findings/groups';
import { offsetProblems } from '../../common/findings/offsetProblems';
import { unknownPartition } from '../explain/hints/unknownPartition';
import type { Call, OptionWithValue } from './call';
import { guessed, withGuessedObject } from './correction';
import { topicOptionOf } from './jobs';
import { entityOf } from './settingPlaces';
import { type Situation, type Slip, withSimilar } from './slip';

const patternOptions = ['include', 'whitelist'];
const legalName = /^[\w.-]+$/;

/** The options whose values are ids of brokers. In other tools, --broker-list has addresses. */
export function brokerIdOptions(call: Call): readonly string[] {
  if (/^kafka-(?:reassign-partitions|log-dirs)$/.test(call.tool)) return ['broker-list'];
  return entityOf(call) === 'broker' ? ['broker', 'entity-name'] : [];
}

/** A topic, a partition, a broker or a group that the cluster does not have. */
export function* nameSlips(call: Call, situation: Situation): Iterable<Slip> {
  const { view, hasFailed } = situation;
  // An ACL may name what does not exist yet.
  if (!view || call.has('if-exists') || call.tool === 'kafka-acls') return;
  const topic = topicOptionOf(call) ?? call.values('topic-list')[0];
  if (topic) yield* topicSlips(call, topic, view, situation);
  for (const pattern of call.values(...patternOptions)) yield* patternSlips(call, pattern, view);
  const groups = call.tool === 'kafka-consumer-groups' ? call.values('group') : [];
  for (const group of groups) yield* groupSlips(call, group, view, situation);
  const lists = call
    .values('replica-assignment', ...brokerIdOptions(call))
    .filter(({ value }) => /^\d+(?:[,:]\d+)*$/.test(value));
  const text = hasFailed && unknownBroker(view, lists.flatMap(({ value }) => value.split(/[,:]/)).map(Number));
  if (text) yield { text };
}

function* topicSlips(call: Call, option: OptionWithValue, view: StoredCluster, situation: Situation): Iterable<Slip> {
  const [name = '', ...partitions] = call.tool.endsWith('-groups') ? option.value.split(':') : [option.value];
  if (!legalName.test(name)) return yield* patternSlips(call, option, view);
  if (call.has('create')) return;
  const topic = view.topic(name);
  const createsTopics = /producer|-consumer(?!-groups)/.test(call.tool);
  const creations = createsTopics
    ? [...view.past.records({ type: 'TopicRecord', firstOffset: situation.firstOffset })]
    : [];
  const isNew = creations.some(({ record }) => record.type === 'TopicRecord' && record.name === name);
  if (topic && !isNew) {
    const partition = call.value('partition');
    const text = partition !== undefined && unknownPartition(view, name, Number(partition));
    if (text) yield { text };
    return;
  }
  const wasThere = !topic && [...view.past.recordsOfTopic(name)].some(({ record }) => record.type === 'TopicRecord');
  // A dot is also a pattern for any character.
  if (wasThere || (name.includes('.') && !createsTopics && !situation.hasFailed)) return;
  const ofPartition = createsTopics ? undefined : view.topic(name.replace(/-\d+$/, ''));
  if (ofPartition) return yield { text: ['{0} names a partition. Its topic is {1}.', name, ofPartition.name] };
  const nearest = nearestTopic(view, name);
  const mended =
    nearest === undefined ? undefined : withGuessedObject(call.withValue(option, [nearest, ...partitions].join(':')));
  const fact: Phrase = isNew
    ? ['There was no topic {0}, so Kafka has created it.', name]
    : ['There is no topic {0}.', name];
  if (mended) yield { text: withSimilar(fact, nearest), mended };
  else if (!createsTopics && !call.has('list')) yield { text: fact, otherWay: listWith('kafka-topics', call) };
}

/** A name that no topic can have. Some tools take it for a regular expression. */
function* patternSlips(call: Call, option: OptionWithValue, view: StoredCluster): Iterable<Slip> {
  const { name, value } = option;
  const takesPattern = patternOptions.includes(name) || /^kafka-(?:topics|get-offsets)$/.test(call.tool);
  if (takesPattern && !call.has('create')) {
    const matchesSome = (pattern: string, topics = view.topics()) => {
      const filter = topicFilter(pattern);
      return filter.ok && topics.some((topic) => filter.value.matches(topic.name));
    };
    const meant = value.replaceAll(/(?<![.\])])\*/g, '.*');
    if (meant === value || matchesSome(value) || !matchesSome(meant)) return;
    let text: Phrase = ['--{0} takes a regular expression here, in which .* stands for any text.', name];
    const internalTopics = view.topics().filter((topic) => isInternalTopic(topic.name));
    if (call.changes && matchesSome(meant, internalTopics))
      text = ["{0} Careful, {1} also matches Kafka's internal topics.", text, meant];
    return yield { text, mended: withGuessedObject(call.withValue(option, meant)) };
  }
  const include = /[,|*]/.test(value) ? call.firstKnown(...patternOptions) : undefined;
  if (include) {
    const mended = guessed(call.replacing(option, `--${include}`, value.replaceAll(',', '|')));
    yield { text: ['--topic takes one name here. --{0} takes a pattern.', include], mended };
  } else if (name !== 'topic-list') {
    yield { text: ["'{0}' is no topic name, which has only ASCII letters, digits, '.', '_' and '-'.", value] };
  }
}

function* groupSlips(call: Call, option: OptionWithValue, view: StoredCluster, situation: Situation): Iterable<Slip> {
  const names = storedGroups(view).map(({ group }) => group.id);
  if (names.includes(option.value) || (!situation.hasFailed && !call.has('reset-offsets'))) return;
  // The name is right if the cluster has lost the group's commits.
  if (offsetProblems(view).some(({ group, kind }) => group === option.value && kind === 'lost')) return;
  const fact: Phrase = ['There is no group {0}.', option.value];
  const nearest = nearestName(option.value, names);
  if (nearest !== undefined)
    yield { text: withSimilar(fact, nearest), mended: withGuessedObject(call.withValue(option, nearest)) };
  // The failure may have its cause in the cluster too.
  else if (!call.has('reset-offsets')) yield { text: fact, effect: 'ignored', otherWay: listWith(call.tool, call) };
}

function listWith(tool: string, call: Call): Slip['otherWay'] {
  const server = call.value('bootstrap-server');
  return server === undefined ? undefined : [tool, '--bootstrap-server', server, '--list'];
}

/** Names such as test1 and test2, or a and b, differ on purpose. */
function nearestName(name: string, names: readonly string[]): string | undefined {
  const stemOf = (text: string) => text.replace(/[-._]?v?\d+$|[-._][a-z]$/, '');
  const others = names.filter((each) => stemOf(each) !== stemOf(name) && each.length > 2);
  return nearestWord(name, others, 2);
}

export const nearestTopic = (view: StoredCluster, name: string): string | undefined =>
  nearestName(
    name,
    view.topics().map((each) => each.name),
  );

export function unknownBroker(view: StoredCluster, ids: readonly number[]): Phrase | undefined {
  const unknown = ids.find((id) => !view.node(id));
  const brokers = view.nodes().filter(isBroker);
  if (unknown === undefined || brokers.length === 0) return undefined;
  return ['There is no broker {0}. The brokers are {1}.', unknown, brokers.map(({ id }) => id).join(', ')];
}
