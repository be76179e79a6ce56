import { illegalArgument } from '../../../base/jvm/exception';
import { topicFilter } from '../../../base/jvm/topicFilter';
import { parseUuid } from '../../../base/jvm/uuid';
import { zeroUuid } from '../../../base/protocol/fields';
import type { Waiting } from '../../../base/waiting';
import { listTopics } from '../../clients/admin/topics';
import type { Session } from '../adminSession';
import { orThrow, Thrown } from '../thrown';
import type { TopicsOptions } from './options';
import { versions } from './versions';

/** --topic-id overrides --topic, unless the id is all zeros. @throws Thrown */
export function selectedTopicId({ topicId }: TopicsOptions): string | undefined {
  if (topicId === undefined) return undefined;
  const id = orThrow(parseUuid(topicId));
  return id === zeroUuid ? undefined : id;
}

/** @throws Thrown */
export function* describedNames(session: Session, options: TopicsOptions): Waiting<readonly string[]> {
  const id = selectedTopicId(options);
  if (id === undefined) return yield* existingTopics(session, options);
  const found = (yield* listTopics(session.admin)).filter(
    (topic) => topic.topicId === id && !(options.excludeInternal && topic.isInternal),
  );
  if (found.length === 0 && !options.ifExists)
    throw new Thrown(illegalArgument(`TopicId '${id}' does not exist as expected`));
  return found.map(({ name }) => name);
}

/** Like `matchingTopics`. @throws Thrown if --topic is given and matches no topic, except with --if-exists */
export function* existingTopics(session: Session, options: TopicsOptions): Waiting<readonly string[]> {
  const names = yield* matchingTopics(session, options);
  const { missingTopicText, ignoresEmptyTopic } = versions[session.context.profile.toolVersion];
  if (options.topic === undefined || (options.topic === '' && ignoresEmptyTopic)) return names;
  if (names.length === 0 && !options.ifExists) {
    throw new Thrown(illegalArgument(`Topic '${missingTopicText(options.topic)}' does not exist as expected`));
  }
  return names;
}

/**
 * Names of the topics that match --topic, or of all topics if it is not given. --exclude-internal leaves out internal
 * topics. `listTopics` has sorted the names. @throws Thrown
 */
export function* matchingTopics(session: Session, options: TopicsOptions): Waiting<readonly string[]> {
  const visible = (yield* listTopics(session.admin)).filter(
    ({ isInternal }) => !(options.excludeInternal && isInternal),
  );
  const names = visible.map(({ name }) => name);
  return filterTopics(names, options.topic);
}

/** The names that match --topic, which is a regular expression or a list. @throws Thrown if --topic is invalid */
export function filterTopics(names: readonly string[], pattern: string | undefined): readonly string[] {
  if (pattern === undefined) return names;
  const filter = topicFilter(pattern);
  if (!filter.ok) throw new Thrown(filter.error);
  return names.filter((name) => filter.value.matches(name));
}
