import type { ClusterView } from '../../model/turn';
import type { ZnodeStat } from '../../model/znode';
import type { Znode } from './znodeContent';
import { znodeWrites } from './znodeHistory';

/** The first child versions of ZooKeeper's own znodes. They start below zero. */
const builtInCversion: Readonly<Record<string, number>> = {
  '/': -1,
  '/zookeeper': -2,
  '/zookeeper/config': 0,
  '/zookeeper/quota': 0,
};

/** Computes a znode's Stat from the history of writes. */
export function znodeStat(view: ClusterView, path: string, znode: Znode): ZnodeStat {
  let created = { zxid: 0, timeMs: 0, session: '0' };
  let modified = { zxid: 0, timeMs: 0 };
  let pzxid = 0;
  let version = 0;
  // ZooKeeper sets this znode's first ACL itself, and does not count that.
  let aclVersion = path === '/zookeeper/config' ? -1 : 0;
  let cversion = builtInCversion[path] ?? 0;
  const prefix = path === '/' ? '/' : `${path}/`;
  for (const write of znodeWrites(view, path === '/brokers/topics' || path.startsWith('/brokers/topics/'))) {
    if (write.path === path) {
      if (write.kind === 'create') {
        created = { zxid: write.zxid, timeMs: write.timeMs, session: write.session ?? '0' };
        modified = created;
        pzxid = write.zxid;
        version = 0;
        aclVersion = 0;
        cversion = 0;
      } else if (write.kind === 'set') {
        modified = write;
        version++;
      } else if (write.kind === 'setAcl') aclVersion++;
    } else if (
      write.kind !== 'set' &&
      write.kind !== 'setAcl' &&
      write.path.startsWith(prefix) &&
      !write.path.includes('/', prefix.length)
    ) {
      pzxid = write.zxid;
      cversion++;
    }
  }
  return {
    czxid: created.zxid,
    ctimeMs: created.timeMs,
    mzxid: modified.zxid,
    mtimeMs: modified.timeMs,
    pzxid,
    cversion,
    version,
    aclVersion,
    ephemeralOwner: created.session,
    dataLength: Buffer.byteLength(znode.data ?? ''),
    numChildren: znode.children().length,
  };
}

/** How many children a znode has ever had. The next sequential znode gets this number. */
export function createdChildCount(view: ClusterView, parent: string): number {
  const prefix = parent === '/' ? '/' : `${parent}/`;
  let count = 0;
  for (const write of znodeWrites(view, false)) {
    if (write.path === parent && write.kind === 'create') count = 0;
    else if (write.kind === 'create' && write.path.startsWith(prefix) && !write.path.includes('/', prefix.length))
      count++;
  }
  return count;
}
