import { utf8Length } from '../../../base/bytes';
import { type ClusterNode, noLeader, type Partition, type Topic } from '../../model/cluster';
import { isBroker, isConsideredAlive } from '../../model/liveness';
import { isNodeId } from '../../model/nodeIds';
import { brokersWithStoredConfigs, storedConfigs } from '../../model/storedConfigs';
import type { ClusterView } from '../../model/turn';
import { childName } from '../../model/znode';
import { isZooKeeperEmptied } from '../../model/zooKeeperState';
import { claimedBlocks, producerIdBlockSize } from '../producerIdBlocks';
import { credentialText } from '../scram';
import { aclRootNames, aclZnode } from './aclZnodes';
import { clusterChroot } from './chroot';
import { configEntityPath, quotaEntityPath } from './configPaths';
import { newClusterId } from './dataLoss';
import { kraftControllerEpoch } from './migrationState';
import { quotaTexts } from './quotaTexts';
import { configZnodes, znodeWrites } from './znodeHistory';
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
import { historyOffsetOf } from './zxids';

/**
 * The znode at a valid, absolute path; undefined if there is none. Only znodes that a user created are stored. Kafka's
 * own znodes (kafka.zk.ZkData) are computed from the cluster's state.
 */
export function znodeAt(view: ClusterView, path: string): Znode | undefined {
  if (isZooKeeperEmptied(view)) return znodeAfterLoss(view, path);
  const userZnodes = view.userCreatedZnodes();
  const userZnode = userZnodes.find((znode) => znode.path === path);
  const otherPaths = [...userZnodes.map((each) => each.path), ...chrootWithParents(view)];
  const data = userZnode ? (quotaStats(view, path) ?? userZnode.data) : null;
  const znode = kafkaZnode(view, path) ?? (otherPaths.includes(path) && leaf(data));
  if (!znode) return undefined;
  const userChildren = otherPaths.flatMap((each) => childName(path, each) ?? []);
  return userChildren.length === 0
    ? znode
    : { data: znode.data, children: () => [...new Set([...znode.children(), ...userChildren])] };
}

function znodeAfterLoss(view: ClusterView, path: string): Znode | undefined {
  if (path.split('/')[1] === 'zookeeper') return kafkaZnode(view, path);
  const paths = Array.from(znodeWrites(view), (write) => write.path);
  if (paths.length > 0) paths.push(...chrootWithParents(view));
  const children = () => [...paths, '/zookeeper'].flatMap((each) => childName(path, each) ?? []);
  if (path === '/') return folder(children, '');
  if (!paths.includes(path)) return undefined;
  return folder(children, path === '/cluster/id' ? clusterIdJson(newClusterId(view)) : null);
}

/** The first broker creates these znodes. */
function chrootWithParents(view: ClusterView): readonly string[] {
  const names = clusterChroot(view).split('/');
  return names.slice(1).map((_, at) => names.slice(0, at + 2).join('/'));
}

/**
 * Converts a client's path to the one that the simulation uses, and back. The simulation always has Kafka's znodes at
 * the root. So with the chroot /kafka, /kafka/brokers and /brokers change places. A user's other znodes stay.
 */
export function swapChroot(view: ClusterView, path: string): string {
  const chroot = clusterChroot(view);
  const isBelow = path.startsWith(`${chroot}/`);
  const relative = isBelow ? path.slice(chroot.length) : path;
  const name = relative.split('/')[1] ?? '';
  if (name === 'zookeeper' || !Object.hasOwn(topLevel, name) || chrootWithParents(view).includes(path)) return path;
  return isBelow ? relative : chroot + path;
}

export function znodeForClient(view: ClusterView, path: string): Znode | undefined {
  const chroot = clusterChroot(view);
  const znode = znodeAt(view, swapChroot(view, path));
  if (!znode || chroot === '' || (path !== '/' && path !== chroot)) return znode;
  const names = new Set([...znode.children(), ...Object.keys(topLevel)]);
  const exists = (name: string) => znodeAt(view, swapChroot(view, `${path === '/' ? '' : path}/${name}`));
  return folder(() => [...names].filter(exists), znode.data);
}

/** Whether the znode belongs to Kafka, and not to a user. */
export function isKafkaZnode(view: ClusterView, path: string): boolean {
  return kafkaZnode(view, path) !== undefined || chrootWithParents(view).includes(path);
}

/** Whether the znode disappears with its session: /controller, /brokers/ids/N, or a user's ephemeral znode. */
export function isEphemeral(view: ClusterView, path: string): boolean {
  return (
    path === '/controller' ||
    /^\/brokers\/ids\/\d+$/.test(path) ||
    view.userCreatedZnodes().some((znode) => znode.path === path && znode.session !== null)
  );
}

