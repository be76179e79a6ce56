import { err, ok } from '../../../base/result';
import { controllerSetting } from '../../model/effectiveConfig';
import type { ClusterView, Turn } from '../../model/turn';
import { type Identity, parentPath, type ZnodeAcl, type ZnodeError, type ZnodeOutcome } from '../../model/znode';
import { resign } from '../kraft/quorum';
import { deleteTopicByZnode, electPreferredByZnode, reassignByZnode } from './adminZnodes';
import { electController } from './controllerElection';
import { reassignmentZnode } from './reassignmentZnode';
import { deleteRegistration } from './sessions';
import { isAllowed, normalizeAcl, znodeAcl } from './znodePermissions';
import { createdChildCount, znodeStat } from './znodeStat';
import { isEphemeral, isKafkaZnode, swapChroot, znodeAt, znodeForClient } from './znodeTree';
import { shellSession } from './zxids';

export interface NewZnode {
  readonly path: string;
  readonly data: string | null;
  readonly isSequential: boolean;
  /** Its access control list. Null allows everything to everyone. */
  readonly acl: readonly ZnodeAcl[] | null;
  /**
   * The session that owns an ephemeral znode; null for a persistent znode. `id` is undefined until the session has
   * created its first ephemeral znode. Without heartbeats, the session expires at `expiresMs`.
   */
  readonly session: { readonly id: string | undefined; readonly expiresMs: number } | null;
}

// The error 'NotSimulated' is not from ZooKeeper: a real server would accept the change, but kafka-lab cannot make it.

/**
 * Creates a znode. Returns its path and its session's id. A new znode under /admin can start a topic deletion, an
 * election or a reassignment, if a broker is the controller (`areWatchedByController`).
 * @param identities the identities with which the client has authenticated
 */
export function createZnode(
  turn: Turn,
  { path: requestedPath, data, isSequential, acl, session }: NewZnode,
  identities: readonly Identity[],
): ZnodeOutcome<{ path: string; session: string | null }> {
  const parent = parentPath(requestedPath);
  const storedAcl = acl && normalizeAcl(acl, identities);
  if (storedAcl === undefined) return err('InvalidACL');
  if (requestedPath !== '/' && !znodeAt(turn, parent)) return err('NoNode');
  // The permissions in this file: c (create), d (delete), w (write) and a (administer).
  if (!isAllowed(turn, parent, ['c'], identities)) return err('NoAuth');
  const path = isSequential ? requestedPath + String(createdChildCount(turn, parent)).padStart(10, '0') : requestedPath;
  if (znodeAt(turn, path)) return err('NodeExists');
  if (isEphemeral(turn, parent)) return err('NoChildrenForEphemerals');
  // A new session's id is calculated from the offset of the next record in the history.
  const id = session && (session.id ?? shellSession(turn.nextOffset()));
  const isWatched = turn.controller.znodes.areWatchedByController;
  // If the path starts a topic deletion, the record of that deletion already represents the znode.
  if (!isWatched || !tryStartDeletion(turn, path)) {
    turn.emit({
      type: 'ZnodeRecord',
      change: 'create',
      path,
      data,
      session: session && { id: id!, expiresMs: session.expiresMs },
    });
    if (storedAcl) writeAcl(turn, path, storedAcl, /* version */ 0);
    if (!isWatched) return ok({ path, session: id });
    if (path === '/admin/preferred_replica_election') electPreferredByZnode(turn, data);
    else if (path === reassignmentZnode) reassignByZnode(turn);
    else if (parent === '/admin/delete_topics') deleteTopicByZnode(turn, path);
  }
  return ok({ path, session: id });
}

/** Sets a znode's data. If `version` is given and is not -1, the znode must have this version. */
export function setZnode(
  turn: Turn,
  path: string,
  data: string,
  version: number | undefined,
  identities: readonly Identity[],
): ZnodeOutcome<undefined> {
  const problem = changeProblem(turn, path, version, () => isAllowed(turn, path, ['w'], identities));
  if (problem) return err(problem);
  if (isKafkaZnode(turn, path)) return err('NotSimulated');
  turn.emit({ type: 'ZnodeRecord', change: 'set', path, data });
  return ok(undefined);
}

