import { listTopics } from '../../clients/admin/topics';
import type { AdminClient } from '../../clients/adminClient';
import { topicFilter } from '../../jvm/regex';
import { parseUuid } from '../../jvm/uuid';
import { zeroUuid } from '../../protocol/fields';
import { illegalArgument } from '../javaExceptions';
import { Thrown } from '../thrown';
import type { ToolContext } from '../tool';
import type { TopicsOptions } from './options';
import { versions } from './versions';

/** One run of kafka-topics with its client. */
export interface Session {
  readonly context: ToolContext;
  readonly admin: AdminClient;
}

/** Names of the topics to describe. @throws Thrown */
export function describedNames(session: Session, options: TopicsOptions): readonly string[] {
  if (options.topicId !== undefined) {
    const id = parseUuid(options.topicId);
    if (id.kind === 'error') throw new Thrown(illegalArgument(id.message));
    if (id.text !== zeroUuid) {
      const found = listTopics(session.admin).filter(
        (topic) => topic.topicId === id.text && !(options.excludeInternal && topic.isInternal),
      );
      if (found.length === 0 && !options.ifExists)
        throw new Thrown(illegalArgument(`TopicId '${id.text}' does not exist as expected`));
      return found.map(({ name }) => name);
    }
  }
  return existingTopics(session, options);
}

/** Names of the topics that match --topic. @throws Thrown if there are none */
export function existingTopics(session: Session, options: TopicsOptions): readonly string[] {
  const names = matchingTopics(session, options).map(({ name }) => name);
  if (names.length === 0 && options.topic && !options.ifExists) {
    const { missingTopic } = versions[session.context.profile.toolVersion];
    throw new Thrown(illegalArgument(`Topic '${missingTopic(options.topic)}' does not exist as expected`));
  }
  return names;
}

/** The topics that match --topic, a regular expression or a list, sorted by name. @throws Thrown */
export function matchingTopics(session: Session, options: TopicsOptions): readonly { readonly name: string }[] {
  const all = listTopics(session.admin);
  const visible = options.excludeInternal ? all.filter((topic) => !topic.isInternal) : all;
  if (options.topic === undefined) return visible;
  const filter = topicFilter(options.topic);
  if (filter.kind === 'error') throw new Thrown(filter);
  return visible.filter((topic) => filter.matches(topic.name));
}
