import { noLeader } from '../../model/cluster';
import { type AddEntry, type EntryParser, idList } from './entryParser';
import type { SavedPartition } from './savedCluster';

const fieldNames = [
  'TopicId|Topic|PartitionCount|ReplicationFactor|Configs|MarkedForDeletion',
  'Partition|Leader|Adding\\s*Replicas|Removing\\s*Replicas|Replicas|Isr|LastKnownElr|Elr',
];
const fieldName = new RegExp(`(${fieldNames.join('|')}):`);

/**
 * Parses a line of `kafka-topics --describe`, which may be wrapped. `read` returns undefined if the line is invalid.
 * Otherwise it returns a function that adds the data to a saved cluster. `location` is the file and the line number.
 */
export const topicParser: EntryParser = {
  isFirstLine: (line) => /^\s*Topic:/.test(line),
  read(lines) {
    const [before, ...parts] = lines.join('').split(fieldName);
    const fields = new Map<string, string>();
    for (let at = 0; at < parts.length; at += 2) {
      const name = parts[at]!.replaceAll(/\s/g, '');
      if (fields.has(name)) return undefined;
      fields.set(name, parts[at + 1]!.trim());
    }
    const name = fields.get('Topic') ?? '';
    if (before!.trim() !== '' || !/^[\w.-]+$/.test(name)) return undefined;
    return fields.has('Partition') ? readPartition(name, fields) : readTopic(name, fields);
  },
  expected: [
    'a topic or a partition of kafka-topics --describe, such as: {0}',
    'Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1,2',
  ],
};

type Fields = ReadonlyMap<string, string>;

function readTopic(name: string, fields: Fields): AddEntry | undefined {
  const count = fields.get('PartitionCount') ?? '';
  const topicId = fields.get('TopicId');
  const nonDefaultConfigs = parseConfigs(fields.get('Configs') ?? '');
  const isIdValid = topicId === undefined || /^[\w-]{22}$/.test(topicId);
  if (!/^\d{1,9}$/.test(count) || !isIdValid || !nonDefaultConfigs) return undefined;
  return ({ topics }, location) => {
    const isMarkedForDeletion = fields.get('MarkedForDeletion') === 'true';
    const partitions = new Map();
    topics.set(name, {
      location,
      topicId,
      partitionCount: Number(count),
      nonDefaultConfigs,
      isMarkedForDeletion,
      partitions,
    });
  };
}

function readPartition(name: string, fields: Fields): AddEntry | undefined {
  const partitionText = fields.get('Partition')!;
  const leader = fields.get('Leader') ?? '';
  // `idList` returns [] for a missing field, and undefined for a text that is not a list of broker ids.
  const lists = ['Replicas', 'Isr', 'Elr', 'LastKnownElr', 'AddingReplicas', 'RemovingReplicas'].map((each) =>
    idList(fields.get(each)),
  );
  const isComplete = fields.has('Replicas') && fields.has('Isr') && lists.every((list) => list !== undefined);
  if (!/^\d{1,9}$/.test(partitionText) || !/^(?:none|-1|\d{1,9})$/.test(leader) || !isComplete) return undefined;
  const [replicas, isr, elr, lastKnownElr, addingReplicas, removingReplicas] = lists as (readonly number[])[];
  const partition: SavedPartition = {
    replicas: replicas!,
    leader: leader === 'none' ? noLeader : Number(leader),
    isr: isr!,
    elr: elr!,
    lastKnownElr: lastKnownElr!,
    addingReplicas: addingReplicas!,
    removingReplicas: removingReplicas!,
  };
  const isLeaderInIsr = partition.leader === noLeader || partition.isr.includes(partition.leader);
  const areIsrAndElrInReplicas = [...partition.isr, ...partition.elr].every((id) => partition.replicas.includes(id));
  if (!isLeaderInIsr || !areIsrAndElrInReplicas || new Set(partition.replicas).size < partition.replicas.length)
    return undefined;
  return (cluster, location) => {
    const savedTopic = cluster.topics.get(name);
    const topic = savedTopic ?? {
      location,
      isMarkedForDeletion: false,
      partitions: new Map<number, SavedPartition>(),
    };
    if (!savedTopic) cluster.topics.set(name, topic);
    topic.partitions.set(Number(partitionText), partition);
    const elrText = fields.get('Elr');
    // Releases print the Elr field differently. This helps to identify the release later.
    if (elrText !== undefined) cluster.printedElr = elrText === 'N/A' ? 'not-available' : 'shown';
  };
}

/** Settings such as "cleanup.policy=compact,delete,flush.ms=5"; undefined if the text is something else. */
export function parseConfigs(text: string): ReadonlyMap<string, string> | undefined {
  const configs = new Map<string, string>();
  if (text === '') return configs;
  for (const pair of text.split(/,\s*(?=[a-z][\w.-]*=)/)) {
    const at = pair.indexOf('=');
    if (at < 1 || /\s/.test(pair)) return undefined;
    configs.set(pair.slice(0, at), pair.slice(at + 1));
  }
  return configs;
}
