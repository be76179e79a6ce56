import { resolve } from 'node:path';
import { savedText } from '../../labs/savedText';
import type { CommandCause } from '../../model/causes';
import type { PlannedBroker } from '../../model/clusterPlan';
import type { Profile } from '../../profiles/profile';
import type { ClusterSession } from '../../runtime/clusterSession';
import { importedName, saveSnapshot } from '../../runtime/snapshots';
import { readBytes } from '../../runtime/wholeText';
import { counted, type Phrase } from '../../text/phrase';
import { type CliContext, CliRefusal } from '../context';
import { commitGroups, furnish, type LeftOut } from './furnish';
import { plannedBrokers } from './plan';
import { deadBrokers, letDie, markDeletions, setPartitions } from './present';
import { readSaved } from './readSaved';
import type { SavedCluster } from './savedCluster';

/**
 * Reads the files that a user saved; "-" is standard input.
 * @throws CliRefusal if a file cannot be read, a line is not understood, or something is missing for a copy
 */
export function readFiles(context: CliContext, files: readonly string[]): SavedCluster {
  const cluster = readSaved(files.map((name) => ({ name, text: savedText(bytesOf(context, name)) })));
  for (const [name, { where, partitionCount, partitions }] of cluster.topics) {
    const count = Math.max(partitionCount ?? 0, partitions.size);
    for (let number = 0; number < count; number++)
      if (!partitions.has(number))
        throw new CliRefusal(
          `${where}: topic ${name} has ${count} partitions, but the text has no line for partition ${number}. ` +
            `Save all lines of: kafka-topics --describe --topic ${name}`,
        );
  }
  if (cluster.topics.size === 0)
    throw new CliRefusal(
      `A copy needs the topics with their partitions. Add a file with the output of: kafka-topics --describe`,
    );
  return cluster;
}

function bytesOf(context: CliContext, name: string): Uint8Array {
  if (name === '-') return context.readInput();
  try {
    return readBytes(resolve(name));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    throw new CliRefusal(code === 'ENOENT' ? `There is no file ${name}` : `${name} cannot be read (${code})`);
  }
}

/** A copy that is about to be made. */
export interface Copy {
  readonly brokers: readonly PlannedBroker[];
  /** Turns a new cluster, whose brokers all run, into a copy of the original. */
  furnish(session: ClusterSession): void;
  /** Sentences about the finished copy. */
  report(): readonly Phrase[];
}

/** Makes a copy of a saved cluster with a release. */
export function copyOf(cluster: SavedCluster, profile: Profile, cause: CommandCause): Copy {
  const leftOut: LeftOut = { configs: new Set(), groups: new Set() };
  const dead = deadBrokers(cluster);
  return {
    brokers: plannedBrokers(profile, cluster),
    furnish(session) {
      session.change(cause, (turn) => furnish(turn, cluster, leftOut));
      session.change(cause, (turn) => commitGroups(turn, cluster, leftOut));
      session.change(cause, (turn) => letDie(turn, dead));
      session.change(cause, (turn) => setPartitions(turn, cluster));
      session.change(cause, (turn) => markDeletions(turn, cluster));
      // `kafka-lab reset` restores the copy, as it does for an imported cluster.
      session.store.setMeta('origin', `like ${session.view.clusterId} ${session.presentTimeMs}`);
    },
    report() {
      const partitions = [...cluster.topics.values()].reduce((sum, topic) => sum + topic.partitions.size, 0);
      const sizes = [
        counted(cluster.topics.size, 'topic'),
        counted(partitions, 'partition'),
        counted(cluster.groups.size, 'group'),
      ];
      const lines: Phrase[] = [['It is a copy with {0}, {1} and {2}', ...sizes]];
      if (dead.size > 0) lines.push(['Dead, because no partition has them in its ISR: {0}', [...dead].join(', ')]);
      if (leftOut.configs.size > 0)
        lines.push([
          'Left out, because this release does not have these settings: {0}',
          [...leftOut.configs].join(', '),
        ]);
      if (leftOut.groups.size > 0)
        lines.push(['Left out, because their offsets could not be written: {0}', [...leftOut.groups].join(', ')]);
      return lines;
    },
  };
}

/** Saves the new copy for `kafka-lab reset`. */
export function keepCopy(path: string, wallClock: () => number): void {
  saveSnapshot(path, importedName, wallClock);
}
