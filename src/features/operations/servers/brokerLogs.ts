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

type LogHost = Pick<CliContext, 'withCluster' | 'packageFolder'>;

/** The logs of a cluster's brokers, up to the last time that they were read. */
interface ReadLogs {
  readonly clusterFile: string;
  readonly source: NodeLogs;
  /** By the id of the broker. */
  readonly texts: Map<number, string>;
}

/** Writes logs/broker-ID/server.log for each broker. A later call computes only the lines that are new. */
export class BrokerLogs {
  private logs: ReadLogs | undefined;

  /** Does nothing without an operator's folder. The files are replaced, so they also follow `undo` and `reset`. */
  write(host: LogHost, clusterFile: string): void {
    const folder = operatorFolderOf(clusterFile);
    if (folder === undefined || !fileSystem().exists(clusterFile)) return;
    const earlier = this.logs?.clusterFile === clusterFile ? this.logs : undefined;
    // After an error in the middle of a turn, the logs cannot continue.
    this.logs = undefined;
    this.logs = host.withCluster(clusterFile, (session) =>
      session.read((view) => {
        const logs = earlier && canContinue(earlier, view) ? earlier : emptyLogs(host, clusterFile, view);
        logs.source.read(view);
        return logs;
      }),
    );
    for (const [id, text] of this.logs.texts) {
      const path = join(folder, brokerLogPath(id));
      // As in Kafka, a broker also works if its log cannot be written.
      unlessFailed(() => {
        fileSystem().makeFolder(dirname(path), { recursive: true, mode: 0o755 });
        replaceText(path, text);
      });
    }
  }
}

/** For a command that writes the logs once. */
export function writeBrokerLogs(host: LogHost, clusterFile: string): void {
  new BrokerLogs().write(host, clusterFile);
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

function canContinue({ source, texts }: ReadLogs, view: StoredCluster): boolean {
  return source.canContinueWith(view) && view.nodes().every((node) => !isBroker(node) || texts.has(node.id));
}

function emptyLogs(host: LogHost, clusterFile: string, view: StoredCluster): ReadLogs {
  const brokers = view.nodes().filter(isBroker);
  const texts = new Map(brokers.map(({ id }) => [id, '']));
  const reader = readerOf(brokers, ['server.log'], {}, ({ node }, line) => {
    if (texts.has(node)) texts.set(node, `${texts.get(node)}${line}\n`);
  });
  return { clusterFile, texts, source: new NodeLogs(view, readLogTexts(host.packageFolder), reader) };
}
