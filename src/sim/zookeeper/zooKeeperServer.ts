import { compareTexts } from '../../base/compareTexts';
import { LimitReached } from '../../base/jvm/limit';
import { hasOldEffect } from '../../base/oldEffects';
import { settingIn } from '../../base/profiles/settingValues';
import type { Failure } from '../../base/protocol/errors';
import type { AclFilter, ScramCredentialUpsertion } from '../../base/protocol/messages/security';
import type { Address } from '../../base/protocol/network';
import type { AclBinding, ScramMechanism } from '../../base/protocol/security';
import { err, ok } from '../../base/result';
import type { ClusterHost } from '../broker/host';
import { addAcls, matchesAcl, removeAcls } from '../cluster/acls';
import { isIgnoredByBrokers } from '../cluster/configs/validateBrokerConfigs';
import { catalogOf } from '../cluster/nodeConfigs';
import { credentialOf, credentialText } from '../cluster/scram';
import { createTopic } from '../cluster/topics';
import { aclPaths } from '../cluster/zookeeper/aclZnodes';
import { clusterChroot } from '../cluster/zookeeper/chroot';
import { quotaEntityPath } from '../cluster/zookeeper/configPaths';
import { quotaTexts } from '../cluster/zookeeper/quotaTexts';
import { createZnode, deleteEphemerals, deleteZnode, setZnode, setZnodeAcl } from '../cluster/zookeeper/znodeChanges';
import { orderedChildren } from '../cluster/zookeeper/znodeChildren';
import { isAllowed, znodeAcl } from '../cluster/zookeeper/znodePermissions';
import { znodeStat } from '../cluster/zookeeper/znodeStat';
import { swapChroot, znodeAt, znodeForClient } from '../cluster/zookeeper/znodeTree';
import { Addresses, type ClientLocation } from '../model/addresses';
import type { CommandCause } from '../model/causes';
import { controllerProfile } from '../model/controllerProfile';
import { isBroker, isConsideredAlive } from '../model/liveness';
import { storedConfigs } from '../model/storedConfigs';
import type { ClusterView, Turn } from '../model/turn';
import type { Identity, ZnodeAcl, ZnodeOutcome, ZnodeStat } from '../model/znode';
import { isZooKeeperEmptied, zooKeeperProcess } from '../model/zooKeeperState';
import type { NewZnode, QuotaEntity, TopicInZooKeeper, TypedQuota, ZnodeContent, ZooKeeper } from './zooKeeper';

/** The simulated ZooKeeper. Kafka's znodes are computed from the cluster's state, and a write changes that state. */
export class ZooKeeperServer implements ZooKeeper {
  constructor(
    private readonly host: ClusterHost & { readonly view: ClusterView },
    private readonly cause: CommandCause,
    private readonly location: ClientLocation = 'here',
  ) {}

  answersAt(address: Address): boolean {
    return this.host.read(
      (view) => zooKeeperProcess(view) === 'running' && new Addresses(view).reachesZooKeeper(this.location, address),
    );
  }

  isFrozenAt(address: Address): boolean {
    const { view } = this.host;
    return zooKeeperProcess(view) === 'paused' && new Addresses(view).reachesZooKeeper(this.location, address);
  }

  connectionCheck(addresses: readonly Address[]): () => boolean {
    const { view } = this.host;
    if (hasOldEffect(view, 'zooKeeperCannotFail')) return () => true;
    // An emptied ZooKeeper refuses a client that has seen later transactions.
    const wasEmptied = isZooKeeperEmptied(view);
    return () => addresses.some((each) => this.answersAt(each)) && (wasEmptied || !isZooKeeperEmptied(view));
  }

  read(path: string): ZnodeContent | undefined {
    return this.host.read((view) => {
      const znode = znodeForClient(view, path);
      return znode && { data: znode.data, children: [...znode.children()].sort() };
    });
  }

  children(path: string): readonly string[] {
    return this.host.read((view) => orderedChildren(view, path));
  }

  stat(path: string): ZnodeStat | undefined {
    return this.host.read((view) => {
      const znode = znodeForClient(view, path);
      return znode && znodeStat(view, swapChroot(view, path), znode);
    });
  }

  create(
    { session, ...znode }: NewZnode,
    identities: readonly Identity[],
  ): ZnodeOutcome<{ readonly path: string; readonly session: string | null }> {
    return this.change((turn) => {
      const znodeSession = session && { id: session.id, expiresMs: turn.nowMs + session.timeoutMs };
      const path = swapChroot(turn, znode.path);
      const created = createZnode(turn, { ...znode, path, session: znodeSession }, identities);
      return created.ok ? ok({ ...created.value, path: swapChroot(turn, created.value.path) }) : created;
    });
  }

