import type { Sentence } from '../../../base/text/korean/sentences';
import { nodePhrase, type Phrase } from '../../../base/text/phrase';
import { Addresses } from '../../../sim/model/addresses';
import type { ClusterNode } from '../../../sim/model/cluster';
import { isOpenToClients } from '../../../sim/model/linkedNodes';
import { addressText } from '../../../sim/model/listeners';
import { isBroker, isConsideredAlive, servingBrokerIds } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { isZooKeeperStopped, zooKeeperOutage } from '../../../sim/model/zooKeeperState';
import { clientLocation } from '../../../storage/sessions/clientPlace';
import { processWord } from '../../common/command/cluster/replicaState';
import type { Downtime } from './downtimes';
import { type Finding, sentences } from './finding';
import type { ClusterState } from './states';

const maxNamedIds = 6;

/** What can happen to a node, the worst first. Each has a sentence for one node, and one for several. */
const nodeChanges = {
  killed: ['{0} has crashed.', '{0} have crashed.'],
  exited: ['{0} has exited with an error.', '{0} have exited with an error.'],
  paused: ['{0} is paused.', '{0} are paused.'],
  stopped: ['{0} has stopped.', '{0} have stopped.'],
  expired: ['The session of {0} has ended.', 'The sessions of {0} have ended.'],
  removed: ['{0} is removed.', '{0} are removed.'],
  added: ['{0} is new.', '{0} are new.'],
  running: ['{0} is running again.', '{0} are running again.'],
  unjoined: [
    '{0} has restarted, but has not joined the cluster.',
    '{0} have restarted, but have not joined the cluster.',
  ],
  restarted: ['{0} has restarted.', '{0} have restarted.'],
  resumed: ['{0} was paused for a while.', '{0} were paused for a while.'],
  joined: ['{0} has joined the cluster.', '{0} have joined the cluster.'],
} as const satisfies Readonly<Record<string, readonly [Sentence, Sentence]>>;

type NodeChange = keyof typeof nodeChanges;

const outages: readonly NodeChange[] = ['killed', 'exited', 'paused', 'stopped'];

function changeOf(
  before: ClusterNode | undefined,
  after: ClusterNode | undefined,
  wasOnlyFrozen: boolean,
): NodeChange | undefined {
  if (!before || !after) return after ? 'added' : 'removed';
  if (before.process !== after.process) return after.process;
  if (after.process === 'running' && after.processSinceMs > before.processSinceMs) {
    if (wasOnlyFrozen) return 'resumed';
    return isBroker(after) && !after.incarnationRegistered ? 'unjoined' : 'restarted';
  }
  if (!isBroker(after) || isConsideredAlive(before) === isConsideredAlive(after)) return undefined;
  if (!isConsideredAlive(after)) return 'expired';
  // After an undo, a crashed broker has its session again.
  return after.process === 'running' ? 'joined' : undefined;
}

/** "broker 1", "brokers 1, 2" or "controllers 101, 102". */
export function nodesPhrase(nodes: readonly Pick<ClusterNode, 'id' | 'role'>[]): Phrase {
  const [first] = nodes;
  if (first && nodes.length === 1) return nodePhrase(first.role, first.id);
  const named = nodes.slice(0, maxNamedIds).map(({ id }) => id);
  const list = named.join(', ') + (nodes.length > named.length ? ', …' : '');
  if (nodes.every(isBroker)) return ['brokers {0}', list];
  return [nodes.some(isBroker) ? 'nodes {0}' : 'controllers {0}', list];
}

/** The processes that have ended or begun, and the sessions that have. */
export function nodeFindings(
  view: ClusterView,
  before: ClusterState,
  after: ClusterState,
  downtimes: readonly Downtime[],
): readonly Finding[] {
  const wasOnlyFrozen = (id: number): boolean => {
    const own = downtimes.filter(({ brokerId }) => brokerId === id);
    return own.length > 0 && own.every(({ isPause }) => isPause);
  };
  const nodeIn = ({ nodes }: ClusterState, id: number) => nodes.find((node) => node.id === id);
  const all = [...after.nodes, ...before.nodes.filter(({ id }) => !nodeIn(after, id))];
  const changeOfNode = (id: number): NodeChange | undefined => {
    const change = changeOf(nodeIn(before, id), nodeIn(after, id), wasOnlyFrozen(id));
    return change === 'killed' && processWord(view, nodeIn(after, id)!) === 'exited' ? 'exited' : change;
  };
  const findings: Finding[] = [];
  let hasNamedAddresses = false;
  for (const change of Object.keys(nodeChanges) as NodeChange[]) {
    const nodes = all.filter(({ id }) => changeOfNode(id) === change);
    if (nodes.length === 0) continue;
    const [forOne, forSeveral] = nodeChanges[change];
    const namesAddresses: boolean = !hasNamedAddresses && outages.includes(change) && nodes.some(isBroker);
    hasNamedAddresses ||= namesAddresses;
    const fact: Phrase = [nodes.length === 1 ? forOne : forSeveral, nodesPhrase(nodes)];
    findings.push({ text: sentences(fact, namesAddresses && addressAdvice(view)), nodeIds: nodes.map(({ id }) => id) });
  }
  if (after.isZooKeeperOff && !before.isZooKeeperOff) findings.push({ text: ['ZooKeeper has stopped.'] });
  if (before.isZooKeeperOff && !isZooKeeperStopped(view)) findings.push({ text: ['ZooKeeper is running again.'] });
  return findings;
}

/** The user's last command probably has the port of the broker that is gone. */
function addressAdvice(view: ClusterView): Phrase | undefined {
  const addresses = new Addresses(view);
  const [first, second] = [...servingBrokerIds(view)]
    .filter((id) => isOpenToClients(view, id))
    .map((id) => addresses.bootstrapAddress(clientLocation(), view.node(id)!))
    .filter((address) => addresses.isUsable(clientLocation(), address))
    .map(addressText);
  if (first !== undefined)
    return second === undefined ? ['Connect to {0}.', first] : ['Connect to {0} or {1}.', first, second];
  return view.nodes().some((node) => isBroker(node) && node.process === 'running')
    ? undefined
    : ['No broker is running.'];
}

export function controllerFindings(view: ClusterView, before: ClusterState, after: ClusterState): readonly Finding[] {
  const { controllerId } = after;
  // The sentence about ZooKeeper says that nothing can change.
  if (controllerId === before.controllerId || zooKeeperOutage(view)) return [];
  if (controllerId === undefined)
    return [{ text: ['No controller is active, so leaders and ISRs cannot change.'], tone: 'warning' }];
  const node = view.node(controllerId);
  return node?.process === 'running'
    ? [{ text: ['{0} is the active controller now.', nodePhrase(node.role, node.id)] }]
    : [];
}
