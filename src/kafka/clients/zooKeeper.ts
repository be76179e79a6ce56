import { toText } from '../../base/bytes';
import { currentPlatform } from '../../base/platform';
import type { Address } from '../../base/protocol/network';
import { ok } from '../../base/result';
import type {
  Identity,
  ZnodeAcl,
  ZnodeContent,
  ZnodeOutcome,
  ZnodeStat,
  ZooKeeper,
} from '../../sim/zookeeper/zooKeeper';
import type { ClientEnvironment } from './environment';

/**
 * A client's session with ZooKeeper (org.apache.zookeeper.ZooKeeper). Paths must be valid, so they begin with "/".
 * The client puts the connection's chroot in front of them.
 */
export class ZooKeeperClient {
  /** The session's id. The simulated server creates a session only for the client's first ephemeral znode. */
  private session: string | undefined;
  /** The client's identities: its address, and the users that it has authenticated as. */
  private identities: readonly Identity[] = [{ scheme: 'ip', id: '127.0.0.1' }];

  constructor(
    private readonly server: ZooKeeper,
    private readonly chroot: string,
    /** After this time without a request (ms) the session ends. */
    private readonly sessionTimeoutMs: number,
  ) {}

  /** getData and getChildren; undefined if the znode does not exist. */
  read(path: string): ZnodeContent | undefined {
    return this.server.read(this.withChroot(path));
  }

  /** getChildren, in the server's order, which is not sorted. */
  children(path: string): readonly string[] {
    return this.server.children(this.withChroot(path));
  }

  /** ZooKeeper's `exists`; undefined if the znode does not exist. */
  stat(path: string): ZnodeStat | undefined {
    return this.server.stat(this.withChroot(path));
  }

  /**
   * Creates a znode and returns its path. The path of a sequential znode ends with its sequence number. Without `acl`,
   * every client has all permissions on the znode.
   */
  create(znode: {
    readonly path: string;
    readonly data: string | null;
    readonly isSequential: boolean;
    readonly isEphemeral: boolean;
    readonly acl?: readonly ZnodeAcl[];
  }): ZnodeOutcome<string> {
    const { path, data, isSequential, isEphemeral, acl = null } = znode;
    const session = isEphemeral ? { id: this.session, timeoutMs: this.sessionTimeoutMs } : null;
    const request = { path: this.withChroot(path), data, isSequential, acl, session };
    const outcome = this.server.create(request, this.identities);
    if (!outcome.ok) return outcome;
    this.session = outcome.value.session ?? this.session;
    return ok(outcome.value.path.slice(this.chroot.length));
  }

  /** ZooKeeper's setData. If `version` is given, the znode must have this version. */
  set(path: string, data: string, version: number | undefined): ZnodeOutcome<undefined> {
    return this.server.set(this.withChroot(path), data, version, this.identities);
  }

  delete(path: string, version: number | undefined): ZnodeOutcome<undefined> {
    return this.server.delete(this.withChroot(path), version, this.identities);
  }

  /** Whether the client may read an existing znode (getData and getChildren). */
  mayRead(path: string): boolean {
    return this.server.mayRead(this.withChroot(path), this.identities);
  }

  getAcl(path: string): ZnodeOutcome<readonly ZnodeAcl[]> {
    return this.server.acl(this.withChroot(path), this.identities);
  }

  setAcl(path: string, acl: readonly ZnodeAcl[], version: number | undefined): ZnodeOutcome<undefined> {
    return this.server.setAcl(this.withChroot(path), acl, version, this.identities);
  }

  /**
   * ZooKeeper's addAuthInfo. The scheme "digest" needs "name:password". The scheme "ip" changes nothing. Returns
   * false for any other scheme, because the server then ends the session.
   */
  addIdentity(scheme: string, credentials: string): boolean {
    if (scheme === 'ip') return true;
    if (scheme !== 'digest') return false;
    const digest = toText(currentPlatform().algorithms.hash('sha1').update(credentials).digest(), 'base64');
    const id = `${credentials.split(':', 1)[0]}:${digest}`;
    if (!this.identities.some((known) => known.scheme === scheme && known.id === id))
      this.identities = [...this.identities, { scheme, id }];
    return true;
  }

  /** The client's identities, without the password digests. */
  whoAmI(): readonly Identity[] {
    return this.identities.map(({ scheme, id }) => ({ scheme, id: id.split(':', 1)[0]! }));
  }

  /** Paths of this session's ephemeral znodes with this prefix. */
  ephemerals(prefix: string): readonly string[] {
    const paths = this.session === undefined ? [] : this.server.ephemerals(this.session);
    return paths.map((path) => path.slice(this.chroot.length)).filter((path) => path.startsWith(prefix));
  }

  /** Keeps the session alive. Does nothing before the client has created an ephemeral znode. */
  ping(): void {
    if (this.session !== undefined) this.server.ping(this.session, this.sessionTimeoutMs);
  }

  /** Ends the session and deletes its ephemeral znodes. */
  close(): void {
    if (this.session !== undefined) this.server.endSession(this.session);
    this.session = undefined;
  }

  private withChroot(path: string): string {
    return this.chroot !== '' && path === '/' ? this.chroot : this.chroot + path;
  }
}

/** What a ZooKeeper client needs: its environment (such as the clock and the log), and the simulated server. */
export interface ZooKeeperEnvironment {
  readonly environment: ClientEnvironment;
  readonly zooKeeper: ZooKeeper;
}

export function zooKeeperAnswers(
  { environment, zooKeeper }: ZooKeeperEnvironment,
  addresses: readonly Address[],
): boolean {
  const answers = addresses.some((address) => zooKeeper.answersAt(address));
  if (answers) environment.noteClient?.('zookeeper-client');
  else {
    environment.noteServers?.(addresses);
    environment.noteSetback?.({ kind: 'zookeeper-server' });
  }
  return answers;
}
