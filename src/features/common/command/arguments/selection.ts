import { parsePartitionName, type TopicPartition } from '../../../../base/protocol/topicPartition';
import { fixedCommand } from '../../../../base/text/phrase';
import { findPartition } from '../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { CliRefusal, CliUsageError } from '../context';
import { requireTopic, type TopicPattern } from './topicPattern';

/** The topics that a view shows, or one partition. Then `matches` accepts only the partition's topic. */
export interface Selection extends TopicPattern {
  readonly partition?: TopicPartition;
}

interface SelectionRules {
  /** Decides if a topic has the name of a partition, such as orders-0. By default, the topic wins. */
  readonly prefersPartition?: boolean;
  /** The topics that the view knows, if these are more than the existing ones. */
  readonly topicNames?: readonly string[];
}

/**
 * Reads the argument of a view: topics as in `kafka-topics --topic`, or a partition.
 * @throws CliRefusal if it names neither
 */
export function selectionOf(
  view: StoredCluster,
  argument: TopicPattern,
  { prefersPartition, topicNames = view.topics().map(({ name }) => name) }: SelectionRules = {},
): Selection {
  const partition = parsePartitionName(argument.text);
  const namesTopics = topicNames.some((name) => argument.matches(name));
  if (partition && topicNames.includes(partition.topic) && (prefersPartition || !namesTopics)) {
    const isOfDeletedTopic = !view.topic(partition.topic);
    if (isOfDeletedTopic || findPartition(view, partition))
      return { text: argument.text, matches: (name) => name === partition.topic, partition };
    if (!namesTopics)
      throw new CliRefusal(['There is no partition {0}. See: {1}', argument.text, fixedCommand`kafka-lab status`]);
  }
  requireTopic(view, argument, topicNames);
  return argument;
}

/** What the user has typed to limit a view. `topic` is the option --topic, which never names a partition. */
export interface SelectionOptions {
  readonly argument?: TopicPattern | undefined;
  readonly topic?: TopicPattern | undefined;
}

/** Like `selectionOf`, for a view that also has --topic. Undefined if the user has given neither. */
export function optionalSelection(
  view: StoredCluster,
  { argument, topic }: SelectionOptions,
  topicNames?: () => readonly string[],
): Selection | undefined {
  if (argument && topic) throw new CliUsageError(['name a topic or use --topic, but not both']);
  if (argument) return selectionOf(view, argument, topicNames && { topicNames: topicNames() });
  if (topic) requireTopic(view, topic, topicNames?.());
  return topic;
}

/** Whether the selection includes this partition. */
export function selects({ matches, partition: only }: Selection, { topic, partition }: TopicPartition): boolean {
  return matches(topic) && (only === undefined || only.partition === partition);
}
