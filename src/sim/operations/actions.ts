import type { Message } from '../../base/text/phrase';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../cluster/nodes';
import type { Action, FaultCommand } from '../model/actions';
import type { ClusterView, Turn } from '../model/turn';
import { fillDisk, loseDisk } from './disks';
import { clearFaults, loseNextAcknowledgement, slowDownFollower } from './faults';
import { cutNodeLink, delayBrokerLink } from './links';
import { changeEachNode, nodeWithRole } from './nodes';
import { existingPartition, forEachId } from './operation';
import { powerOff } from './power';
import { changeZooKeeper, requireZooKeeper } from './zooKeeper';

const signals = { stop: stopNode, kill: killNode, start: startNode, pause: pauseNode, resume: resumeNode } as const;

/**
 * @returns a message if a part of the action was impossible
 * @throws RefusedOperation if the action is impossible. The caller must roll the turn back
 */
export function runAction(turn: Turn, action: Action): Message | undefined {
  switch (action.kind) {
    case 'clear':
      return clearFaults(turn, action.ids);
    case 'slow-follower':
      forEachId(action.ids, (id) => slowDownFollower(turn, id));
      break;
    case 'power-off':
      powerOff(turn, action.ids);
      break;
    case 'lose-disk':
      forEachId(action.ids, (id) => loseDisk(turn, id, action));
      break;
    case 'fill-disk':
      changeEachNode(turn, 'broker', action.ids, (_, broker) => fillDisk(turn, broker, action.dir));
      break;
    case 'lose-ack':
      loseNextAcknowledgement(turn, action);
      break;
    case 'change-zookeeper':
      changeZooKeeper(turn, action.change);
      break;
    case 'cut':
      cutNodeLink(turn, action.node, action.peer, action.isOutgoing);
      break;
    case 'delay':
      delayBrokerLink(turn, action.node, action.peer, action.delayMs);
      break;
    default:
      changeEachNode(turn, 'role' in action ? action.role : 'node', action.ids, signals[action.kind]);
  }
  return undefined;
}

export function nodeIdsOf(action: Action): readonly number[] {
  if (action.kind === 'lose-ack' || action.kind === 'change-zookeeper') return [];
  return 'ids' in action ? action.ids : [action.node, action.peer].filter((each) => typeof each === 'number');
}

/** What the ids of each fault must name. */
const targetRoles: Readonly<Record<FaultCommand, 'node' | 'broker'>> = {
  pause: 'node',
  resume: 'node',
  'power-off': 'node',
  cut: 'node',
  clear: 'node',
  delay: 'broker',
  'slow-follower': 'broker',
  'lose-ack': 'broker',
  'lose-disk': 'broker',
  'fill-disk': 'broker',
};

/** @throws RefusedOperation if the action names a node or a partition that does not exist */
export function requireTargets(view: ClusterView, action: Action): void {
  if (action.kind === 'change-zookeeper') return requireZooKeeper(view);
  if (action.kind === 'lose-ack') existingPartition(view, action);
  forEachId(nodeIdsOf(action), (id) =>
    nodeWithRole(view, 'role' in action ? action.role : targetRoles[action.kind], id),
  );
}
