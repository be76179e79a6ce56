import { runWaiting } from '../../../base/waiting';
import { killNode, pauseNode, type Refusal, resumeNode, stopNode } from '../../../sim/cluster/nodes';
import type { ClusterNode } from '../../../sim/model/cluster';
import { hasProcess, isBroker, isController } from '../../../sim/model/liveness';
import type { Turn } from '../../../sim/model/turn';
import { leadsPartitions, waitForShutdown } from '../../../sim/operations/nodes';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { takeEarlyBrokers } from './earlyBrokers';
import { noteStoppingIds } from './hastyRestart';
import { printHint, refuse, type ScriptContext } from './scriptContext';
import { chosenSignal } from './signals';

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
  const signal = chosenSignal();
  if (!signal.ok) return refuse(script, signal.error);
  if (signal.value !== 'stop') {
    signalNodes(script, session, ids, nodeActions[signal.value]);
    return 0;
  }
  await shutDown(script, session, ids);
  noteStoppingIds(script.cli, ids);
  return 0;
}

/** Stops nodes cleanly, and moves the clock until they have stopped. */
export async function shutDown(script: ScriptContext, session: ClusterSession, ids: readonly number[]): Promise<void> {
  if (ids.length === 0) return;
  const leaderIds = session.read((view) => ids.filter((id) => leadsPartitions(view, id)));
  signalNodes(script, session, ids, stopNode);
  await runWaiting(waitForShutdown(session, leaderIds, ids));
}

function signalNodes(script: ScriptContext, session: ClusterSession, ids: readonly number[], action: NodeAction): void {
  const refusals = session.change(script.cause, (turn) => ids.map((id) => action(turn, turn.node(id)!)));
  for (const refusal of refusals) if (refusal) printHint(script, refusal.message);
}
