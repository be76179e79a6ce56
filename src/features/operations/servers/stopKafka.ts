import { untilDeadline } from '../../../base/deadline';
import { hasOldEffect } from '../../../base/oldEffects';
import { storedWords } from '../../../base/secrets/storedWords';
import { nodePhrase, offeredCommand } from '../../../base/text/phrase';
import { runWaiting } from '../../../base/waiting';
import { killNode, pauseNode, type Refusal, resumeNode, shutdownWaitMs, stopNode } from '../../../sim/cluster/nodes';
import type { ClusterNode } from '../../../sim/model/cluster';
import { hasProcess, isBroker, isController } from '../../../sim/model/liveness';
import { noteSignal } from '../../../sim/model/scriptedNodes';
import type { Turn } from '../../../sim/model/turn';
import { leadsPartitions, waitForShutdown } from '../../../sim/operations/nodes';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { type CliContext, causeOf } from '../../common/command/context';
import { ignoresSignal } from '../../common/command/scripts/serverProcesses';
import { takeEarlyBrokers } from './earlyBrokers';
import { leavePending } from './pendingServers';
import { printHint, refuse, type ScriptContext } from './scriptContext';
import { chosenSignal, signalNameOf } from './signals';
import { returnsAtOnce } from './unawaited';

type NodeAction = (turn: Turn, node: ClusterNode) => Refusal | undefined;

type Sender = Pick<ScriptContext, 'cli' | 'cause'>;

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
  const signalName = signalNameOf(script.cli.invocation);
  const ids = selected.map(({ id }) => id).filter((id) => !session.read((view) => ignoresSignal(view, id, signalName)));
  if (ids.length < selected.length) printHint(script, ['a node that was started with -daemon ignores HUP and INT']);
  if (selected.length === 0) printHint(script, ['no running node has this node.id or exactly these process.roles']);
  const signal = chosenSignal(script.cli.invocation);
  if (!signal.ok) return refuse(script, signal.error);
  if (signal.value !== 'stop') {
    signalNodes(script, session, ids, nodeActions[signal.value]);
    return 0;
  }
  for (const { id, role } of selected.filter((node) => node.process === 'paused' && ids.includes(node.id)))
    printHint(script, [
      '{0} is paused, so it stops only after: {1}',
      nodePhrase(role, id),
      offeredCommand('outage', ['fault', 'resume', id]),
    ]);
  if (ids.length > 0 && returnsAtOnce(session)) beginStop(script, session, ids);
  else await shutDown(script, session, ids);
  return 0;
}

/** For `kill`: begins a stop as kafka-server-stop does. Returns false if that would stop the nodes at once. */
export function leaveStopPending(cli: CliContext, ids: readonly number[]): boolean {
  const session = cli.open();
  const states = session.read((view) => ids.map((id) => view.node(id)?.process));
  if (states.includes(undefined) || !(states.includes('paused') || returnsAtOnce(session))) return false;
  beginStop({ cli, cause: causeOf(cli) }, session, ids);
  return true;
}

/** Sends the signal to stop, and leaves the rest to a timer. */
function beginStop(script: Sender, session: ClusterSession, ids: readonly number[]): void {
  signalNodes(script, session, ids, (turn, node) => stopLater(turn, node, script.cause.words));
  leavePending(script, session, { change: 'stop', ids });
}

/** A frozen node keeps the signal until it is resumed. */
function stopNow(turn: Turn, node: ClusterNode, words: readonly string[]): Refusal | undefined {
  if (node.process !== 'paused' || hasOldEffect(turn, 'pausedNodeLosesSignal')) return stopNode(turn, node);
  noteSignal(turn, node.id, storedWords(words));
  return undefined;
}

/** A broker without a controller has a longer wait of its own. */
function stopLater(turn: Turn, node: ClusterNode, words: readonly string[]): Refusal | undefined {
  if (node.process !== 'running' || shutdownWaitMs(turn, node) > 0) return stopNow(turn, node, words);
  noteSignal(turn, node.id, storedWords(words));
  return undefined;
}

/** Stops nodes cleanly, and waits until they have stopped. */
export async function shutDown(script: ScriptContext, session: ClusterSession, ids: readonly number[]): Promise<void> {
  if (ids.length === 0) return;
  const leaderIds = session.read((view) => ids.filter((id) => leadsPartitions(view, id)));
  signalNodes(script, session, ids, (turn, node) => stopNow(turn, node, script.cause.words));
  // A script in the foreground has got a signal, and so cannot sleep any more.
  await runWaiting(untilDeadline(() => waitForShutdown(session, leaderIds, ids)));
}

export function signalNodes(script: Sender, session: ClusterSession, ids: readonly number[], action: NodeAction): void {
  const refusals = session.change(script.cause, (turn) => ids.map((id) => action(turn, turn.node(id)!)));
  for (const refusal of refusals) if (refusal) printHint(script, refusal.message);
}
