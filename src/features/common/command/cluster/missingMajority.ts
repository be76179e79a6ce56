import type { Message } from '../../../../base/text/phrase';
import { unelectableVoters, voters } from '../../../../sim/cluster/kraft/quorum';
import { hasProcess } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';

/** Why a node that has started must wait for the quorum. Undefined if the quorum has a majority. */
export function missingMajority(view: ClusterView, role: 'broker' | 'controller'): Message | undefined {
  if (view.controller.quorum.hasMajority(view)) return undefined;
  const sentence = role === 'broker' ? '{0}, so the broker cannot register yet' : '{0}, so no controller is active yet';
  return [sentence, reasonIn(view)];
}

function reasonIn(view: ClusterView): Message {
  const all = voters(view);
  const isMajority = (some: typeof all) => some.length > all.length / 2;
  const running = all.filter(({ process }) => process === 'running');
  if (unelectableVoters(view).length > 0) return ['no running controller has controller.quorum.voters'];
  if (isMajority(running)) return ['too few controllers reach each other for a majority'];
  if (isMajority(all.filter(hasProcess))) return ['a majority needs a controller that is paused'];
  return ['too few controllers are running for a majority'];
}
