import { byRules } from '../../../base/orderedRules';
import { offeredCommand } from '../../../base/text/phrase';
import type { ClusterNode } from '../../../sim/model/cluster';
import { hasProcess, isBroker, isDownWithSession } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { zooKeeperNotes } from '../../../sim/story/zooKeeperFailure';
import { faultList, lastingFaults } from '../../common/command/cluster/lastingFaults';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import type { Finding } from './finding';
import { nodesPhrase } from './nodes';
import { countOf, firstNameOf, hasChanged, having, isCounted, type PartitionGroup, someOf } from './partitionChanges';
import type { ClusterState } from './states';

/** Whether a node is back or a fault has ended. Then the user may think that all is well. */
export function isRepair(before: ClusterState, after: ClusterState): boolean {
  const runs = ({ process }: ClusterNode) => process === 'running';
  const wasDown = (id: number) => before.nodes.some((node) => node.id === id && !runs(node));
  return after.faultCount < before.faultCount || after.nodes.some((node) => runs(node) && wasDown(node.id));
}

/** What a command has left in place, the worst first. */
export function leftoverFindings(
  view: ClusterView,
  before: ClusterState,
  groups: readonly PartitionGroup[],
): readonly Finding[] {
  return [...partitionLeftovers(groups), ...nodeLeftovers(view, before), ...faultLeftovers(view)];
}

/** The second sentence is for a count that includes partitions which have just got the problem. */
const leftoverSentences = {
  hasNoLeader: ['Still without a leader: {0}. See why: {1}', 'Without a leader: {0}.'],
  refusesWrites: ['Still refusing acks=all: {0}. See why: {1}', 'Refusing writes with acks=all: {0}.'],
} as const;

function partitionLeftovers(groups: readonly PartitionGroup[]): readonly Finding[] {
  const hasNumbers = isCounted(groups);
  for (const problem of ['hasNoLeader', 'refusesWrites'] as const) {
    // The report has counted these already.
    if (hasNumbers && groups.some(({ before, after }) => before[problem] !== after[problem])) continue;
    const left = having(groups, problem).toSorted(byRules(hasChanged));
    // A changed partition has a sentence of its own.
    if (left.length === 0 || (!hasNumbers && left.every(hasChanged))) continue;
    const [forOld, forMixed] = leftoverSentences[problem];
    if (left.some(({ before }) => !before[problem])) return [{ text: [forMixed, someOf(left)], tone: 'bad' }];
    const command = countOf(left) === 1 ? explainCommand(firstNameOf(left)) : 'kafka-lab explain';
    return [{ text: [forOld, someOf(left), command], tone: 'bad' }];
  }
  return [];
}

function nodeLeftovers(view: ClusterView, before: ClusterState): readonly Finding[] {
  const isUnchanged = ({ id, process }: ClusterNode) =>
    before.nodes.some((node) => node.id === id && node.process === process);
  const nodes = view.nodes().filter(isUnchanged);
  const [frozen, down] = [
    nodes.filter(({ process }) => process === 'paused'),
    nodes.filter((node) => !hasProcess(node) && !(isBroker(node) && isDownWithSession(node))),
  ];
  const findings: Finding[] = [];
  if (frozen.length > 0) {
    const command = offeredCommand('recovery', ['fault', 'resume', ...frozen.map(({ id }) => id)]);
    findings.push({ text: ['Still paused: {0}. To resume: {1}', nodesPhrase(frozen), command], tone: 'warning' });
  }
  if (down.length > 0) findings.push({ text: ['Still down: {0}.', nodesPhrase(down)], tone: 'faint' });
  return findings;
}

function faultLeftovers(view: ClusterView): readonly Finding[] {
  const faults = lastingFaults(view);
  return [
    ...zooKeeperNotes(view).map((text): Finding => ({ text, tone: 'warning' })),
    ...(faults.length > 0 ? [{ text: ['Faults that remain: {0}.', faultList(faults)], tone: 'warning' } as const] : []),
  ];
}