/** Deletes a znode. If it is /controller, another controller is elected immediately. */
export function deleteZnode(
  turn: Turn,
  path: string,
  version: number | undefined,
  identities: readonly Identity[],
): ZnodeOutcome<undefined> {
  if (path === '/' || path === '/zookeeper') return err('BadArguments');
  const problem = changeProblem(turn, path, version, () => isAllowed(turn, parentPath(path), ['d'], identities));
  if (problem) return err(problem);
  if (znodeForClient(turn, swapChroot(turn, path))!.children().length > 0) return err('NotEmpty');
  const { areWatchedByController, hasEphemeralBrokerZnodes } = turn.controller.znodes;
  const [, brokerId] = /^\/brokers\/ids\/(\d+)$/.exec(path) ?? [];
  const [, topicName] = /^\/admin\/delete_topics\/(.+)$/.exec(path) ?? [];
  const topicToDelete = topicName === undefined ? undefined : turn.topic(topicName);
  // `areWatchedByController`: a broker is the controller. If only `hasEphemeralBrokerZnodes` is true, a migration is in
  // its dual-write phase. Then the KRaft leader owns /controller, and it resigns if the znode is deleted.
  if (path === '/controller' && areWatchedByController)
    electController(turn, /* resigningId */ turn.activeController().id);
  else if (path === '/controller' && hasEphemeralBrokerZnodes) resign(turn);
  else if (brokerId !== undefined && areWatchedByController) deleteRegistration(turn, Number(brokerId));
  // `mark: 'removed'` records only that the znode is gone. The active controller does not notice this.
  else if (topicToDelete?.markedForDeletion)
    turn.emit({ type: 'TopicDeletionRecord', topicId: topicToDelete.topicId, mark: 'removed' });
  else if (isKafkaZnode(turn, path)) return err('NotSimulated');
  else turn.emit({ type: 'ZnodeRecord', change: 'delete', path });
  return ok(undefined);
}

/**
 * Sets a znode's access control list. The simulation does not apply the list to Kafka's own ZooKeeper clients.
 * @param version the list's required version; undefined or -1 for any
 */
export function setZnodeAcl(
  turn: Turn,
  path: string,
  acl: readonly ZnodeAcl[],
  version: number | undefined,
  identities: readonly Identity[],
): ZnodeOutcome<undefined> {
  const storedAcl = normalizeAcl(acl, identities);
  if (!storedAcl) return err('InvalidACL');
  if (!znodeAt(turn, path)) return err('NoNode');
  if (!isAllowed(turn, path, ['a'], identities)) return err('NoAuth');
  const aclVersion = znodeAcl(turn, path).version;
  if (version !== undefined && version !== -1 && version !== aclVersion) return err('BadVersion');
  writeAcl(turn, path, storedAcl, aclVersion + 1);
  return ok(undefined);
}

function writeAcl(turn: Turn, path: string, acl: readonly ZnodeAcl[], version: number): void {
  const { czxid } = znodeStat(turn, path, znodeAt(turn, path)!);
  turn.emit({ type: 'ZnodeRecord', change: 'setAcl', path, acl, version, czxid });
}

/** Deletes the ephemeral znodes of each zookeeper-shell whose session has ended. */
export function deleteEphemerals(
  turn: Turn,
  hasEnded: (znode: { readonly session: string; readonly expiresMs: number }) => boolean,
): void {
  for (const { path, session, expiresMs } of turn.userCreatedZnodes()) {
    if (session !== null && expiresMs !== null && hasEnded({ session, expiresMs }))
      turn.emit({ type: 'ZnodeRecord', change: 'delete', path });
  }
}

/** A starting ZooKeeper gives the session of each zookeeper-shell a full timeout. */
export function renewEphemerals(turn: Turn): void {
  const timeoutsMs = new Map<string, number>();
  for (const { record, timeMs } of turn.history(['ZnodeRecord'])) {
    if (record.type === 'ZnodeRecord' && record.change === 'create' && record.session)
      timeoutsMs.set(record.path, record.session.expiresMs - timeMs);
  }
  for (const { path } of turn.userCreatedZnodes().filter(({ expiresMs }) => expiresMs !== null))
    turn.emit({ type: 'ZnodeRecord', change: 'renew', path, expiresMs: turn.nowMs + timeoutsMs.get(path)! });
}

function changeProblem(
  view: ClusterView,
  path: string,
  version: number | undefined,
  mayChange: () => boolean,
): ZnodeError | undefined {
  const znode = znodeAt(view, path);
  if (!znode) return 'NoNode';
  if (!mayChange()) return 'NoAuth';
  return version !== undefined && version !== -1 && znodeStat(view, path, znode).version !== version
    ? 'BadVersion'
    : undefined;
}

function tryStartDeletion(turn: Turn, path: string): boolean {
  const name = parentPath(path) === '/admin/delete_topics' ? path.slice('/admin/delete_topics/'.length) : undefined;
  const topic = name === undefined ? undefined : turn.topic(name);
  if (!topic || !turn.controller.isAvailable(turn) || !controllerSetting(turn, 'delete.topic.enable')) return false;
  turn.controller.topics.delete(turn, topic);
  return true;
}
