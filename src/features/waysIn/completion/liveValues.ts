import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigDefinition, ConfigTable } from '../../../base/profiles/configs/configDefinition';
import { allGroups } from '../../../sim/coordinators/groups';
import type { ClusterNode, Topic } from '../../../sim/model/cluster';
import { isBroker, isController } from '../../../sim/model/liveness';
import { controllerPort } from '../../../sim/model/ports';
import type { ClusterView } from '../../../sim/model/turn';
import { type Candidate, candidatesOf, completeList } from './candidates';

/** Words from the cluster's current state. There can be many topics, so only those starting with `prefix` are read. */
export const liveValues = {
  topics: (view: ClusterView, prefix: string) =>
    view
      .topics(prefix)
      .filter(({ deleting }) => !deleting)
      .map(({ name }) => ({ text: name, description: '' })),
  partitions: (view: ClusterView, topic: string) => {
    const topicState = view.topic(topic);
    return topicState ? candidatesOf(partitionNumbers(view, topicState)) : [];
  },
  topicPartitions: (view: ClusterView, prefix: string) => {
    // The typed text "orders-1" may start a partition of the topic "orders", or the name of the topic "orders-10".
    const exactTopic = view.topic(prefix.replace(/-\d*$/, ''));
    const otherTopics = view.topics(prefix).filter(({ key }) => key !== exactTopic?.key);
    return [...(exactTopic ? partitionsOf(view, exactTopic) : []), ...partitionsOrPrefixes(view, otherTopics)];
  },
  groups: (view: ClusterView) => candidatesOf(allGroups(view).map(({ group }) => group.id)),
  brokers: (view: ClusterView) => nodeIds(view, isBroker),
  bootstrapServers: (view: ClusterView) => addresses(view, isBroker, ({ port }) => port),
  bootstrapControllers: (view: ClusterView) => addresses(view, isController, controllerPort),
} as const;

const partitionNumbers = (view: ClusterView, topic: Topic) => [...Array(view.partitionCount(topic)).keys()];
const partitionsOf = (view: ClusterView, topic: Topic) =>
  candidatesOf(partitionNumbers(view, topic).map((partition) => `${topic.name}-${partition}`));

/** The maximum number of partitions that are offered one by one. */
const maxPartitions = 1000;

/**
 * Offers each partition of the topics. If they have more than `maxPartitions` in total, it offers only "topic-" for
 * each topic. `isPartial` tells the shell to add no space after that word.
 */
function partitionsOrPrefixes(view: ClusterView, topics: readonly Topic[]): readonly Candidate[] {
  let budget = maxPartitions;
  for (const topic of topics) {
    budget -= view.partitionCount(topic);
    if (budget < 0) break;
  }
  return budget < 0
    ? topics.map(({ name }) => ({ text: `${name}-`, description: '', isPartial: true }))
    : topics.flatMap((topic) => partitionsOf(view, topic));
}

/** The ids of the matching nodes. The description is the state of the node's process, such as "running". */
export function nodeIds(view: ClusterView, matches: (node: ClusterNode) => boolean): readonly Candidate[] {
  return view
    .nodes()
    .filter(matches)
    .map(({ id, process }) => ({ text: String(id), description: [process] }));
}

/**
 * Addresses of running nodes, each one alone and all of them as a list. With a list, a client still works if one node
 * dies.
 */
function addresses(
  view: ClusterView,
  matches: (node: ClusterNode) => boolean,
  portOf: (node: ClusterNode) => number,
): readonly Candidate[] {
  const runningNodes = view.nodes().filter((node) => matches(node) && node.process === 'running');
  const singleAddresses = runningNodes.map<Candidate>((node) => ({
    text: `${node.host}:${portOf(node)}`,
    description: ['node {0}', node.id],
  }));
  return singleAddresses.length > 1
    ? [...singleAddresses, { text: singleAddresses.map(({ text }) => text).join(), description: ['all running nodes'] }]
    : singleAddresses;
}

/** Names of the entities of an --entity-type that can have configurations. */
export function entities(view: ClusterView, type: string, prefix: string): readonly Candidate[] {
  if (type === 'topics') return liveValues.topics(view, prefix);
  if (type === 'brokers' || type === 'broker-loggers') return liveValues.brokers(view);
  return type === 'groups' ? liveValues.groups(view) : [];
}

/**
 * Offers the names of an entity type's configurations.
 * @param current the word that the user is typing, a list with commas. If it ends with "name=...", the values of that
 * configuration are offered instead
 */
export function configurations(view: ClusterView, type: string, current: string): readonly Candidate[] {
  const table = tableOf(view, type);
  if (!table) return [];
  const start = current.lastIndexOf(',') + 1;
  const [name, value] = current.slice(start).split('=');
  if (value === undefined)
    return completeList(
      current,
      [...table.keys()].map((each) => ({ text: `${each}=`, description: '', isPartial: true as const })),
    );
  const definition = table.get(name!);
  const values = definition ? valuesToOffer(definition) : [];
  return candidatesOf(values.map((each) => `${current.slice(0, start)}${name}=${each}`));
}

/** The values of a configuration if they are limited, else its default. */
function valuesToOffer({ type, validator, defaultValue }: ConfigDefinition): readonly string[] {
  if (type === 'BOOLEAN') return ['true', 'false'];
  if (validator && 'values' in validator) return validator.values;
  return defaultValue ? [defaultValue] : [];
}

function tableOf(view: ClusterView, type: string): ConfigTable | undefined {
  const catalog = configCatalog(view.profile.id);
  const tables: Readonly<Record<string, ConfigTable | undefined>> = {
    topics: catalog.topic,
    brokers: catalog.broker,
    users: catalog.quotas.user,
    clients: catalog.quotas.client,
    ips: catalog.quotas.ip,
    'client-metrics': catalog.clientMetrics,
    groups: catalog.group,
  };
  return Object.hasOwn(tables, type) ? tables[type] : undefined;
}
