import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { requiredIsrSize } from '../../../sim/log/replication';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { usesZooKeeper } from '../explain/hints/hintFacts';
import type { Call, OptionWithValue, Words } from './call';
import { type Correction, certain } from './correction';
import { entityOf, settingsOf } from './settingPlaces';
import type { Situation, Slip } from './slip';

// The right way to change a topic: its replicas, its partitions and its settings each have another tool.

export const topicOptionOf = (call: Call): OptionWithValue | undefined =>
  call.values('topic', ...(entityOf(call) === 'topic' ? ['entity-name'] : []))[0];

/** The same change of the same topic with another tool. */
function alterWith(tool: string, call: Call, ...words: Words): Correction | undefined {
  const [server, topic] = [call.value('bootstrap-server'), topicOptionOf(call)?.value];
  if (server === undefined || topic === undefined) return undefined;
  const login = call.values('command-config').flatMap(({ name, value }) => [`--${name}`, value]);
  return certain([tool, '--bootstrap-server', server, ...login, '--alter', '--topic', topic, ...words]);
}

const changeReplicas = (): Slip => ({
  text: ['To change the replication factor, give kafka-reassign-partitions --execute a plan with the new replicas.'],
  otherWay: ['kafka-lab', 'explain', 'reassignment'],
});

/** The numbers of replicas and of partitions look like settings of a topic, but are none. */
export function jobOfSetting(call: Call, name: string, value?: string, option?: OptionWithValue): Slip | undefined {
  const isReplicas = /^(?:default\.)?replica(?:tion[.-]factor|s)$/.test(name);
  if (!isReplicas && !/^(?:num\.)?partitions$/.test(name)) return undefined;
  if (option && call.has('create')) {
    const right = isReplicas ? '--replication-factor' : '--partitions';
    const text: Phrase = ['{0} Use {1}.', ['{0} is no setting of {1}.', name, ['a topic']], right];
    return { text, mended: value ? certain(call.replacing(option, right, value)) : undefined };
  }
  if (!call.has('alter')) return undefined;
  if (isReplicas) return changeReplicas();
  const isOnlyChange = value !== undefined && settingsOf(call).length === (option ? 1 : 0);
  return {
    text: ['The number of partitions is no setting. kafka-topics --alter --partitions raises it.'],
    mended: isOnlyChange ? alterWith('kafka-topics', call, '--partitions', value) : undefined,
  };
}

/** Options that learners expect in a tool, although it does that job in another way, or not at all. */
const expectedOptions: readonly (readonly [tool: string, options: RegExp, way: Phrase])[] = [
  [
    'kafka-console-producer',
    /^(?:partition|key)$/,
    ["A record's key decides its partition. With parse.key=true, each line begins with a key."],
  ],
  ['kafka-consumer-groups', /^partitions?$/, ['Partitions follow the topic, as in --topic orders:0,1.']],
  [
    'kafka-leader-election',
    /leader|broker/,
    ['The order of the replicas decides who is elected. kafka-reassign-partitions changes it.'],
  ],
  ['kafka-topics', /^(?:rename|new-name)$/, ['Kafka cannot rename a topic.']],
  [
    'kafka-topics',
    /^(?:purge|truncate|clear|empty)|^(?:delete|remove)-(?:message|record|data)/,
    ['kafka-delete-records removes the records of a topic.'],
  ],
  ['kafka-topics', /^(?:delete|remove)-partition/, ['Kafka cannot remove a partition from a topic.']],
  ['kafka-configs', /^(?:delete|remove|reset|unset)$/, ['--alter --delete-config NAME removes a setting.']],
];

export function jobOfOption(call: Call, name: string): Slip | undefined {
  const text = expectedOptions.find(([tool, options]) => tool === call.tool && options.test(name))?.[2];
  return text ? { text } : undefined;
}

export function* jobSlips(call: Call, { view, hasFailed, firstOffset }: Situation): Iterable<Slip> {
  const name = topicOptionOf(call)?.value ?? '';
  if (view && !hasFailed) yield* unreachableMinIsr(call, view, name);
  if (
    hasFailed &&
    call.tool === 'kafka-metadata-quorum' &&
    usesZooKeeper(call.profile.id) &&
    view?.nodes().every(isBroker)
  )
    yield { text: ['This tool needs KRaft, but the cluster uses ZooKeeper.'] };
  if (hasFailed && call.tool === 'kafka-configs') yield* entitySlips(call);
  if (!hasFailed || call.tool !== 'kafka-topics' || !call.has('alter')) return;
  if (call.has('replication-factor') || (call.has('replica-assignment') && !call.has('partitions')))
    yield changeReplicas();
  if (!call.isAccepted && call.has('config', 'delete-config')) {
    const added = call.values('config').map(({ value }) => value.replace(/=([^=[]*,[^=]*)$/, '=[$1]'));
    const deleted = call.values('delete-config').map(({ value }) => value);
    const changes = Object.entries({ '--add-config': added, '--delete-config': deleted })
      .filter(([, values]) => values.length > 0)
      .flatMap(([option, values]) => [option, values.join(',')]);
    const text: Phrase = ['kafka-configs changes the settings of an existing topic.'];
    yield { text, mended: call.has('partitions') ? undefined : alterWith('kafka-configs', call, ...changes) };
  }
  const topic = view?.topic(name);
  const count = topic && view!.partitionCount(topic);
  const hasGrown = [...(view?.past.records({ type: 'PartitionRecord', firstOffset }) ?? [])].length > 0;
  if (count && !hasGrown && Number(call.value('partitions')) <= count) {
    const sentence = '{0} has {1}. --partitions is the new total, which can only grow. Fewer need a new topic.';
    yield { text: [sentence, name, countPhrase(count, 'partition')] };
  }
}

function* entitySlips(call: Call): Iterable<Slip> {
  const [type] = call.values('entity-type');
  if (type?.value === 'topics' && call.has('entity-default')) {
    const text: Phrase = ['Topics get their defaults from the brokers: --entity-type brokers --entity-default.'];
    const { topic } = configCatalog(call.profile.id);
    const names = settingsOf(call).flatMap(({ name }) => topic.get(name)?.brokerConfigName ?? []);
    yield { text: names.length === 0 ? text : ['{0} There, use {1}.', text, names.join(', ')] };
  }
  const [short] = call.values('topic', 'broker', 'user', 'client', 'group');
  if (type && short && !call.isAccepted) {
    const text: Phrase = ['--{0} replaces both --entity-type and --entity-name.', short.name];
    yield { text, mended: type.value === `${short.name}s` ? certain(call.replacing(type)) : undefined };
  }
}

function* unreachableMinIsr(call: Call, view: StoredCluster, name: string): Iterable<Slip> {
  const setting = settingsOf(call).find((each) => each.level === 'topic' && each.name === 'min.insync.replicas');
  const topic = setting?.value === undefined ? undefined : view.topic(name);
  const partition = topic && view.partition(topic, 0);
  if (!partition || !(Number(setting?.value) > partition.replicas.length)) return;
  const replicas = partition.replicas.length;
  const fact: Phrase = ['min.insync.replicas={0} is above the replication factor {1}.', setting!.value!, replicas];
  const refusesWrites = requiredIsrSize(view, name, partition.leader, replicas) > replicas;
  const effect = refusesWrites ? '{0} So each write with acks=all fails.' : '{0} So this release requires only {1}.';
  yield { text: [effect, fact, replicas], effect: 'ignored' };
}
