import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { timeText } from '../../../../base/text/timeText';
import type { Topic } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import type { HistoryEntry } from '../../../../sim/model/history';
import { isBroker } from '../../../../sim/model/liveness';
import type { RecordCause } from '../../../../sim/model/records';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { causePhrase, commandOrReason } from '../../../../sim/story/causeText';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { suggestedServer } from '../../../common/command/hints/suggestedServer';

/** Only ZooKeeper mode has this state. */
export const deletionText = (topic: string): Phrase => [
  'Topic {0} is marked for deletion, so clients cannot use it. The deletion ends when all its replicas are online.',
  topic,
];

/** Says that a client's request for metadata has created the topic. Empty if it was created on purpose. */
export function automaticCreation(view: StoredCluster, topic: Topic): readonly Phrase[] {
  if (isInternalTopic(topic.name)) return [];
  let creation: HistoryEntry | undefined;
  let deletion: HistoryEntry | undefined;
  /** With ZooKeeper, the request only marks the topic. The return of a broker may complete the deletion. */
  let mark: HistoryEntry | undefined;
  let [partitions, replicas] = [0, 0];
  for (const entry of view.past.recordsOfTopic(topic.name)) {
    const { record, cause } = entry;
    if (record.type === 'TopicDeletionRecord' && !record.mark) mark = entry;
    if (record.type === 'RemoveTopicRecord') [deletion, mark] = [mark ?? entry, undefined];
    if (record.type === 'TopicRecord') [creation, partitions] = [entry, 0];
    if (record.type === 'PartitionRecord' && cause.id === creation?.cause.id)
      [partitions, replicas] = [partitions + 1, record.replicas.length];
  }
  if (!creation) return [];
  const { cause, timeMs } = creation;
  const isCertain = onlyUsesTopics(cause);
  if (!isCertain && !(isServed(cause) && matchesDefaults(view, partitions, replicas))) return [];
  const sentences: Phrase[] = [
    [
      isCertain
        ? 'A client created topic {0} automatically at {1}, because it asked for the missing topic ({2}).'
        : 'A client may have created topic {0} automatically at {1}, by asking for the missing topic ({2}).',
      topic.name,
      timeText(timeMs),
      commandOrReason(cause),
    ],
    [
      "It got the brokers' defaults: {0} and replication factor {1}. auto.create.topics.enable=false prevents this.",
      countPhrase(partitions, 'partition'),
      replicas,
    ],
  ];
  if (deletion) sentences.push(['Before that, a topic with this name was deleted {0}.', causePhrase(deletion.cause)]);
  return sentences;
}

/** Producers and consumers never send CreateTopics. */
function onlyUsesTopics(cause: RecordCause): boolean {
  if (cause.kind !== 'command') return false;
  const [name = '', subcommand] = cause.words;
  return name === 'kafka-lab' ? subcommand === 'produce' : /-(?:producer|consumer)(?:-perf-test)?$/.test(name);
}

/** The history does not say which request of a real client has created a topic. */
function isServed(cause: RecordCause): boolean {
  return cause.kind === 'command' && cause.words[0] === 'kafka-lab' && cause.words.includes('serve');
}

function matchesDefaults(view: StoredCluster, partitions: number, replicas: number): boolean {
  return view
    .nodes()
    .filter(isBroker)
    .some(
      (broker) =>
        brokerSetting(view, broker, 'auto.create.topics.enable') &&
        brokerSetting(view, broker, 'num.partitions') === partitions &&
        brokerSetting(view, broker, 'default.replication.factor') === replicas,
    );
}

/** What a user should know who wanted to create this topic. Undefined if it does not exist. */
export function existingTopic(
  view: StoredCluster,
  name: string,
): { readonly sentences: readonly Phrase[]; readonly command: Phrase } | undefined {
  const topic = view.topic(name);
  if (!topic) return undefined;
  const count = countPhrase(view.partitionCount(topic), 'partition');
  const size: Phrase = ['Topic {0} has {1}. With --if-not-exists, it would stay as it is.', name, count];
  return {
    sentences: [...automaticCreation(view, topic), size],
    command: suggested`kafka-topics --bootstrap-server ${suggestedServer(view)} --describe --topic ${name}`,
  };
}
