import type { Phrase } from '../../../../base/text/phrase';
import { projectOf } from '../../../../sim/model/containers';
import { hasStaleMetadata, roundTripMs } from '../../../../sim/model/linkedNodes';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { clientPhrases, Reachability } from '../../../../sim/story/reachability';
import { clientPlace } from '../../../../storage/sessions/clientPlace';
import { requestTimeoutMs } from '../../../common/findings/brokers';
import { adviceForMistakes } from '../repairs/composeFile';

/** Warnings about slow links to a partition's leader, and about replicas that get no metadata from the controller. */
export function* linkWarnings(view: ClusterView, leaderId: number, replicas: readonly number[]): Iterable<Phrase> {
  const running = replicas.filter((id) => view.node(id)?.process === 'running');
  if (!running.includes(leaderId)) return;
  for (const from of ['clients' as const, ...running]) {
    if (from !== 'clients' && hasStaleMetadata(view, from))
      yield ["Broker {0} does not get the controller's decisions (kafka-lab explain broker {0})", from];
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
    return reason ? [['{0} cannot reach the leader: {2} (kafka-lab explain broker {1})', who, leaderId, reason]] : [];
  });
}

function whyRequestsTimeOut(view: ClusterView, id: number): Phrase | undefined {
  const isTooSlow = roundTripMs(view, 'clients', id) > requestTimeoutMs;
  return isTooSlow ? ['the link is so slow that requests time out'] : undefined;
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

/** Why a broker does not answer this user's clients, or the broker `fromId`. Empty if it does. */
export function unreachableBroker(view: ClusterView, id: number, fromId?: number): readonly Phrase[] {
  const [broker, from] = [view.node(id)!, fromId === undefined ? undefined : view.node(fromId)];
  const reachability = new Reachability(view);
  const reason = reachability.whyUnreachable(from ?? clientPlace(), broker);
  // A compose file may be written only for clients in containers.
  if (
    !reason ||
    (!from && projectOf(view) && !reachability.whyUnreachable('inside', broker) && !hasAddressMistake(view))
  )
    return [];
  return [
    ['{0} cannot reach broker {1}: {2}.', from ? ['Broker {0}', from.id] : clientPhrases[clientPlace()], id, reason],
  ];
}

const hasAddressMistake = (view: ClusterView) =>
  adviceForMistakes(view)?.mistakes.some(({ kind }) => kind === 'address');

/** Whether the user's clients reach this broker, and get its answers in time. */
export function answersClients(view: ClusterView, id: number): boolean {
  return unreachableBroker(view, id).length === 0 && whyRequestsTimeOut(view, id) === undefined;
}
