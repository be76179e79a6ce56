import { unlessFailed } from '../../../base/unlessFailed';
import { replaceText } from '../../../host/files/wholeText';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { NodeLogs } from '../../../sim/nodeLogs/nodeLogs';
import { readLogTexts } from '../../../sim/nodeLogs/texts';
import { operatorFolderOf } from '../../../storage/locations/operatorFolder';
import type { CliContext } from '../../common/command/context';
import { readerOf } from '../../views/logs';

/**
 * Writes logs/broker-ID/server.log for each broker, if the cluster has an operator's folder. The files are written
 * anew, so they also follow `undo` and `reset`.
 */
export function writeBrokerLogs(host: Pick<CliContext, 'withCluster' | 'packageFolder'>, clusterFile: string): void {
  const folder = operatorFolderOf(clusterFile);
  if (folder === undefined || !fileSystem().exists(clusterFile)) return;
  const logs = host.withCluster(clusterFile, (session) => session.read((view) => logsOf(view, host.packageFolder)));
  for (const [id, lines] of logs) {
    const logFolder = join(folder, 'logs', `broker-${id}`);
    // As in Kafka, a broker also works if its log cannot be written.
    unlessFailed(() => {
      fileSystem().makeFolder(logFolder, { recursive: true, mode: 0o755 });
      replaceText(join(logFolder, 'server.log'), lines.join(''));
    });
  }
}

function logsOf(view: StoredCluster, packageFolder: string): ReadonlyMap<number, readonly string[]> {
  const brokers = view.nodes().filter(isBroker);
  const logs = new Map(brokers.map(({ id }) => [id, [] as string[]]));
  const reader = readerOf(brokers, ['server.log'], {}, ({ node }, text) => void logs.get(node)?.push(`${text}\n`));
  new NodeLogs(view, readLogTexts(packageFolder), reader).read(view);
  return logs;
}
