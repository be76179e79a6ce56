import { distrustCluster } from '../runtime/ownership';
import { type CliContext, CliRefusal } from './context';

/**
 * Returns the path for a new cluster. Commands may work here on a cluster in a folder above, which is not replaced from
 * here. Another user's cluster does not count.
 * @throws CliRefusal if there is such a cluster above
 */
export function placeOf({ path, ownPath, home }: CliContext): string {
  if (path === ownPath || distrustCluster(path, home) !== undefined) return ownPath;
  throw new CliRefusal(
    `${isAbove(path)}. Replace it from there, or make another one here: KAFKA_LAB_HOME=.kafka-lab kafka-lab init`,
  );
}

/** @throws CliRefusal if the cluster is in a folder above: it is not removed from here */
export function requireOwnPlace({ path, ownPath }: CliContext): void {
  if (path !== ownPath) throw new CliRefusal(`${isAbove(path)}. Remove it from there`);
}

function isAbove(path: string): string {
  return `The cluster of this folder is in one above it: ${path}`;
}
