import { unlessFailed } from '../../../base/unlessFailed';
import { replaceText } from '../../../host/files/wholeText';
import { fileSystem } from '../../../host/host';
import { basename, dirname, join } from '../../../host/paths';
import { hasProcess, isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { NodeLogs } from '../../../sim/nodeLogs/nodeLogs';
import { readLogTexts } from '../../../sim/nodeLogs/texts';
import { operatorFolderOf } from '../../../storage/locations/operatorFolder';
import type { CliContext } from '../../common/command/context';
import { readerOf } from '../../views/logs';

/** The path of a broker's log in an operator's folder. */
export const brokerLogPath = (id: number): string => `logs/broker-${id}/server.log`;

/**
 * Writes logs/broker-ID/server.log for each broker, if the cluster has an operator's folder. The files are written
 * anew, so they also follow `undo` and `reset`.
 */
export function writeBrokerLogs(host: Pick<CliContext, 'withCluster' | 'packageFolder'>, clusterFile: string): void {
  const folder = operatorFolderOf(clusterFile);
  if (folder === undefined || !fileSystem().exists(clusterFile)) return;
  const logs = host.withCluster(clusterFile, (session) => session.read((view) => logsOf(view, host.packageFolder)));
  for (const [id, lines] of logs) {
    const path = join(folder, brokerLogPath(id));
    // As in Kafka, a broker also works if its log cannot be written.
    unlessFailed(() => {
      fileSystem().makeFolder(dirname(path), { recursive: true, mode: 0o755 });
      replaceText(path, lines.join(''));
    });
  }
}

/**
 * The broker on whose machine an operator starts a file. Kafka's script chooses the log before Kafka reads the file, so
 * that broker's log also gets the error about a missing or wrong node.id.
 * @param describedId the id in the file; -1 if it has none
 */
export function machineOfStart(view: ClusterView, file: string, describedId: number): number | undefined {
  const brokers = view.nodes().filter(isBroker);
  const namedId = Number(/^broker\D?(\d+)/.exec(basename(file))?.[1]);
  const named = brokers.find(({ id }) => id === namedId) ?? view.node(describedId);
  return (named ?? brokers.find((broker) => !hasProcess(broker)))?.id;
}

function logsOf(view: StoredCluster, packageFolder: string): ReadonlyMap<number, readonly string[]> {
  const brokers = view.nodes().filter(isBroker);
  const logs = new Map(brokers.map(({ id }) => [id, [] as string[]]));
  const reader = readerOf(brokers, ['server.log'], {}, ({ node }, text) => void logs.get(node)?.push(`${text}\n`));
  new NodeLogs(view, readLogTexts(packageFolder), reader).read(view);
  return logs;
}
