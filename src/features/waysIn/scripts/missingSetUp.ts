import type { KnownResult, MissingPart } from '../../../base/text/commandResult';
import { optionValue, type TypedCall } from '../../../base/typedCall';
import { readToolCall, syntaxOf } from '../../../kafka/tools/readToolCall';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { storedGroups } from '../../common/findings/groups';

/** What a failed command has expected in the cluster, and a set-up could create. */
export function missingPartOf({ words, problems }: KnownResult, view: StoredCluster): MissingPart | undefined {
  const hasKind = (wanted: string) => problems.some(({ kind }) => kind === wanted);
  if (hasKind('UnknownTopicOrPartitionException')) return { kind: 'topic' };
  if (!syntaxOf(words) || problems.some(({ isInArguments }) => isInArguments)) return undefined;
  const call = readToolCall(words[0]!, words.slice(1));
  if (lacksTopic(call, view)) return { kind: 'topic' };
  if (call.tool !== 'kafka-consumer-groups' || !hasKind('GroupIdNotFoundException')) return undefined;
  const ids = storedGroups(view).map(({ group }) => group.id);
  const group = valuesOf(call, 'group').find((id) => !ids.includes(id));
  const topics = [...topicsOf(call), ...view.topics().map(({ name }) => name)];
  const topic = topics.find((name) => !isInternalTopic(name));
  return group === undefined
    ? undefined
    : { kind: 'group', group, topic, server: optionValue(call, 'bootstrap-server')! };
}

const valuesOf = ({ options }: TypedCall, option: string): readonly string[] =>
  options.filter(({ name }) => name === option).map(({ value }) => value);

/** kafka-consumer-groups also takes TOPIC:PARTITIONS. */
const topicsOf = (call: TypedCall): readonly string[] => valuesOf(call, 'topic').map((value) => value.split(':')[0]!);

function lacksTopic(call: TypedCall, view: StoredCluster): boolean {
  return optionValue(call, 'create') === undefined && topicsOf(call).some((name) => !view.topic(name));
}
