import { parsePartitionName } from '../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { findPartition } from '../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { similarTopic } from './reasons/clusterReasons';
import { inOneText } from './reasons/reason';

/** The note after `kafka-lab produce` has created a topic. It names the topic that was probably meant. */
export function createdTopicNote(view: StoredCluster, topic: string, canUndo: boolean): Phrase {
  const name = parsePartitionName(topic);
  let meant: readonly Phrase[] = similarTopic(view, topic);
  if (name && view.topic(name.topic)) {
    const option = findPartition(view, name) ? ` --partition ${name.partition}` : '';
    meant = [['Did you mean {0}?', name.topic + option]];
  }
  const undo: readonly Phrase[] =
    meant.length > 0 && canUndo ? [['To take it back: {0}', fixedCommand`kafka-lab undo`]] : [];
  return inOneText([['There was no topic {0}, so Kafka has created it.', topic], ...meant, ...undo]);
}
