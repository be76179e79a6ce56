import { topicFilter } from '../../../base/jvm/topicFilter';
import { countPhrase, firstNames, type Phrase } from '../../../base/text/phrase';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import { storedGroups } from '../../common/findings/groups';
import type { Call } from './call';
import { topicOptionOf } from './jobs';

// The topics and groups of a command that may take a pattern or a list.

const maxShownNames = 4;

/** Such as "2 topics (test-blue, test-red)". */
export function countedNames(noun: 'topic' | 'group', names: readonly string[]): Phrase {
  return ['{0} ({1})', countPhrase(names.length, noun), firstNames(names, maxShownNames, '{0} and {1} more')];
}

/** kafka-topics reads the name of an existing topic as a pattern, in which even a dot is any character. */
const takesTopicPattern = (call: Call): boolean => call.tool === 'kafka-topics' && !call.does('create');

/** The topics to which the command's --topic leads. */
export function topicsOf(call: Call, view: ClusterView): readonly string[] {
  const typed = topicOptionOf(call)?.value ?? '';
  if (!takesTopicPattern(call)) return [typed];
  const filter = topicFilter(typed);
  return view
    .topics()
    .map(({ name }) => name)
    .filter((name) => filter.ok && filter.value.matches(name))
    .filter((name) => !(call.does('exclude-internal') && isInternalTopic(name)))
    .sort();
}

/**
 * What a command would act on. Undefined if that is just the one topic or group that it names.
 * @param view undefined in a drill
 */
export function widerTargetsOf(call: Call, view: ClusterView | undefined): Phrase | undefined {
  if (takesTopicPattern(call)) {
    const typed = topicOptionOf(call)?.value ?? '';
    if (!view) return /^[\w-]*$/.test(typed) ? undefined : ['each topic that matches {0}', typed];
    const names = topicsOf(call, view);
    return names.every((name) => name === typed) ? undefined : countedNames('topic', names);
  }
  if (!call.tool.endsWith('-groups')) return undefined;
  if (call.does('all-groups')) {
    const names = view ? storedGroups(view).map(({ group }) => group.id) : [];
    return names.length === 0 ? ['each group'] : countedNames('group', names);
  }
  const names = [...new Set(call.values('group').map(({ value }) => value))];
  return names.length > 1 ? countedNames('group', names) : undefined;
}
