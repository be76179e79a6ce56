import { whyClusterUntrusted } from '../runtime/ownership';
import { type CliContext, CliRefusal } from './context';

/**
 * Returns the path for a new cluster. Commands can use a cluster of a parent folder, but they must not replace it.
 * Another user's cluster is ignored.
 * @throws CliRefusal if a parent folder has a cluster
 */
export function newClusterPath({ path, ownPath, home }: CliContext): string {
  if (path === ownPath || whyClusterUntrusted(path, home) !== undefined) return ownPath;
  throw new CliRefusal(
    `${parentClusterText(path)}. Replace it from there, or make another one here: KAFKA_LAB_HOME=.kafka-lab ` +
      `kafka-lab init`,
  );
}

/** @throws CliRefusal if the cluster is in a parent folder. It can be removed only from that folder */
export function requireLocalCluster({ path, ownPath }: CliContext): void {
  if (path !== ownPath) throw new CliRefusal(`${parentClusterText(path)}. Remove it from there`);
}

function parentClusterText(path: string): string {
  return `The cluster of this folder is in one above it: ${path}`;
}
