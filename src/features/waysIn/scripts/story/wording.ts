import { durationPhrase } from '../../../../base/text/durations';
import { nodePhrase, type Phrase } from '../../../../base/text/phrase';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { isBroker } from '../../../../sim/model/liveness';

/** A longer list of nodes is only counted. */
const maxListedNodes = 5;

/** Such as "1, 2 and 3". */
function listInWords(items: readonly (string | number)[]): Phrase {
  return items.length < 2 ? items.join() : ['{0} and {1}', items.slice(0, -1).join(', '), items.at(-1)!];
}

/** Such as "broker 1" or "brokers 1 and 3". */
export function nodesInWords(nodes: readonly ClusterNode[]): Phrase {
  if (nodes.length === 1) return nodePhrase(nodes[0]!.role, nodes[0]!.id);
  if (nodes.length > maxListedNodes) return [nodes.every(isBroker) ? '{0} brokers' : '{0} nodes', nodes.length];
  const list = listInWords(nodes.map(({ id }) => id));
  if (nodes.every(isBroker)) return ['brokers {0}', list];
  return [nodes.some(isBroker) ? 'nodes {0}' : 'controllers {0}', list];
}

/** Such as "15 seconds" or "6 minutes". */
export function timeInWords(ms: number): Phrase {
  const seconds = Math.round(ms / 1000);
  if (seconds === 0 || seconds > 2 * 3600) return durationPhrase(ms);
  if (seconds % 60 === 0) return seconds === 60 ? ['1 minute'] : ['{0} minutes', seconds / 60];
  return seconds === 1 ? ['1 second'] : ['{0} seconds', seconds];
}
