import { currentHost } from '../../../host/host';
import { closeSessions, isReplayed } from '../../../storage/sessions/openSessions';
import type { CommandStreams } from '../../common/command/context';

/**
 * After `kafka-server-start FILE &`, Kafka's tools retry until the server is there. Our retries take no real time, so a
 * tool without a server waits for such a start first.
 * @returns whether it has waited. The command's sessions are closed then
 */
export async function waitForStartingServers(tool: string, streams: CommandStreams): Promise<boolean> {
  if (!streams.belongsToUser || tool.endsWith('-server-start') || isReplayed(streams.invocation)) return false;
  const starts = currentHost().processes.startingServers?.();
  if (!starts) return false;
  // A start may replace the cluster's file.
  closeSessions(streams.invocation);
  await starts;
  return true;
}
