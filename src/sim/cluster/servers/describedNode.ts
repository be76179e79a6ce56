import { settingIn } from '../../../base/profiles/settingValues';
import type { ClusterNode } from '../../model/cluster';
import { givenHostNames } from '../../model/hostNames';
import { brokerLocation, controllerListener } from '../../model/listeners';
import { hasProcess } from '../../model/liveness';
import { allDirsOf, metadataDirOf } from '../../model/logDirs';
import { withOldAddresses } from '../../model/oldAddresses';
import { freePort } from '../../model/ports';
import type { MetaProperties, NodeDescription } from '../../model/storage';
import type { ClusterView } from '../../model/turn';
import { configuredId, roleIn } from '../configs/checkNodeFile';
import { metaPropertiesOf } from '../metaProperties';
import { firstBrokerPort } from '../newNodes';
import { nextGeneratedId } from '../zookeeper/generatedIds';

type Properties = ClusterNode['properties'];
type StartingNode = Pick<ClusterNode, 'id' | 'properties'>;

/** The node that a user's properties file describes. If the file is invalid, the id may be -1. */
export function describedNode(view: ClusterView, file: ReadonlyMap<string, string>): NodeDescription {
  const properties = Object.fromEntries([...file].map(([name, value]) => [name, value.trim()]));
  const id = idOf(view, properties);
  const role = roleIn(properties);
  const defaultPort = view.node(id)?.port ?? freePort(view, firstBrokerPort);
  const address =
    role === 'controller'
      ? { host: 'localhost', port: controllerListener(properties)?.port ?? defaultPort }
      : brokerLocation(withOldAddresses(view.profile, properties), defaultPort, givenHostNames(view));
  return { id, role, ...address, rack: settingIn(properties, 'broker.rack') ?? null, properties };
}

/** In ZooKeeper mode, a broker without an id reads it from its directories, or else gets a new one from ZooKeeper. */
function idOf(view: ClusterView, properties: Properties): number {
  const id = configuredId(properties);
  if (Number.isInteger(id) && id >= 0) return id;
  if (id !== -1 || metadataDirOf({ properties }) !== undefined || !properties['zookeeper.connect']) return -1;
  for (const dir of allDirsOf({ properties })) {
    const stored = storedMeta(view, { id, properties }, dir);
    if (stored) return stored.nodeId;
  }
  const generatedId = nextGeneratedId(view, properties);
  return Number.isInteger(generatedId) ? generatedId : -1;
}

/** The meta.properties that a node finds in a directory when it starts with a user's file. */
export function storedMeta(view: ClusterView, node: StartingNode, dir: string): MetaProperties | undefined {
  const users = view.nodes().filter((each) => allDirsOf(each).includes(dir));
  const own = users.find(({ id }) => id === node.id);
  if (own || view.formattedDir(dir)) return metaPropertiesOf(view, dir, own);
  const neighbours = users.filter((each) => sharesDisk(view, node.properties, each));
  return neighbours.map((each) => metaPropertiesOf(view, dir, each)).find((meta) => meta);
}

/** A named machine has its own disk. But a stopped broker whose file only gains or loses a name has not moved. */
function sharesDisk(view: ClusterView, properties: Properties, other: ClusterNode): boolean {
  const hosts = [properties, other.properties].map((each) => brokerLocation(each, 0, givenHostNames(view)).host);
  return hosts[0] === hosts[1] || (hosts.includes('localhost') && !hasProcess(other));
}
