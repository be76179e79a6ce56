import { allGroups } from '../coordinators/groups';
import type { ClusterNode, Topic } from '../model/cluster';
import { isBroker, isController } from '../model/liveness';
import { controllerPort } from '../model/ports';
import type { ClusterView } from '../model/turn';
import { configCatalog } from '../profiles/configs/configCatalog';
import type { ConfigDefinition, ConfigTable } from '../profiles/configs/configDefinition';
import { type Candidate, listed, words } from './candidates';

/** Words from the cluster's current state. There can be many topics, so only those that start with `begun` are read. */
export const liveValues = {
  topics: (view: ClusterView, begun: string) =>
    view
      .topics(begun)
      .filter(({ deleting }) => !deleting)
      .map(({ name }) => ({ text: name, about: '' })),
  partitions: (view: ClusterView, topic: string) => {
    const known = view.topic(topic);
    return known ? words(partitionNumbers(view, known)) : [];
  },
  topicPartitions: (view: ClusterView, begun: string) => {
    // "orders-1" may become a partition of orders or of orders-10.
    const whole = view.topic(begun.replace(/-\d*$/, ''));
    const longer = view.topics(begun).filter(({ key }) => key !== whole?.key);
    return [...(whole ? partitionsOf(view, whole) : []), ...beginningsOf(view, longer)];
  },
  groups: (view: ClusterView) => words(allGroups(view).map(({ group }) => group.id)),
  brokers: (view: ClusterView) => nodes(view, isBroker),
  controllers: (view: ClusterView) => nodes(view, isController),
  bootstrapServers: (view: ClusterView) => addresses(view, isBroker, ({ port }) => port),
  bootstrapControllers: (view: ClusterView) => addresses(view, isController, controllerPort),
} as const;

const partitionNumbers = (view: ClusterView, topic: Topic) => [...Array(view.partitionCount(topic)).keys()];
const partitionsOf = (view: ClusterView, topic: Topic) =>
  words(partitionNumbers(view, topic).map((partition) => `${topic.name}-${partition}`));

/** More partitions than this are not offered one by one. */
const maxPartitions = 1000;

/** The partitions of topics. Beyond the limit only "topic-" is offered, and the user types the number. */
function beginningsOf(view: ClusterView, topics: readonly Topic[]): readonly Candidate[] {
  let left = maxPartitions;
  for (const topic of topics) if ((left -= view.partitionCount(topic)) < 0) break;
  return left < 0
    ? topics.map(({ name }) => ({ text: `${name}-`, about: '', goesOn: true }))
    : topics.flatMap((topic) => partitionsOf(view, topic));
}

function nodes(view: ClusterView, isMeant: (node: ClusterNode) => boolean): readonly Candidate[] {
  return view
    .nodes()
    .filter(isMeant)
    .map(({ id, process }) => ({ text: String(id), about: process }));
}

/**
 * Addresses of running nodes, each one alone and all of them as a list. With a list, a client still works if one node
 * dies.
 */
function addresses(
  view: ClusterView,
  isMeant: (node: ClusterNode) => boolean,
  portOf: (node: ClusterNode) => number,
): readonly Candidate[] {
  const living = view.nodes().filter((node) => isMeant(node) && node.process === 'running');
  const each = living.map((node) => ({ text: `${node.host}:${portOf(node)}`, about: `node ${node.id}` }));
  return each.length > 1 ? [...each, { text: each.map(({ text }) => text).join(), about: 'all running nodes' }] : each;
}

/** Names of the entities of an --entity-type that can have configurations. */
export function entities(view: ClusterView, type: string, begun: string): readonly Candidate[] {
  if (type === 'topics') return liveValues.topics(view, begun);
  if (type === 'brokers' || type === 'broker-loggers') return liveValues.brokers(view);
  return type === 'groups' ? liveValues.groups(view) : [];
}

/** Names of an entity type's configurations. After "name=", its possible values. */
export function configurations(view: ClusterView, type: string, current: string): readonly Candidate[] {
  const table = tableOf(view, type);
  if (!table) return [];
  const start = current.lastIndexOf(',') + 1;
  const [name, value] = current.slice(start).split('=');
  if (value === undefined)
    return listed(
      current,
      [...table.keys()].map((each) => ({ text: `${each}=`, about: '', goesOn: true as const })),
    );
  const definition = table.get(name!);
  const values = definition ? allowedValues(definition) : [];
  return words(values.map((each) => `${current.slice(0, start)}${name}=${each}`));
}

/** The values of a configuration if they are limited, else its default. */
function allowedValues({ type, validator, defaultValue }: ConfigDefinition): readonly string[] {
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
  return tables[type];
}
