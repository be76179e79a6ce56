import type { ClusterView } from '../../model/turn';
import type { Identity, ZnodeAcl } from '../../model/znode';
import { isZooKeeperEmptied } from '../../model/zooKeeperState';
import { znodeStat } from './znodeStat';
import { znodeAt } from './znodeTree';

/** Create, delete, read, write, administer. */
export type Permission = 'c' | 'd' | 'r' | 'w' | 'a';

const openAcl: readonly ZnodeAcl[] = [{ scheme: 'world', id: 'anyone', permissions: 'cdrwa' }];
const readOnlyAcl: readonly ZnodeAcl[] = [{ scheme: 'world', id: 'anyone', permissions: 'r' }];

/**
 * A znode's access control list, and how often it was set (`version`). By default everyone may do everything, except
 * that /zookeeper/config is read-only.
 */
export function znodeAcl(
  view: ClusterView,
  path: string,
): { readonly acl: readonly ZnodeAcl[]; readonly version: number } {
  const storedAcl = isZooKeeperEmptied(view) ? undefined : view.znodeAcl(path);
  // The czxid identifies the creation of a znode. An ACL with another czxid belongs to an earlier znode at this path.
  if (storedAcl && storedAcl.czxid === znodeStat(view, path, znodeAt(view, path)!).czxid) return storedAcl;
  return { acl: path === '/zookeeper/config' ? readOnlyAcl : openAcl, version: 0 };
}

/** Whether one of these identities has one of these permissions (PrepRequestProcessor.checkACL). */
export function isAllowed(
  view: ClusterView,
  path: string,
  permissions: readonly Permission[],
  identities: readonly Identity[],
): boolean {
  // A shortcut for most znodes: they have no stored ACL, and their default ACL allows everything.
  if (view.znodeAcl(path) === undefined && path !== '/zookeeper/config') return true;
  return znodeAcl(view, path).acl.some(
    (entry) =>
      permissions.some((permission) => entry.permissions.includes(permission)) &&
      ((entry.scheme === 'world' && entry.id === 'anyone') ||
        identities.some(({ scheme, id }) => scheme === entry.scheme && matches(scheme, id, entry.id))),
  );
}

/**
 * The stored form of an ACL (PrepRequestProcessor.fixupACL). The scheme "auth" is replaced by the client's
 * authenticated identities. Undefined if the ACL is invalid.
 */
export function normalizeAcl(
  acl: readonly ZnodeAcl[],
  identities: readonly Identity[],
): readonly ZnodeAcl[] | undefined {
  const unique = acl.filter((entry, index) => acl.findIndex((other) => isSame(entry, other)) === index);
  // Null marks an invalid entry.
  const entries = unique.flatMap((entry) => {
    if (entry.scheme !== 'auth') return isValid(entry) ? [entry] : [null];
    const authenticated = identities.filter(({ scheme }) => scheme !== 'ip');
    return authenticated.length === 0
      ? [null]
      : authenticated.map((each) => ({ ...each, permissions: entry.permissions }));
  });
  return entries.length === 0 || entries.includes(null) ? undefined : (entries as readonly ZnodeAcl[]);
}

const isSame = (a: ZnodeAcl, b: ZnodeAcl) => a.scheme === b.scheme && a.id === b.id && a.permissions === b.permissions;

function isValid({ scheme, id }: Identity): boolean {
  if (scheme === 'world') return id === 'anyone';
  // Like Java's String.split, which drops empty parts at the end.
  if (scheme === 'digest') return id.replace(/:+$/, '').split(':').length === 2;
  return scheme === 'ip' && addressBits(id) !== undefined;
}

function matches(scheme: string, id: string, pattern: string): boolean {
  if (scheme !== 'ip') return id === pattern;
  const bits = addressBits(pattern);
  return bits !== undefined && addressBits(id)?.startsWith(bits) === true;
}

/** The network prefix of a range such as "10.0.0.0/8", as a string of bits (IPAuthenticationProvider). */
function addressBits(text: string): string | undefined {
  const [, address, length] = /^((?:\d{1,3}\.){3}\d{1,3})(?:\/(\d{1,2}))?$/.exec(text) ?? [];
  const bytes = address?.split('.').map(Number);
  const count = Number(length ?? 32);
  if (!bytes || bytes.some((byte) => byte > 255) || count > 32) return undefined;
  return bytes
    .map((byte) => byte.toString(2).padStart(8, '0'))
    .join('')
    .slice(0, count);
}
