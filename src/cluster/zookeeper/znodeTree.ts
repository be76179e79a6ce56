import { javaDoubleText } from '../../jvm/numbers';
import { type ClusterNode, noLeader, type Partition, type Topic } from '../../model/cluster';
import { isAlive, isBroker } from '../../model/liveness';
import type { ClusterView } from '../../model/turn';
import { claimedBlocks, producerIdBlockSize } from '../producerIdBlocks';
import { credentialText } from '../scram';
import { aclRootNames, aclZnode } from './aclZnodes';
import { configEntityPath, quotaEntityPath } from './configPaths';
import { kraftControllerEpoch } from './migrationState';
import type { Znode } from './znodeContent';
import { folder, leaf } from './znodeContent';
import { configZnodes } from './znodeHistory';
import {
  brokerJson,
  clusterIdJson,
  configChangeJson,
  configJson,
  controllerJson,
  featureJson,
  migrationJson,
  partitionStateJson,
  producerIdBlockJson,
  topicJson,
} from './znodeJson';
import { quotaStats } from './znodeQuotas';
import { offsetOf } from './zxids';

/**
 * A znode of the tree that a Kafka cluster has in ZooKeeper, computed from the cluster's state (kafka.zk.ZkData), or
 * one that a user made. Undefined if there is none. `path` must be valid and absolute.
 */
export function znodeAt(view: ClusterView, path: string): Znode | undefined {
  const users = view.userZnodes();
  const userZnode = users.find((znode) => znode.path === path);
  const fromKafka = kafkaZnode(view, path === '/' ? [] : path.slice(1).split('/'));
  const znode = fromKafka ?? (userZnode && leaf(quotaStats(view, path, znodeAt) ?? userZnode.data));
  if (!znode) return undefined;
  const prefix = path === '/' ? '/' : `${path}/`;
  const userChildren = users
    .filter((user) => user.path.startsWith(prefix) && !user.path.includes('/', prefix.length))
    .map((user) => user.path.slice(prefix.length));
  return userChildren.length === 0
    ? znode
    : { data: znode.data, children: () => [...new Set([...znode.children(), ...userChildren])] };
}

/** Whether the znode belongs to Kafka, and not to a user. */
export function isKafkasZnode(view: ClusterView, path: string): boolean {
  return kafkaZnode(view, path === '/' ? [] : path.slice(1).split('/')) !== undefined;
}

/** /brokers/ids/N and /controller disappear with the broker's session. */
export function isEphemeral(view: ClusterView, path: string): boolean {
  return (
    path === '/controller' ||
    /^\/brokers\/ids\/\d+$/.test(path) ||
    view.userZnodes().some((znode) => znode.path === path && znode.session !== null)
  );
}

function kafkaZnode(view: ClusterView, segments: readonly string[]): Znode | undefined {
  const [first, ...rest] = segments;
  if (first === undefined) return folder(() => Object.keys(topLevel).filter((name) => topLevel[name]!(view, [])), '');
  return Object.hasOwn(topLevel, first) ? topLevel[first]!(view, rest) : undefined;
}

type Finder = (view: ClusterView, segments: readonly string[]) => Znode | undefined;

/** Finds a znode under which Kafka creates no children. */
const leafFinder =
  (data: (view: ClusterView) => string | null): Finder =>
  (view, segments) =>
    segments.length === 0 ? leaf(data(view)) : undefined;

const topLevel: Readonly<Record<string, Finder>> = {
  admin: (view, segments) => fixedFolder({ delete_topics: deleteTopics }, null)(view, segments),
  brokers: (view, segments) =>
    fixedFolder({ ids: brokerIds, seqid: leafFinder(() => null), topics }, null)(view, segments),
  cluster: (view, segments) =>
    fixedFolder({ id: leafFinder(() => clusterIdJson(view.clusterId)) }, null)(view, segments),
  config: (view, segments) =>
    fixedFolder(
      {
        brokers: entities('brokers'),
        changes,
        clients: entities('clients'),
        ips: entities('ips'),
        topics: entities('topics'),
        users: entities('users'),
      },
      null,
    )(view, segments),
  consumers: leafFinder(() => null),
  controller: (view, segments) =>
    view.activeController().id === noLeader
      ? undefined
      : leafFinder(() => controllerJson(view.profile, view.activeController(), kraftControllerEpoch(view)))(
          view,
          segments,
        ),
  controller_epoch: leafFinder((view) => String(view.activeController().epoch)),
  feature: leafFinder((view) => featureJson(view.profile)),
  isr_change_notification: leafFinder(() => null),
  latest_producer_id_block: leafFinder(lastBlock),
  ...Object.fromEntries(aclRootNames.map((name) => [name, accessLists(`/${name}`)])),
  log_dir_event_notification: leafFinder(() => null),
  migration: (view, segments) => {
    const { phase, metadataOffset } = view.migration();
    if (phase === 'not-started') return undefined;
    const epoch = kraftControllerEpoch(view);
    return leafFinder(() => migrationJson(epoch < 0 ? -1 : view.activeController().id, epoch, metadataOffset))(
      view,
      segments,
    );
  },
  zookeeper: (view, segments) =>
    fixedFolder({ config: leafFinder(() => ''), quota: leafFinder(() => '') }, '')(view, segments),
};

/** The access control lists below one of an authorizer's paths. */
function accessLists(top: string): Finder {
  return (view, segments) => {
    const found = aclZnode(view, [top, ...segments].join('/'));
    return found && folder(() => found.children, found.data);
  };
}

function fixedFolder(children: Readonly<Record<string, Finder>>, data: string | null): Finder {
  return (view, [first, ...rest]) => {
    if (first === undefined) return folder(() => Object.keys(children), data);
    return Object.hasOwn(children, first) ? children[first]!(view, rest) : undefined;
  };
}

