import { unlessFailed } from '../../base/unlessFailed';
import { isLabScratchFolder } from '../../host/files/scratchFolder';
import { fileSystem } from '../../host/host';
import { dirname, join } from '../../host/paths';
import { baseHome, clusterFileIn, homeFolderName } from './clusterPaths';

// A *Kafka home* is a folder like Kafka's download, which `kafka-lab init --kafka-home` has made.

/** A folder is a Kafka home if it has this file. */
export const kafkaHomeMarker = (folder: string): string => join(folder, 'bin', '.kafka-lab-home');

/** The folder in `bin` whose links lead to the installation. The scripts in `bin` start them. */
export const binLinksName = '.kafka-lab-links';

/** kafka-lab writes logs only into a folder that is empty or has this file. So real logs never change. */
export const logsMarkerName = '.kafka-lab-logs';

/** The files that the start scripts write into the folder `logs` of a Kafka home. */
export const homeLogNames = {
  server: 'server.log',
  controller: 'controller.log',
  stateChange: 'state-change.log',
  kafka: 'kafkaServer.out',
  zooKeeper: 'zookeeper.out',
} as const;

/** The Kafka home that is this folder or contains it. */
export function kafkaHomeAround(folder: string): string | undefined {
  if (fileSystem().exists(kafkaHomeMarker(folder))) return folder;
  return folder === dirname(folder) || isLabScratchFolder(folder) ? undefined : kafkaHomeAround(dirname(folder));
}

/**
 * The folder of the cluster that a tool in the `bin` of a Kafka home uses, if the working directory has no cluster.
 * Courses put `bin` on the PATH, and then leave the folder.
 * @param tool the absolute path by which the tool was started
 */
export function clusterHomeOfTool(tool: string): string | undefined {
  const parent = dirname(tool);
  const folder = dirname(parent.endsWith(binLinksName) ? dirname(parent) : parent);
  if (!fileSystem().exists(kafkaHomeMarker(folder))) return undefined;
  const home = join(folder, homeFolderName);
  // The command itself reports a working directory that was deleted.
  const isChosen = () => !fileSystem().exists(baseHome()) && fileSystem().exists(clusterFileIn(home));
  return unlessFailed(isChosen) ? home : undefined;
}

/** One of Kafka's own jars, if Apache's or Confluent's download was unpacked into the folder. @throws SystemError */
export function realKafkaJarIn(folder: string): string | undefined {
  return [join(folder, 'libs'), join(folder, 'share', 'java', 'kafka')]
    .filter((each) => fileSystem().exists(each) && fileSystem().status(each).isDirectory())
    .flatMap((each) => {
      const names = fileSystem().list(each);
      return names.filter((name) => /^kafka_.*\.jar$/.test(name)).map((name) => join(each, name));
    })[0];
}