  set(
    path: string,
    data: string,
    version: number | undefined,
    identities: readonly Identity[],
  ): ZnodeOutcome<undefined> {
    return this.change((turn) => setZnode(turn, swapChroot(turn, path), data, version, identities));
  }

  delete(path: string, version: number | undefined, identities: readonly Identity[]): ZnodeOutcome<undefined> {
    return this.change((turn) => deleteZnode(turn, swapChroot(turn, path), version, identities));
  }

  mayRead(path: string, identities: readonly Identity[]): boolean {
    return this.host.read((view) => isAllowed(view, swapChroot(view, path), ['r'], identities));
  }

  acl(clientPath: string, identities: readonly Identity[]): ZnodeOutcome<readonly ZnodeAcl[]> {
    return this.host.read((view) => {
      const path = swapChroot(view, clientPath);
      if (!znodeAt(view, path)) return err('NoNode');
      if (!isAllowed(view, path, ['r', 'a'], identities)) return err('NoAuth');
      const { acl } = znodeAcl(view, path);
      // Only a client with the admin permission ('a') sees password hashes. The others see "user:x".
      if (isAllowed(view, path, ['a'], identities)) return ok(acl);
      return ok(
        acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/, ':x') } : entry)),
      );
    });
  }

  setAcl(
    path: string,
    acl: readonly ZnodeAcl[],
    version: number | undefined,
    identities: readonly Identity[],
  ): ZnodeOutcome<undefined> {
    return this.change((turn) => setZnodeAcl(turn, swapChroot(turn, path), acl, version, identities));
  }

  ephemerals(session: string): readonly string[] {
    return this.host.read((view) =>
      view
        .userCreatedZnodes()
        .filter((znode) => znode.session === session)
        .map(({ path }) => swapChroot(view, path)),
    );
  }

  /** Renews a session, but only after half its timeout. This saves records: zookeeper-shell pings at each command. */
  ping(session: string, timeoutMs: number): void {
    const expiringZnodes = (view: ClusterView) =>
      view
        .userCreatedZnodes()
        .filter(({ session: owner, expiresMs }) => owner === session && expiresMs !== null)
        .filter(({ expiresMs }) => expiresMs! - view.nowMs < timeoutMs / 2);
    if (this.host.read(expiringZnodes).length === 0) return;
    this.change((turn) => {
      for (const { path } of expiringZnodes(turn))
        turn.emit({ type: 'ZnodeRecord', change: 'renew', path, expiresMs: turn.nowMs + timeoutMs });
    });
  }

  endSession(session: string): void {
    this.change((turn) => deleteEphemerals(turn, (znode) => znode.session === session));
  }

  forChroot(chroot: string): ZooKeeper {
    // Links count the transactions of a command, so this opens none.
    const { view } = this.host;
    // A course may create its users before the first broker starts.
    const used = view.nodes().length === 0 ? chroot : clusterChroot(view);
    if (used === chroot && !isZooKeeperEmptied(view)) return this;
    const refuse = () => {
      requireData(view);
      throw new LimitReached(`The brokers use the path ${used || '/'} in ZooKeeper. Another one is not simulated.`);
    };
    const [noList, noMap, nothing] = [() => [], () => new Map(), () => undefined];
    return Object.assign(new ZooKeeperServer(this.host, this.cause, this.location), {
      ...{ topics: noList, liveBrokers: noList, quotas: noMap, topic: nothing, configs: noMap, credentials: noMap },
      ...{ writeTopic: refuse, writeConfigs: refuse, writeQuotas: refuse, writeCredentials: refuse },
      ...{ kafkaAcls: noList, createAclPaths: nothing, removeKafkaAcls: nothing, addKafkaAcls: refuse },
    } satisfies Partial<ZooKeeper>);
  }

  topics(): readonly string[] {
    return this.host.read((view) => view.topics().map(({ name }) => name));
  }

  topic(name: string): TopicInZooKeeper | undefined {
    return this.host.read((view) => {
      const topic = view.topic(name);
      return (
        topic && {
          name,
          topicId: topic.topicId,
          markedForDeletion: znodeAt(view, `/admin/delete_topics/${name}`) !== undefined,
          partitions: view.partitionTexts(topic),
          configs: view.configs('topic', name),
        }
      );
    });
  }

  liveBrokers(): readonly { readonly id: number; readonly rack: string | null }[] {
    return this.host.read((view) =>
      view
        .nodes()
        .filter((node) => isBroker(node) && isConsideredAlive(node))
        .map(({ id, rack }) => ({ id, rack })),
    );
  }

  writeTopic(name: string, assignments: readonly (readonly number[])[], configs: ReadonlyMap<string, string>): void {
    this.change((turn) => {
      const topic = { name, partitions: undefined, replicationFactor: undefined, assignments };
      const skipConfigCheck = () => undefined;
      createTopic(turn, { ...topic, configs: Object.fromEntries(configs) }, skipConfigCheck);
    });
  }

  writePartitions(name: string, added: readonly (readonly number[])[]): void {
    this.change((turn) => {
      const topic = turn.topic(name);
      if (!topic) return;
      const first = turn.partitionCount(topic);
      const assignments = new Map(added.map((replicas, index) => [first + index, replicas]));
      turn.controller.partitions.createPartitions(turn, topic, assignments);
    });
  }

  configs(type: 'topic' | 'broker', name: string): ReadonlyMap<string, string> {
    return this.host.read((view) => storedConfigs(view, type, name));
  }

  writeConfigs(type: 'topic' | 'broker', name: string, configs: ReadonlyMap<string, string>): void {
    this.change((turn) => {
      const entity = { type: 'ConfigRecord', resourceType: type, resourceName: name } as const;
      const before = storedConfigs(turn, type, name);
      for (const key of before.keys()) if (!configs.has(key)) turn.emit({ ...entity, name: key, value: null });
      for (const [key, value] of configs) {
        if (before.get(key) === value) continue;
        const isIgnored = type === 'broker' && isIgnoredByBrokers(catalogOf(turn), key, value, name !== '');
        turn.emit({ ...entity, name: key, value, ...(isIgnored && { unused: 'ignored' }) });
      }
      const electsAsSoonAsEnabled = controllerProfile(turn).uncleanElection === 'on-config-change';
      const isEnabled = settingIn(configs, 'unclean.leader.election.enable');
      if (electsAsSoonAsEnabled && isEnabled && turn.controller.isAvailable(turn))
        turn.controller.partitions.electUnclean(turn, type === 'topic' ? name : undefined);
    });
  }

  quotas(entity: QuotaEntity): ReadonlyMap<string, string> {
    return this.host.read((view) => quotaTexts(view, quotaEntityPath(entity)));
  }

  writeQuotas(entity: QuotaEntity, changes: ReadonlyMap<string, TypedQuota | null>): void {
    // Sort the types, so that an entity always has the same text.
    const sorted = Object.fromEntries(Object.entries(entity).sort(([a], [b]) => compareTexts(a, b)));
    this.change((turn) => {
      for (const [key, quota] of changes)
        turn.emit({ type: 'ClientQuotaRecord', entity: sorted, key, value: null, ...quota });
    });
  }

  credentials(user: string): ReadonlyMap<string, string> {
    return this.host.read((view) => {
      const userCredentials = view.scramCredentials().filter(({ name }) => name === user);
      return new Map(userCredentials.map((credential) => [credential.mechanism, credentialText(credential)]));
    });
  }

  writeCredentials(
    user: string,
    deleted: readonly ScramMechanism[],
    upserted: readonly ScramCredentialUpsertion[],
  ): void {
    this.change((turn) => {
      for (const mechanism of deleted) turn.emit({ type: 'RemoveUserScramCredentialRecord', name: user, mechanism });
      for (const upsertion of upserted) turn.emit({ type: 'UserScramCredentialRecord', ...credentialOf(upsertion) });
    });
  }

  createAclPaths(): void {
    const missing = (view: ClusterView) =>
      aclPaths(view.profile.znodes.aclTypes).filter((path) => !znodeAt(view, path));
    if (this.host.read(missing).length === 0) return;
    this.change((turn) => {
      for (const path of missing(turn))
        turn.emit({ type: 'ZnodeRecord', change: 'create', path, data: null, session: null });
    });
  }

  kafkaAcls(filter: AclFilter): readonly AclBinding[] {
    return this.host.read((view) => view.acls().filter((acl) => matchesAcl(filter, acl)));
  }

  addKafkaAcls(acls: readonly AclBinding[]): readonly Failure[] {
    return this.change((turn) => addAcls(turn, acls));
  }

  removeKafkaAcls(filters: readonly AclFilter[]): void {
    this.change((turn) => {
      removeAcls(turn, filters);
    });
  }

  private change<T>(action: (turn: Turn) => T): T {
    return this.host.change(this.cause, (turn) => {
      requireData(turn);
      return action(turn);
    });
  }
}

function requireData(view: ClusterView): void {
  if (isZooKeeperEmptied(view))
    throw new LimitReached('A write to a ZooKeeper that has lost its data is not simulated.');
}