function kafkaZnode(view: ClusterView, path: string): Znode | undefined {
  const [first, ...rest] = path === '/' ? [] : path.slice(1).split('/');
  // `folder(children, data)` builds a znode with children, and `leaf(data)` builds one without children.
  if (first === undefined) return folder(() => Object.keys(topLevel).filter((name) => topLevel[name]!(view, [])), '');
  return Object.hasOwn(topLevel, first) ? topLevel[first]!(view, rest) : undefined;
}

/** Finds a znode in one subtree. `segments` is the path below the subtree's root, and is empty for that root. */
type Finder = (view: ClusterView, segments: readonly string[]) => Znode | undefined;

/** Finds a znode under which Kafka creates no children. */
const leafFinder =
  (data: (view: ClusterView) => string | null): Finder =>
  (view, segments) =>
    segments.length === 0 ? leaf(data(view)) : undefined;

/** Finds the znodes at and below a top-level path of the ACLs. */
function aclFinder(rootPath: string): Finder {
  return (view, segments) => {
    const found = aclZnode(view, [rootPath, ...segments].join('/'));
    return found && folder(() => found.children, found.data);
  };
}

/** Finds the znodes at and below a parent whose children always have the same names. */
function fixedFolder(children: Readonly<Record<string, Finder>>, data: string | null = null): Finder {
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

/** Whether /brokers/ids/N exists. Brokers have no such znode after a migration has changed them to KRaft mode. */
const hasBrokerZnode = (view: ClusterView, broker: ClusterNode) =>
  isConsideredAlive(broker) && view.controller.znodes.hasEphemeralBrokerZnodes;

const brokerIds: Finder = (view, [id, ...rest]) => {
  if (id === undefined)
    return folder(() =>
      view
        .nodes()
        .filter((node) => isBroker(node) && hasBrokerZnode(view, node))
        .map((node) => String(node.id)),
    );
  const node = isNodeId(id) ? view.node(Number(id)) : undefined;
  if (rest.length > 0 || !node || String(node.id) !== id || !hasBrokerZnode(view, node)) return undefined;
  // The broker epoch is the zxid of the registration.
  return leaf(brokerJson(view, node, view.recordTimeMs(historyOffsetOf(node.brokerEpoch)) ?? view.nowMs));
};

const topics: Finder = (view, [name, ...rest]) => {
  if (name === undefined) return folder(() => view.topics().map((topic) => topic.name));
  const topic = view.topic(name);
  return topic && topicZnode(view, topic, rest);
};

/** A partition gets its znodes once one of its replicas is alive. Until then `partitionEpoch` is -1. */
export const hasPartitionZnodes = ({ partitionEpoch }: Partition) => partitionEpoch >= 0;

function topicZnode(
  view: ClusterView,
  topic: Topic,
  [folderName, partitionId, state, ...rest]: readonly string[],
): Znode | undefined {
  if (folderName === undefined) {
    const partitions = view.partitions(topic);
    return folder(() => (partitions.some(hasPartitionZnodes) ? ['partitions'] : []), topicJson(topic, partitions));
  }
  if (folderName !== 'partitions') return undefined;
  if (partitionId === undefined) {
    const partitions = view.partitions(topic).filter(hasPartitionZnodes);
    return partitions.length === 0 ? undefined : folder(() => partitions.map(({ partition }) => String(partition)));
  }
  const partition = /^\d{1,9}$/.test(partitionId) ? view.partition(topic, Number(partitionId)) : undefined;
  if (!partition || !hasPartitionZnodes(partition) || String(partition.partition) !== partitionId) return undefined;
  if (state === undefined) return folder(() => ['state']);
  return state === 'state' && rest.length === 0 ? leaf(partitionStateJson(view.profile, partition)) : undefined;
}

/**
 * Znodes of configurations below /config/TYPE. The znode of a Kafka user can have children: /config/users/U/clients/C.
 */
function configEntityFinder(type: 'brokers' | 'clients' | 'ips' | 'topics' | 'users'): Finder {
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
    const isSubtreeRoot = segments.length === 0;
    if (!isSubtreeRoot && !knownPaths.has(path)) return undefined;
    // /config/users/U/clients is only the parent of the user's clients, and has no settings.
    const hasData = !isSubtreeRoot && !path.endsWith('/clients');
    const data = hasData ? configJson(entitySettings(view, path.slice('/config/'.length))) : null;
    return folder(() => [...new Set(childNames)], data);
  };
}

function entitySettings(view: ClusterView, entity: string): ReadonlyMap<string, string> {
  for (const name of brokersWithStoredConfigs(view))
    if (configEntityPath('broker', name) === entity) return storedConfigs(view, 'broker', name);
  const credentials = view
    .scramCredentials()
    .filter(({ name }) => quotaEntityPath({ user: name }) === entity)
    .map((credential) => [credential.mechanism, credentialText(credential)] as const);
  return new Map([...quotaTexts(view, entity), ...credentials]);
}

