import type { Phrase } from '../../../../base/text/phrase';
import { hasStaleMetadata, roundTripMs } from '../../../../sim/model/linkedNodes';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { clientPhrases, Reachability } from '../../../../sim/story/reachability';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { whyRequestsTimeOut } from '../../../views/description/reach';

/** Warnings about slow links to a partition's leader, and about replicas that get no metadata from the controller. */
export function* linkWarnings(view: ClusterView, leaderId: number, replicas: readonly number[]): Iterable<Phrase> {
  const running = replicas.filter((id) => view.node(id)?.process === 'running');
  if (!running.includes(leaderId)) return;
  for (const from of ['clients' as const, ...running]) {
    if (from !== 'clients' && hasStaleMetadata(view, from))
      yield [
        "Broker {0} does not get the controller's decisions ({1})",
        from,
        suggested`kafka-lab explain broker ${from}`,
      ];
    const tripMs = from === leaderId ? 0 : roundTripMs(view, from, leaderId);
    const who: Phrase = from === 'clients' ? clientPhrases[clientPlace()] : ['The follower on broker {0}', from];
    if (tripMs > 0) yield ['{0}: a round trip to the leader takes {1} ms, because the link is slow', who, tripMs];
  }
}

/** Why clients or followers cannot reach the running leader of a partition. */
export function unreachableLeader(view: ClusterView, leaderId: number, replicas: readonly number[]): readonly Phrase[] {
  const leader = view.node(leaderId);
  if (leader?.process !== 'running') return [];
  const reachability = new Reachability(view);
  const followers = reachability.brokers.filter(({ id }) => id !== leaderId && replicas.includes(id));
  return [clientPlace(), ...followers].flatMap((origin): Phrase[] => {
    const isClient = typeof origin !== 'object';
    const reason = reachability.whyUnreachable(origin, leader) ?? (isClient && whyRequestsTimeOut(view, leaderId));
    const who: Phrase = isClient ? clientPhrases[origin] : ['The follower on broker {0}', origin.id];
    return reason
      ? [['{0} cannot reach the leader: {1} ({2})', who, reason, suggested`kafka-lab explain broker ${leaderId}`]]
      : [];
  });
}

/** A sentence for each running broker among `nodes` whose answers come too late for clients. */
export function slowBrokerNotes(view: ClusterView, nodes = view.nodes()): readonly Phrase[] {
  const notes: Phrase[] = [];
  for (const node of nodes) {
    const reason = isBroker(node) && node.process === 'running' && whyRequestsTimeOut(view, node.id);
    if (reason) notes.push(['{0} cannot reach broker {1}: {2}.', clientPhrases[clientPlace()], node.id, reason]);
  }
  return notes;
}
