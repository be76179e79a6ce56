import type { Refusal } from '../../../sim/cluster/nodes';
import { describedNode } from '../../../sim/cluster/servers/describedNode';
import { startProblem } from '../../../sim/cluster/servers/startProblems';
import type { NodeDescription } from '../../../sim/model/storage';
import type { ClusterView } from '../../../sim/model/turn';
import { closeSessions, isReplayed } from '../../../storage/sessions/openSessions';
import { peekAtCluster } from '../../../storage/sessions/peekAtCluster';
import { flushBeforeWait } from '../../common/command/commandStreams';
import { printHintLine } from '../../common/command/hints/hint';
import { localized } from '../../common/command/language';
import { pollMs, type ScriptContext } from './scriptContext';

interface Wait {
  readonly server: NonNullable<Refusal['awaits']>;
  readonly timeoutMs: number;
}

/** The first of these settings that has a value applies. */
const timeoutConfigs: Readonly<Record<Wait['server'], readonly string[]>> = {
  zookeeper: ['zookeeper.connection.timeout.ms', 'zookeeper.session.timeout.ms'],
  controller: ['initial.broker.registration.timeout.ms'],
};

const hints = {
  zookeeper: 'ZooKeeper is not running. The broker waits up to {0} s for it',
  controller: 'no controller of this cluster is running. The node waits up to {0} s for one',
} as const;

/**
 * Waits in real time until another process has started the ZooKeeper or the first controller that a node needs, or
 * until Kafka would give up. The wait has no transaction and no stretch, so for a link the command begins after it.
 * @returns an exit code if a signal has come
 */
export async function waitForOtherServer(
  { cli }: ScriptContext,
  file: string,
  properties: ReadonlyMap<string, string>,
): Promise<number | undefined> {
  if (cli.invocation.isInner || isReplayed(cli.invocation)) return undefined;
  const findWait = () => peekAtCluster(cli.path, (view) => waitOf(view, file, properties));
  const wait = findWait();
  if (!wait) return undefined;
  // The other server may replace the cluster's file.
  closeSessions(cli.invocation);
  // A held hint would appear only after the wait.
  const { holdHint, ...streams } = cli.streams;
  printHintLine(streams, localized(cli, [hints[wait.server], Math.ceil(wait.timeoutMs / 1000)]));
  flushBeforeWait(cli.streams);
  for (let waitedMs = 0; waitedMs < wait.timeoutMs && findWait(); waitedMs += pollMs) {
    const signalExitCode = await cli.invocation.sleep(pollMs);
    if (signalExitCode !== undefined) return signalExitCode;
  }
  return undefined;
}

function waitOf(view: ClusterView, file: string, properties: ReadonlyMap<string, string>): Wait | undefined {
  const node = describedNode(view, properties);
  const server = startProblem(view, node, file)?.awaits;
  return server && { server, timeoutMs: waitTimeoutMs(view, node, server) };
}

/** How long a starting node waits for this server. */
export function waitTimeoutMs(view: ClusterView, node: NodeDescription, server: Wait['server']): number {
  const values = timeoutConfigs[server].map((name) => node.properties[name] ?? view.profile.defaults[name]);
  return Number(values.find((value) => value) ?? 0);
}