const deleteTopics: Finder = (view, [name, ...rest]) => {
  if (name === undefined)
    return folder(() =>
      view.deletingTopics().flatMap(({ name, markedForDeletion }) => (markedForDeletion ? [name] : [])),
    );
  return rest.length === 0 && view.topic(name)?.markedForDeletion ? leaf(null) : undefined;
};

/** Whether the broker has its ephemeral znode. */
const hasZnode = (view: ClusterView, broker: ClusterNode) => isAlive(broker) && view.controller.znodes.haveSessions;

const brokerIds: Finder = (view, [id, ...rest]) => {
  if (id === undefined)
    return folder(() =>
      view
        .nodes()
        .filter((node) => isBroker(node) && hasZnode(view, node))
        .map((node) => String(node.id)),
    );
  const node = /^\d{1,9}$/.test(id) ? view.node(Number(id)) : undefined;
  if (rest.length > 0 || !node || String(node.id) !== id || !hasZnode(view, node)) return undefined;
  return leaf(brokerJson(view, node, view.recordTimeMs(offsetOf(node.brokerEpoch)) ?? view.nowMs));
};

const topics: Finder = (view, [name, ...rest]) => {
  if (name === undefined) return folder(() => view.topics().map((topic) => topic.name));
  const topic = view.topic(name);
  return topic && topicZnode(view, topic, rest);
};

/** A partition gets its znodes with its first live replica. */
export const isStarted = ({ partitionEpoch }: Partition) => partitionEpoch >= 0;

function topicZnode(
  view: ClusterView,
  topic: Topic,
  [folderName, number, state, ...rest]: readonly string[],
): Znode | undefined {
  if (folderName === undefined)
    return folder(
      () => (view.partitions(topic).some(isStarted) ? ['partitions'] : []),
      topicJson(topic, view.partitions(topic)),
    );
  if (folderName !== 'partitions' || !view.partitions(topic).some(isStarted)) return undefined;
  if (number === undefined)
    return folder(() =>
      view
        .partitions(topic)
        .filter(isStarted)
        .map(({ partition }) => String(partition)),
    );
  const partition = /^\d{1,9}$/.test(number) ? view.partition(topic, Number(number)) : undefined;
  if (!partition || !isStarted(partition) || String(partition.partition) !== number) return undefined;
  if (state === undefined) return folder(() => ['state']);
  return state === 'state' && rest.length === 0 ? leaf(partitionStateJson(view.profile, partition)) : undefined;
}

/** Znodes of configurations below /config/TYPE. Users have znodes of their clients below them. */
function entities(type: 'brokers' | 'clients' | 'ips' | 'topics' | 'users'): Finder {
  return (view, segments) => {
    if (type === 'topics') {
      const [name, ...rest] = segments;
      if (name === undefined) return folder(() => view.topics().map((topic) => topic.name));
      return rest.length === 0 && view.topic(name) ? leaf(configJson(view.configs('topic', name))) : undefined;
    }
    const path = ['/config', type, ...segments].join('/');
    const { entities: knownPaths } = configZnodes(view);
    const childNames = [...knownPaths]
      .filter((other) => other.startsWith(`${path}/`))
      .map((other) => other.slice(path.length + 1).split('/')[0]!);
    const isTypesFolder = segments.length === 0;
    if (!isTypesFolder && !knownPaths.has(path)) return undefined;
    return folder(
      () => [...new Set(childNames)],
      isTypesFolder || path.endsWith('/clients') ? null : configJson(settings(view, path.slice('/config/'.length))),
    );
  };
}

function settings(view: ClusterView, entity: string): ReadonlyMap<string, string> {
  for (const name of view.configuredResources('broker'))
    if (configEntityPath('broker', name) === entity) return view.configs('broker', name);
  const quota = view.clientQuotas().find((candidate) => quotaEntityPath(candidate.entity) === entity);
  const quotas = Object.entries(quota?.values ?? {}).map(
    ([key, value]) => [key, key === 'request_percentage' ? javaDoubleText(value) : String(Math.trunc(value))] as const,
  );
  const credentials = view
    .scramCredentials()
    .filter(({ name }) => quotaEntityPath({ user: name }) === entity)
    .map((credential) => [credential.mechanism, credentialText(credential)] as const);
  return new Map([...quotas, ...credentials]);
}

const changes: Finder = (view, [name, ...rest]) => {
  const { notifications } = configZnodes(view);
  if (name === undefined)
    return folder(() => [...notifications.keys()].map((path) => path.slice(path.lastIndexOf('/') + 1)));
  const entity = notifications.get(`/config/changes/${name}`);
  return entity === undefined || rest.length > 0 ? undefined : leaf(configChangeJson(entity));
};

/** The JSON of the last block of producer ids. A broker claims a block at its start or when it needs one. */
function lastBlock(view: ClusterView): string | null {
  if (view.profile.znodes.producerIdBlocks === 'at-start') {
    const claims = claimedBlocks(view);
    return claims.length === 0 ? null : producerIdBlockJson(claims.length - 1, claims.at(-1)!);
  }
  const blocks = Math.ceil(view.nextProducerId() / producerIdBlockSize);
  const lastClaim = [...view.history(['ProducerIdsRecord'])].at(-1)?.record;
  const brokerId = lastClaim?.type === 'ProducerIdsRecord' ? lastClaim.brokerId : undefined;
  return blocks === 0 ? null : producerIdBlockJson(blocks - 1, brokerId ?? view.nodes().find(isBroker)?.id ?? noLeader);
}
