import { type Znode, znodeAt } from '../../../sim/cluster/zookeeper/znodeTree';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { zooKeeperProcess } from '../../../sim/model/zooKeeperState';
import { zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';
import { existenceStates, type SubjectKind } from './aspect';
import { NotFoundError } from './notFoundError';

function znodeOf(view: StoredCluster, path: string): Znode | undefined {
  const process = zooKeeperProcess(view);
  if (process !== 'running') throw new NotFoundError(zooKeeperProblem({ process, isEmptied: false }));
  if (!view.controller.znodes.isUp(view))
    throw new NotFoundError(['there is no ZooKeeper'], /* reasons */ [['this cluster uses KRaft']]);
  return znodeAt(view, path);
}

const znodeNotFound = (path: string) => new NotFoundError(['there is no znode {0}', path]);

function requireZnode(view: StoredCluster, path: string): Znode {
  const znode = znodeOf(view, path);
  if (!znode) throw znodeNotFound(path);
  return znode;
}

/** The properties (aspects) of a znode that a check can read. The subject is the znode's path. */
export const znodeChecks: SubjectKind<string> = {
  aspects: {
    existence: {
      kind: 'state',
      label: (path) => ['znode {0}', path],
      notFoundError: (_view, path) => znodeNotFound(path),
      read: (view, path) => (znodeOf(view, path) ? 'there' : 'gone'),
    },
    data: {
      kind: 'text',
      label: (path) => ['data of znode {0}', path],
      read: (view, path) => requireZnode(view, path).data,
    },
    children: {
      kind: 'text',
      label: (path) => ['children of znode {0}', path],
      read: (view, path) => [...requireZnode(view, path).children()].sort().join(),
    },
  },
  // The short checks "znode /a exists" and "znode /a gone", which test the aspect `existence`.
  states: existenceStates,
};
