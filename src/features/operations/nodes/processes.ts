import { type Message, offeredCommand } from '../../../base/text/phrase';
import { runWaiting } from '../../../base/waiting';
import { fullDiskProblem } from '../../../sim/cluster/fullDisks';
import { killNode, shutdownWaitMs, startDuplicate, startNode } from '../../../sim/cluster/nodes';
import { stoppingSinceMs } from '../../../sim/cluster/processes';
import type { ClusterView } from '../../../sim/model/turn';
import {
  beginShutdown,
  changeNodes,
  startWithConfigs,
  stoppingBrokerIds,
  waitForJoin,
} from '../../../sim/operations/nodes';
import type { Role } from '../../../sim/operations/operation';
import { downBrokerIds } from '../../../sim/operations/restart';
import { zooKeeperNotes } from '../../../sim/story/zooKeeperFailure';
import { noticeRemovedDirs } from '../../common/command/cluster/markedDirs';
import { missingMajority } from '../../common/command/cluster/missingMajority';
import { type CliContext, causeOf } from '../../common/command/context';
import { printNotes } from '../../common/command/hints/lossWarning';
import { localized } from '../../common/command/language';

export interface WaitOption {
  wait: boolean;
}

export interface StartOption extends WaitOption {
  asDuplicate?: boolean;
  brokerConfig?: Record<string, string>;
}

/** `kafka-lab broker stop` and `controller stop` */
export async function stopNodes(
  context: CliContext,
  role: Role,
  ids: readonly number[],
  options: WaitOption,
): Promise<void> {
  const session = context.open();
  const waitForEnd = beginShutdown(session, causeOf(context), role, ids);
  printNotes(
    context,
    session.read((view) => [...zooKeeperNotes(view), ...shutdownNotes(view, ids)]),
  );
  if (options.wait) await runWaiting(waitForEnd());
}

/** `kafka-lab broker kill` and `controller kill` */
export function killNodes(context: CliContext, role: Role, ids: readonly number[]): void {
  changeNodes(context.open(), causeOf(context), role, ids, killNode);
}

/** `kafka-lab broker start` and `controller start` */
export async function startNodes(
  context: CliContext,
  role: Role,
  ids: readonly number[],
  options: StartOption,
): Promise<void> {
  const session = context.open();
  const { brokerConfig } = options;
  noticeRemovedDirs(context, causeOf(context), session, ({ node }) => node !== undefined && ids.includes(node.id));
  if (brokerConfig)
    changeNodes(session, causeOf(context), role, ids, (turn, node) => startWithConfigs(turn, node, brokerConfig));
  else changeNodes(session, causeOf(context), role, ids, options.asDuplicate ? startDuplicate : startNode);
  if (options.wait) await runWaiting(waitForJoin(session, ids));
  printNotes(
    context,
    session.read((view) => failedStartNotes(view, ids)),
  );
  for (const note of session.read(zooKeeperNotes)) context.err(localized(context, note));
  const waiting = session.read((view) => missingMajority(view, role));
  if (waiting) context.err(localized(context, waiting));
}

/** `kafka-lab broker start --all` */
export async function startDownBrokers(context: CliContext, options: StartOption): Promise<void> {
  const session = context.open();
  const ids = session.read(downBrokerIds);
  if (ids.length > 0) await startNodes({ ...context, open: () => session }, 'broker', ids, options);
  else context.err(localized(context, ['No broker is stopped or killed, so none was started.']));
}

/** Names the nodes that were started, but do not work. */
export function failedStartNotes(view: ClusterView, ids: readonly number[]): readonly Message[] {
  const notes: Message[] = [];
  for (const id of ids) {
    const diskProblem = fullDiskProblem(view, view.node(id)!);
    if (diskProblem !== undefined) notes.push(['broker {0} started, but its first write failed: {1}', id, diskProblem]);
    else if (view.node(id)!.process === 'stopped')
      notes.push(['broker {0} could not register in time, so its process has exited', id]);
  }
  return notes;
}

/** Says why the shutdown of these nodes takes long. */
function shutdownNotes(view: ClusterView, ids: readonly number[]): readonly Message[] {
  return stoppingBrokerIds(view, ids).map((id) =>
    shutdownWaitMs(view, view.node(id)!) === Infinity
      ? [
          'broker {0} keeps running until ZooKeeper returns. To end it now: {1}',
          id,
          offeredCommand('outage', ['broker', 'kill', id]),
        ]
      : [
          'no controller approves the shutdown of broker {0}, so it keeps running for up to {1} s of cluster time',
          id,
          Math.ceil((stoppingSinceMs(view, id)! + shutdownWaitMs(view, view.node(id)!) - view.nowMs) / 1000),
        ],
  );
}
