import { untilDeadline } from '../../../base/deadline';
import { storedWords } from '../../../base/secrets/storedWords';
import { runWaiting } from '../../../base/waiting';
import { killNode, pauseNode, type Refusal, resumeNode, shutdownWaitMs, stopNode } from '../../../sim/cluster/nodes';
import type { ClusterNode } from '../../../sim/model/cluster';
import { hasProcess, isBroker, isController } from '../../../sim/model/liveness';
import { noteSignal } from '../../../sim/model/scriptedNodes';
import type { Turn } from '../../../sim/model/turn';
import { leadsPartitions, waitForShutdown } from '../../../sim/operations/nodes';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { takeEarlyBrokers } from './earlyBrokers';
import { leavePending } from './pendingServers';
import { printHint, refuse, type ScriptContext } from './scriptContext';
import { chosenSignal } from './signals';
import { returnsAtOnce } from './unawaited';

type NodeAction = (turn: Turn, node: ClusterNode) => Refusal | undefined;

const nodeActions = { kill: killNode, pause: pauseNode, resume: resumeNode } as const;

/** kafka-server-stop. Returns undefined if no node has a process. */
export async function stopKafka(
  script: ScriptContext,
  isSelected: (properties: ClusterNode['properties']) => boolean,
): Promise<number | undefined> {
  const session = script.cli.open();
  const processes = session.read((view) => view.nodes().filter(hasProcess));
  takeEarlyBrokers(session);
  if (processes.length === 0) return undefined;
  // Real processes get the signal at the same time. Here the brokers come first, while they still have a controller.
  const rank = (node: ClusterNode) => Number(isController(node)) - Number(isBroker(node));
  const selected = processes.filter(({ properties }) => isSelected(properties)).sort((a, b) => rank(a) - rank(b));
  const ids = selected.map(({ id }) => id);
  if (ids.length === 0) printHint(script, ['no running node has this node.id or exactly these process.roles']);
  const signal = chosenSignal(script.cli.invocation);
  if (!signal.ok) return refuse(script, signal.error);
  if (signal.value !== 'stop') {
    signalNodes(script, session, ids, nodeActions[signal.value]);
    return 0;
  }
  if (ids.length > 0 && returnsAtOnce(session)) {
    signalNodes(script, session, ids, (turn, node) => stopLater(turn, node, script.cause.words));
    leavePending(script, session, { change: 'stop', ids });
  } else await shutDown(script, session, ids);
  return 0;
}

/** A frozen node ignores the signal, and a broker without a controller has a longer wait of its own. */
function stopLater(turn: Turn, node: ClusterNode, words: readonly string[]): Refusal | undefined {
  if (node.process !== 'running' || shutdownWaitMs(turn, node) > 0) return stopNode(turn, node);
  noteSignal(turn, node.id, storedWords(words));
  return undefined;
}

/** Stops nodes cleanly, and waits until they have stopped. */
export async function shutDown(script: ScriptContext, session: ClusterSession, ids: readonly number[]): Promise<void> {
  if (ids.length === 0) return;
  const leaderIds = session.read((view) => ids.filter((id) => leadsPartitions(view, id)));
  signalNodes(script, session, ids, stopNode);
  // A script in the foreground has got a signal, and so cannot sleep any more.
  await runWaiting(untilDeadline(() => waitForShutdown(session, leaderIds, ids)));
}

export function signalNodes(
  script: ScriptContext,
  session: ClusterSession,
  ids: readonly number[],
  action: NodeAction,
): void {
  const refusals = session.change(script.cause, (turn) => ids.map((id) => action(turn, turn.node(id)!)));
  for (const refusal of refusals) if (refusal) printHint(script, refusal.message);
}
