import { zeroUuid } from '../../../base/protocol/fields';
import type { Message } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { isNodeId, maxNodeId } from '../../../sim/model/nodeIds';
import { type AddEntry, type EntryParser, idList, type Output } from './entryParser';
import { recordGap, type SavedPartition } from './savedCluster';

const fieldNames = [
  'TopicId|Topic|PartitionCount|ReplicationFactor|Configs|MarkedForDeletion',
  'Partition|Leader|Adding\\s*Replicas|Removing\\s*Replicas|Replicas|Isr|LastKnownElr|Elr',
  // Only Confluent's tool prints these.
  'Offline|LiveObservers|Observers',
];
/** The oldest releases print the names in lower case. */
const fieldName = new RegExp(`(${fieldNames.join('|')}):`, 'i');
/** A note that a person has written after the line. */
const note = /\s(?:<[-=]|\u2190|#|\/\/).*/;

/** The values of a line by the names of their fields, which are in lower case and have no spaces. */
type Fields = ReadonlyMap<string, string>;

/** The options of kafka-topics that hide no topic and no partition. */
const unfilteredOption = /^--(?:desc|boot|zoo|command-config|partition-size-limit)/;

/** Parsers for the lines of `kafka-topics --describe` and `--list`. */
export function topicParsers(output: Output): readonly EntryParser[] {
  const { cluster, command } = output;
  const isOwnCommand = command.tool === 'kafka-topics';
  let hasLines = false;
  output.atEnd.push(() => {
    if (!hasLines) return;
    const option = isOwnCommand ? [...command.options.keys()].find((name) => !unfilteredOption.test(name)) : undefined;
    const filter = option ?? command.filter;
    if (filter !== undefined) cluster.topicFilters.add(filter);
    else if (isOwnCommand && command.options.has('--describe') && !output.hasFailed)
      cluster.completeLists.add('topics');
  });
  const described: EntryParser = {
    isFirstLine: (line) => /^\s*(?:Topic:|topic: \S+\s+partition:)/.test(line),
    read(lines) {
      const fields = fieldsOf(lines);
      if (!fields) return undefined;
      const add = fields.has('partition') ? readPartition(output, fields) : readTopic(output, fields, lines[0]!);
      if (!add) return undefined;
      return (location) => {
        hasLines = true;
        add(location);
      };
    },
    expected: [
      'a topic or a partition of kafka-topics --describe, such as: {0}',
      'Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1,2',
    ],
    problemOf(line) {
      const fields = fieldsOf([line]);
      const ids = fields?.get('replicas')?.match(/\d+/g) ?? [];
      if (!ids.every(isNodeId)) return ['A broker id is a number from 0 to {0}', String(maxNodeId)];
      const partition = fields && partitionOf(fields);
      return partition && contradictionIn(partition);
    },
  };
  const listedName = /^\s*(\w[\w.-]*)(?: - marked for deletion)?\s*$/;
  const listed: EntryParser = {
    isFirstLine: (line) => isOwnCommand && command.options.has('--list') && listedName.test(line),
    read(lines) {
      const name = listedName.exec(lines.join('\n'))?.[1];
      return name === undefined ? undefined : () => cluster.mentionedTopics.add(name);
    },
  };
  return [described, listed];
}

function fieldsOf(lines: readonly string[]): Fields | undefined {
  const [, ...parts] = lines
    .map((line) => line.replace(note, ''))
    .join('')
    .split(fieldName);
  const fields = new Map<string, string>();
  for (let at = 0; at < parts.length; at += 2) {
    const name = parts[at]!.replaceAll(/\s/g, '').toLowerCase();
    if (fields.has(name)) return undefined;
    fields.set(name, parts[at + 1]!.trim());
  }
  return /^[\w.-]+$/.test(fields.get('topic') ?? '') ? fields : undefined;
}

function readTopic({ cluster, command }: Output, fields: Fields, line: string): AddEntry | undefined {
  const name = fields.get('topic')!;
  const count = fields.get('partitioncount') ?? '';
  const configs = parseConfigs(fields.get('configs') ?? '');
  const isMarked = fields.get('markedfordeletion') ?? 'false';
  const isFactorValid = /^\d*$/.test(fields.get('replicationfactor') ?? '');
  if (!/^\d{1,9}$/.test(count) || !isFactorValid || !/^(?:true|false)$/.test(isMarked) || !configs) return undefined;
  // People replace the id before they share a text. The copy then creates one.
  const topicId = fields.get('topicid') ?? '';
  const isIdValid = /^[\w-]{22}$/.test(topicId) && topicId !== zeroUuid;
  // Through ZooKeeper, the tool does not see what a topic inherits. Releases without the space mostly had no other way.
  const usesZooKeeper =
    command.options.has('--zookeeper') ||
    (/PartitionCount:\d/.test(line) && !command.options.has('--bootstrap-server'));
  return (location) => {
    const hasConfigs = fields.has('configs');
    if (usesZooKeeper && hasConfigs) cluster.topicConfigs.set(name, new Map(configs));
    cluster.topics.set(name, {
      location,
      topicId: isIdValid ? topicId : undefined,
      partitionCount: Number(count),
      nonDefaultConfigs: hasConfigs && !usesZooKeeper ? configs : undefined,
      isMarkedForDeletion: isMarked === 'true',
      isFromZooKeeper: usesZooKeeper,
      partitions: new Map(),
    });
  };
}

function partitionOf(fields: Fields): SavedPartition | undefined {
  const leader = fields.get('leader') ?? '';
  const hasNoLeader = /^(?:none|-1)$/i.test(leader);
  if (!fields.has('isr') || !(hasNoLeader || isNodeId(leader))) return undefined;
  const [replicas, isr, elr, lastKnownElr, addingReplicas, removingReplicas] = [
    'replicas',
    'isr',
    'elr',
    'lastknownelr',
    'addingreplicas',
    'removingreplicas',
  ].map((name) => idList(fields.get(name)));
  if (!replicas || !isr || !elr || !lastKnownElr || !addingReplicas || !removingReplicas) return undefined;
  // With ZooKeeper, `--replica-assignment :` creates a partition without replicas.
  if (replicas.length === 0 && !(fields.has('replicas') && hasNoLeader && isr.length === 0)) return undefined;
  const leaderId = hasNoLeader ? noLeader : Number(leader);
  return { replicas, leader: leaderId, isr, elr, lastKnownElr, addingReplicas, removingReplicas };
}

/** Why a partition cannot be in this state; undefined if it can. */
export function contradictionIn({ leader, replicas, isr, addingReplicas }: SavedPartition): Message | undefined {
  if (leader !== noLeader && !isr.includes(leader)) return ['The leader {0} is not in the ISR', String(leader)];
  // After a reassignment has removed its replica, a broker can stay in the ELR, or as the last member of the ISR.
  const checkedIsr = leader === noLeader && isr.length === 1 ? [] : isr;
  const stranger = [...checkedIsr, ...addingReplicas].find((id) => !replicas.includes(id));
  if (stranger !== undefined) return ['Broker {0} is not one of the replicas', String(stranger)];
  const hasRepeats = [replicas, isr].some((ids) => new Set(ids).size < ids.length);
  return hasRepeats ? ['A list names a broker twice'] : undefined;
}

function readPartition({ cluster }: Output, fields: Fields): AddEntry | undefined {
  const [name, number] = [fields.get('topic')!, fields.get('partition')!];
  const partition = partitionOf(fields);
  // A replica in "Offline" is also outside the ISR, or its partition has no leader. The copy needs no more than that.
  const [observers, ...others] = ['observers', 'liveobservers', 'offline'].map((each) => idList(fields.get(each)));
  if (!/^\d{1,9}$/.test(number) || !partition || contradictionIn(partition)) return undefined;
  if (!observers || others.includes(undefined)) return undefined;
  return (location) => {
    const topic = cluster.topics.get(name) ?? { location, isMarkedForDeletion: false, partitions: new Map() };
    cluster.topics.set(name, topic);
    // An observer stays outside the ISR. As a replica of the copy, it would catch up and make the topic look safer.
    const replicas = partition.replicas.filter((id) => !observers.includes(id) || partition.isr.includes(id));
    topic.partitions.set(Number(number), replicas.length > 0 ? { ...partition, replicas } : partition);
    if (observers.length > 0) recordGap(cluster, 'settings of topics', ['Apache Kafka has no observers'], name);
    const elrText = fields.get('elr');
    // Releases print the Elr field differently. This helps to identify the release later.
    if (elrText !== undefined) cluster.printedElr = elrText === 'N/A' ? 'not-available' : 'shown';
  };
}

/** A number or a known word with other text directly after it: a foreign line was taken for the wrapped rest. */
const damagedValue = /^(?:-?\d+|true|false|compact|delete|producer)[^\d,.:E]/;

/** Settings such as "cleanup.policy=compact,delete,flush.ms=5"; undefined if the text is something else. */
export function parseConfigs(text: string): ReadonlyMap<string, string> | undefined {
  const configs = new Map<string, string>();
  if (text === '') return configs;
  for (const pair of text.split(/,\s*(?=[a-z][\w.-]*=)/)) {
    const [, name, value] = /^([\w.-]+)=(\S*)$/.exec(pair.replaceAll(', ', ',')) ?? [];
    if (name === undefined || damagedValue.test(value!)) return undefined;
    if (name === 'min.insync.replicas' && !/^\d{1,9}$/.test(value!)) return undefined;
    configs.set(name, value!);
  }
  return configs;
}