const configChanges: Finder = (view, [name, ...rest]) => {
  const { notifications } = configZnodes(view);
  if (name === undefined)
    return folder(() => [...notifications.keys()].map((path) => path.slice(path.lastIndexOf('/') + 1)));
  const entity = notifications.get(`/config/changes/${name}`);
  return entity === undefined || rest.length > 0 ? undefined : leaf(configChangeJson(entity));
};

/** The JSON of the last block of producer ids. A broker claims a block at its start or when it needs one. */
function lastBlockJson(view: ClusterView): string | null {
  if (view.profile.znodes.producerIdBlocks === 'at-start') {
    const ownerIds = claimedBlocks(view); // One broker id for each block.
    return ownerIds.length === 0 ? null : producerIdBlockJson(ownerIds.length - 1, ownerIds.at(-1)!);
  }
  const blocks = Math.ceil(view.nextProducerId() / producerIdBlockSize);
  const lastClaim = [...view.history(['ProducerIdsRecord'])].at(-1)?.record;
  const brokerId = lastClaim?.type === 'ProducerIdsRecord' ? lastClaim.brokerId : undefined;
  // If no record names the block's owner, the first broker is used. Without any broker, the id is -1 (`noLeader`).
  return blocks === 0 ? null : producerIdBlockJson(blocks - 1, brokerId ?? view.nodes().find(isBroker)?.id ?? noLeader);
}

const topLevel: Readonly<Record<string, Finder>> = {
  admin: fixedFolder({ delete_topics: deleteTopics }),
  brokers: fixedFolder({ ids: brokerIds, seqid: leafFinder(() => null), topics }),
  cluster: fixedFolder({ id: leafFinder((view) => clusterIdJson(view.clusterId)) }),
  config: fixedFolder({
    brokers: configEntityFinder('brokers'),
    changes: configChanges,
    clients: configEntityFinder('clients'),
    ips: configEntityFinder('ips'),
    topics: configEntityFinder('topics'),
    users: configEntityFinder('users'),
  }),
  consumers: leafFinder(() => null),
  controller: (view, segments) => {
    if (view.activeController().id === noLeader || segments.length > 0) return undefined;
    return leaf(controllerJson(view.profile, view.activeController(), kraftControllerEpoch(view)));
  },
  controller_epoch: leafFinder((view) => String(view.activeController().epoch)),
  feature: leafFinder((view) => featureJson(view.profile)),
  isr_change_notification: leafFinder(() => null),
  latest_producer_id_block: leafFinder(lastBlockJson),
  ...Object.fromEntries(aclRootNames.map((name) => [name, aclFinder(`/${name}`)])),
  log_dir_event_notification: leafFinder(() => null),
  migration: (view, segments) => {
    const { phase, metadataOffset } = view.migration();
    if (phase === 'not-started' || segments.length > 0) return undefined;
    // `metadataOffset` is the end of the metadata log when the phase began. `epoch` is -1 until KRaft takes over.
    const epoch = kraftControllerEpoch(view);
    return leaf(migrationJson(epoch < 0 ? -1 : view.activeController().id, epoch, metadataOffset));
  },
  zookeeper: fixedFolder({ config: leafFinder(() => ''), quota: leafFinder(() => '') }, ''),
};

const statsPath = /^\/zookeeper\/quota(\/.*)\/zookeeper_stats$/;

/**
 * The data of /zookeeper/quota/PATH/zookeeper_stats: the number of znodes at and below PATH, and their bytes
 * (DataTree.updateQuotaForPath). Undefined if `path` does not have this form.
 */
function quotaStats(view: ClusterView, path: string): string | undefined {
  const [, limitedPath] = statsPath.exec(path) ?? [];
  if (limitedPath === undefined) return undefined;
  let [count, bytes] = [0, 0];
  for (const toVisit = [limitedPath]; toVisit.length > 0; ) {
    const current = toVisit.pop()!;
    const znode = znodeAt(view, current);
    if (!znode) continue;
    count++;
    bytes += utf8Length(znode.data ?? '');
    toVisit.push(...znode.children().map((child) => `${current}/${child}`));
  }
  return `count=${count},bytes=${bytes}`;
}

/** A znode as ZooKeeper shows it. Its children have no order. */
export interface Znode {
  readonly data: string | null;
  readonly children: () => readonly string[];
}

function leaf(data: string | null): Znode {
  return { data, children: () => [] };
}

function folder(children: () => readonly string[], data: string | null = null): Znode {
  return { data, children };
}
