import type { Phrase } from '../../../../base/text/phrase';
import { shortTimeText } from '../../../../base/text/timeText';
import { isByCommand } from '../../../../sim/model/causes';
import { isPartOfCopying, knowledgeOf } from '../../../../sim/model/knowledge';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { commandOrReason } from '../../../../sim/story/causeText';
import { processWord } from '../../../common/command/cluster/replicaState';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { nodeName } from '../../../common/obstacles/nodeObstacles';
import { type Obstacle, type Wordings, worded } from '../../../common/obstacles/obstacle';
import { failedStarts, startCause } from './failedStarts';

const wordings: Wordings = {
  'never-started': (view, obstacle) => failedStartCause(view, obstacle) ?? obstacle.text,
  'not-running': (view, obstacle) => failedStartCause(view, obstacle) ?? stateWithCommand(view, obstacle),
  frozen: stateWithCommand,
  'full-disk': (view, { nodes: [id] }) => ['{0} has a full disk', nodeName(view, id!)],
};

/** How `explain` names an obstacle as a cause. The sentence offers no command, because a repair needs a trial. */
export function causeText(view: StoredCluster, obstacle: Obstacle): Phrase {
  return worded(wordings, view, obstacle);
}

/** Like `causeText`, but it says since when a process is down. A copy of a real cluster does not know that. */
export function datedCauseText(view: StoredCluster, obstacle: Obstacle): Phrase {
  const { kind, nodes } = obstacle;
  const node = kind === 'not-running' || kind === 'frozen' ? view.node(nodes[0]!) : undefined;
  if (!node || knowledgeOf(view) || failedStartCause(view, obstacle)) return causeText(view, obstacle);
  const [name, time] = [nodeName(view, node.id), shortTimeText(node.processSinceMs, view.nowMs)];
  if (node.process === 'killed')
    return [
      processWord(view, node) === 'exited' ? '{0} exited with an error at {1}' : '{0} crashed at {1}',
      name,
      time,
    ];
  return [kind === 'frozen' ? '{0} has been paused since {1}' : '{0} has been stopped since {1}', name, time];
}

export function failedStartCause(view: StoredCluster, { nodes: [id] }: Pick<Obstacle, 'nodes'>): Phrase | undefined {
  const failure = failedStarts(view).findLast(({ nodeId }) => nodeId === id);
  if (!failure) return undefined;
  return [
    '{0} could not start: {1} ({2})',
    nodeName(view, id!),
    startCause(view, failure),
    suggested`kafka-lab log ${id!}`,
  ];
}

function stateWithCommand(view: StoredCluster, { kind, nodes: [id] }: Obstacle): Phrase {
  const state: Phrase = [kind === 'frozen' ? '{0} is paused' : '{0} is not running', nodeName(view, id!)];
  const cause = view.events.lastOfNode(id!)?.cause;
  const isTyped = cause && isByCommand(cause) && !isPartOfCopying(cause);
  return isTyped ? ['{0} ({1})', state, commandOrReason(cause)] : state;
}
