import { useAndClose } from '../../base/useAndClose';
import type { ClusterView } from '../../sim/model/turn';
import { openStore } from '../store/sqliteStore';

/** Reads a cluster without a session. So no timer runs, and the command's link counts no transaction. */
export function peekAtCluster<T>(path: string, read: (view: ClusterView) => T): T {
  return useAndClose(openStore(path), ({ view }) => read(view));
}
