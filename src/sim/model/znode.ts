import type { Result } from '../../base/result';

/**
 * ZooKeeper's errors (KeeperException.Code). `NotSimulated` is our own error: a real ZooKeeper would accept the change,
 * but the simulation does not know how Kafka reacts.
 */
export type ZnodeError =
  | 'NoNode'
  | 'NodeExists'
  | 'NotEmpty'
  | 'BadVersion'
  | 'BadArguments'
  | 'NoChildrenForEphemerals'
  | 'NoAuth'
  | 'InvalidACL'
  | 'NotSimulated';

/** The result of a request to ZooKeeper, or its error. */
export type ZnodeOutcome<T> = Result<T, ZnodeError>;

/** org.apache.zookeeper.data.Stat. Times are cluster time, ms. */
export interface ZnodeStat {
  readonly czxid: number;
  readonly ctimeMs: number;
  readonly mzxid: number;
  readonly mtimeMs: number;
  readonly pzxid: number;
  readonly cversion: number;
  readonly version: number;
  readonly aclVersion: number;
  /** The session id in hexadecimal; '0' for a persistent znode. */
  readonly ephemeralOwner: string;
  readonly dataLength: number;
  readonly numChildren: number;
}

/** An authenticated identity of a ZooKeeper client (org.apache.zookeeper.data.Id). */
export interface Identity {
  readonly scheme: string;
  readonly id: string;
}

/** An entry of a znode's access control list (org.apache.zookeeper.data.ACL). */
export interface ZnodeAcl extends Identity {
  /** Letters of "cdrwa": create, delete, read, write, administer. */
  readonly permissions: string;
}

export interface ZnodeSession {
  /** Hexadecimal. */
  readonly id: string;
  /** Cluster time, ms. */
  readonly expiresMs: number;
}

/** A change of one znode. `zxid` is the id of its ZooKeeper transaction. */
export interface ZnodeWrite {
  readonly kind: 'create' | 'set' | 'setAcl' | 'delete';
  readonly path: string;
  readonly zxid: number;
  readonly timeMs: number;
  /** The hexadecimal id of the session that owns an ephemeral znode. */
  readonly session?: string;
}

/** The parent of a path. For a top-level path it is the root. */
export function parentPath(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

/** The last part of `path` if it is a direct child of `parent`; otherwise undefined. */
export function childName(parent: string, path: string): string | undefined {
  const prefix = parent === '/' ? '/' : `${parent}/`;
  return path.startsWith(prefix) && !path.includes('/', prefix.length) ? path.slice(prefix.length) : undefined;
}
