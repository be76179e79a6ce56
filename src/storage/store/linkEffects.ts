import { type LinkState, withBlockedMessages } from '../../sim/model/blockedMessages';
import type { ClusterNode } from '../../sim/model/cluster';
import type { ClusterState } from '../../sim/model/clusterState';
import { type StoredFault, toStoredFault } from '../../sim/model/faults';
import type { ClusterRecord, LoggedRecord } from '../../sim/model/records';
import { withWrongAddresses } from '../../sim/model/wrongAddresses';
import type { Statements } from './connection';
import type { RecordCount } from './recordCount';

interface Source extends Pick<Statements, 'sql'>, Pick<ClusterState, 'activeController'> {
  readonly newRecords: { flush(): void };
  readonly recordCount: Pick<RecordCount, 'lastOffsetUpTo'>;
}

/** Adds the effects of cut links, of wrong addresses and of a failed ZooKeeper to the stored nodes. */
export function withLinkEffects(
  source: Source,
  nodes: readonly ClusterNode[],
  faults: Pick<LinkState, 'cuts' | 'isKraft' | 'zooKeeperLostMs' | 'oldEffects'>,
): readonly ClusterNode[] {
  const { id, sinceMs } = source.activeController();
  let changes: readonly LoggedRecord[] | undefined;
  const state: LinkState = {
    ...faults,
    controller: nodes.find((node) => node.id === id),
    controllerSinceMs: sinceMs,
    roleChanges: () => (changes ??= readRoleChanges(source)),
    offsetOfCut: (cut) => lastOffsetAt(source, cut.sinceMs, { type: 'FaultRecord', ...toStoredFault(cut) }),
    offsetOfElection: (timeMs) => lastOffsetAt(source, timeMs, { type: 'ControllerChangeRecord' }),
  };
  const linked = nodes.map((node) => withBlockedMessages(node, state));
  return faults.isKraft ? linked : linked.map((node) => withWrongAddresses(node, state, id));
}

/** The last record of this cluster time (ms) with these fields. It reads only the records of that millisecond. */
function lastOffsetAt(
  source: Source,
  timeMs: number,
  { type, kind, target }: Pick<ClusterRecord, 'type'> & Partial<StoredFault>,
): number | undefined {
  source.newRecords.flush();
  const [before, last] = [timeMs - 1, timeMs].map((each) => source.recordCount.lastOffsetUpTo(each));
  const newest = source.sql(
    `SELECT offset FROM record WHERE offset > ? AND offset <= ? AND type = ?
       AND data ->> 'kind' IS ? AND data ->> 'target' IS ? ORDER BY offset DESC LIMIT 1`,
  );
  return newest.pluck().get(before, last, type, kind ?? null, target ?? null) as number | undefined;
}

/** It does not use `history`, because a caller may be in the middle of that query. */
function readRoleChanges(source: Source): readonly LoggedRecord[] {
  source.newRecords.flush();
  const rows = source
    .sql(
      `SELECT offset, time_ms AS timeMs, cause, data FROM record
         WHERE type IN ('ControllerChangeRecord', 'UnregisterBrokerRecord') ORDER BY offset DESC`,
    )
    .all() as (Omit<LoggedRecord, 'record'> & { readonly data: string })[];
  return rows.map(({ data, ...row }) => ({ ...row, record: JSON.parse(data) as ClusterRecord }));
}
