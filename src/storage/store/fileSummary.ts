import { useAndClose } from '../../base/useAndClose';
import { currentHost } from '../../host/host';
import type { Cause } from '../../sim/model/causes';
import { withJournalFallback } from './database';
import { causeDataSql } from './historyRows';

/** A summary of the state in a cluster's file. */
export interface FileSummary {
  /** A profile's id, such as "3.9-zk". */
  readonly profile: string;
  /** Cluster time, ms. */
  readonly nowMs: number;
  /** Undefined if the cluster shows times in the computer's zone. */
  readonly timeZone: string | undefined;
  /** The settings with which the cluster was created, as JSON; undefined in a file of an old kafka-lab. */
  readonly planJson: string | undefined;
  /** Identifies the source of a cluster that was imported or copied (`init --like`); undefined for other clusters. */
  readonly origin: string | undefined;
  /** The last command that changed the cluster, with its arguments as the user typed them. */
  readonly lastCommand: readonly string[];
}

/**
 * Reads the summary from a file that no process has open.
 * @throws ClusterFileError when it is damaged, or not readable
 */
export function readFileSummary(path: string): FileSummary {
  return withJournalFallback(path, () => {
    return useAndClose(currentHost().databases.open(path, { isReadOnly: true }), (db) => {
      const meta = (name: string) =>
        db.prepare('SELECT value FROM meta WHERE name = ?').pluck().get(name) as string | undefined;
      const last = db
        .prepare(`SELECT ${causeDataSql} AS data FROM cause c WHERE c.data ->> 'kind' = 'command'
          ORDER BY id DESC LIMIT 1`)
        .pluck()
        .get() as string | undefined;
      const cause = last === undefined ? undefined : (JSON.parse(last) as Cause);
      return {
        profile: meta('profile') ?? '',
        planJson: meta('made'), // The row 'made' stores how the cluster was made.
        timeZone: meta('timeZone'),
        origin: meta('origin'),
        nowMs: Number(meta('nowMs')),
        lastCommand: cause?.kind === 'command' ? cause.words : [],
      };
    });
  });
}
