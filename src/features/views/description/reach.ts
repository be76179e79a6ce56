import type { Phrase } from '../../../base/text/phrase';
import { projectOf } from '../../../sim/model/containers';
import { roundTripMs } from '../../../sim/model/linkedNodes';
import type { ClusterView } from '../../../sim/model/turn';
import { clientPhrases, Reachability } from '../../../sim/story/reachability';
import { clientPlace } from '../../../storage/sessions/clientPlace';
import { requestTimeoutMs } from '../../common/command/cluster/clientReach';
import { type EffectReader, effectReader } from '../../common/findings/partitionEffect';
import type { ComposeAdvice } from '../../otherClusters/composeAdvice/advice';
import { composeAdvice } from '../../otherClusters/composeAdvice/advice';

export function whyRequestsTimeOut(view: ClusterView, id: number): Phrase | undefined {
  const isTooSlow = roundTripMs(view, 'clients', id) > requestTimeoutMs;
  return isTooSlow ? ['the link is so slow that requests time out'] : undefined;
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

/** The effects of partitions for the user's clients. */
export function usersEffects(view: ClusterView): EffectReader {
  return effectReader(view, (id) => answersClients(view, id));
}

/** The advice that `status` prints. Undefined if the cluster has no compose file, or the file has no mistake. */
export function adviceForMistakes(view: ClusterView): ComposeAdvice | undefined {
  const project = projectOf(view);
  const advice = project && composeAdvice(view, project);
  return advice?.mistakes.length ? advice : undefined;
}
